import { useEffect, useState } from 'react';

import { address } from '#lib/view/api.ts';
import type { TraceDto, TraceRowDto } from '#lib/traces/api/schema.ts';
import { getJson } from '#lib/view/client/http.ts';

export type ClockChoice = 'corrected' | 'received';

/** Rows are read in blocks of this many. */
const BLOCK_ROWS = 100;
const MAX_BLOCKS = 20;
/** Of a large trace, only the rows around the visible ones are kept. */
const MAX_KEPT = 20_000;

interface Kept {
  /** What the rows belong to: the times of a trace can be shown in two ways. */
  readonly of: string;
  /** A trace may grow. */
  readonly version: number;
  readonly rows: ReadonlyMap<number, TraceRowDto>;
}

/** @returns the rows that are there so far. Missing ones among `wanted` are read. */
export const useTraceRows = (
  { id, version }: Pick<TraceDto, 'id' | 'version'>,
  clock: ClockChoice,
  wanted: readonly number[],
  /** Called when the trace has more spans than the page knows. */
  onChanged: () => void,
): { readonly rows: ReadonlyMap<number, TraceRowDto>; readonly error: Error | null } => {
  const of = `${id} ${clock}`;
  const [kept, setKept] = useState<Kept>({ of, version, rows: new Map() });
  const [error, setError] = useState<Error | null>(null);
  const isCurrent = kept.of === of && kept.version === version;
  const blocks = [
    ...new Set(
      wanted.filter((row) => !isCurrent || !kept.rows.has(row)).map((row) => Math.floor(row / BLOCK_ROWS)),
    ),
  ].slice(0, MAX_BLOCKS);
  const missing = blocks.join(',');
  useEffect(() => {
    if (missing === '') return;
    const left = new AbortController();
    const read = address('/api/traces/{trace}/rows', {
      trace: id,
      clock,
      blocks: missing.split(',').map(Number),
    });
    getJson(read, { signal: left.signal }).then(
      (answer) => {
        setError(null);
        if (answer.version !== version) onChanged();
        else
          setKept((before) => {
            const isSame = before.of === of && before.version === version;
            const known = isSame && before.rows.size < MAX_KEPT ? before.rows : [];
            return {
              of,
              version,
              rows: new Map([...known, ...answer.rows.map((row) => [row.row, row] as const)]),
            };
          });
      },
      (cause: unknown) => {
        if (!left.signal.aborted) setError(cause instanceof Error ? cause : new Error(String(cause)));
      },
    );
    return () => left.abort();
  }, [clock, id, missing, of, onChanged, version]);
  // Until the rows of a grown trace are there, the previous ones stay.
  return { rows: kept.of === of ? kept.rows : new Map(), error };
};
