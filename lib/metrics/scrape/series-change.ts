import { labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';

import type { HttpResult } from './client.ts';
import { createTargetIngest } from './target.ts';
import type { ScrapeTarget } from './target.ts';

/** How the series of one response differ under other settings of its target. */
export interface SeriesChange {
  readonly removed: number;
  readonly added: number;
  /** The first few series of both. */
  readonly examples: readonly { readonly isAdded: boolean; readonly labels: Labels }[];
  /** Why the response would be rejected; null: it is accepted. */
  readonly error: string | null;
}

const EXAMPLES = 3;

/** The series that a response becomes. Nothing is stored. */
function* seriesOf(
  target: ScrapeTarget,
  response: HttpResult,
): Task<{ readonly found: ReadonlyMap<string, Labels>; readonly error: string | null }> {
  const found = new Map<string, Labels>();
  let refs = 0;
  const ingest = createTargetIngest(target, {
    admit: () => undefined,
    series: (labels, isReport = false) => {
      if (!isReport) found.set(labelsKey(labels), labels);
      return (refs += 1);
    },
    commit: () => undefined,
    report: () => undefined,
    end: () => undefined,
  });
  const { error } = yield* ingest.accept(response, 0, 0);
  return { found: error === null ? found : new Map(), error };
}

/** Compares the series of a response under two settings of the same target. */
export function* seriesChange(
  before: ScrapeTarget,
  after: ScrapeTarget,
  response: HttpResult,
): Task<SeriesChange> {
  const old = yield* seriesOf(before, response);
  const { found, error } = yield* seriesOf(after, response);
  const removed = [...old.found].filter(([key]) => !found.has(key));
  const added = [...found].filter(([key]) => !old.found.has(key));
  return {
    removed: removed.length,
    added: added.length,
    examples: [
      ...removed.slice(0, EXAMPLES).map(([, labels]) => ({ isAdded: false, labels })),
      ...added.slice(0, EXAMPLES).map(([, labels]) => ({ isAdded: true, labels })),
    ],
    error,
  };
}
