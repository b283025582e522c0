import type { SummaryDto } from '#lib/events/api/schema.ts';
import { STATUSES } from '#lib/model/status.ts';
import type { Text } from '#lib/model/text.ts';

/** What a headline's glyph stands for: a status, or what `alertMark` and `riskMark` say. */
export const HEADLINE_MARKS = [...STATUSES, 'warning', 'pending', 'suppressed', 'risk'] as const;

/** What a page says first. Its panels and their images say the same. */
export interface Headline {
  readonly mark: (typeof HEADLINE_MARKS)[number];
  readonly title: Text;
  readonly cause: readonly Text[];
  /** The ids that these sentences may contain. */
  readonly names: readonly string[];
  /** The only cluster that they are about. Its members are named without it. */
  readonly within?: string | undefined;
}

/** A headline of one sentence. */
export const plainHeadline = (
  mark: Headline['mark'],
  title: Text,
  names: readonly string[] = [],
): Headline => ({
  mark,
  title,
  cause: [],
  names,
});

/** The cause of a summary, for a place right after its title: it doesn't name the title's zone, rack or host again. */
export const causeAfterTitle = ({ title, cause }: Pick<SummaryDto, 'title' | 'cause'>): SummaryDto['cause'] =>
  cause.map((each, i) =>
    i === 0 && each.code === 'summary.place-cause' && each.params.place === title.params.place
      ? { ...each, code: 'summary.same-place-cause' }
      : each,
  );

export const summaryHeadline = (mark: Headline['mark'], summary: SummaryDto): Headline => {
  const [only, second] = summary.subjects.filter(({ kind }) => kind === 'cluster');
  return {
    mark,
    title: summary.title,
    cause: causeAfterTitle(summary),
    names: summary.subjects.map(({ name }) => name),
    within: second === undefined ? only?.id : undefined,
  };
};
