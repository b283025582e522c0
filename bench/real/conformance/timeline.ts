import type { Verdict, Write } from '#bench/harness/cluster/write-judge.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Watched } from './outcome.ts';

interface Line {
  readonly at: Ms;
  readonly text: string;
}

/** Leaves out each line that differs from the one before only in the digits of a duration. */
const changesIn = (lines: readonly Line[]): Line[] => {
  const shapes = lines.map(({ text }) => text.replace(/[\d.,]+\s?m?s\b/g, ''));
  return lines.filter((_, i) => shapes[i] !== shapes[i - 1]);
};

const verdictText = ({ level, margin, findings, sentence, why }: Verdict): string =>
  `${level}, margin ${margin} [${findings.map(({ kind, subjects }) => [kind, ...subjects].join(' ')).join(', ')}] ${sentence} ${why}`;

const writeText = ({ from, to, isAccepted, error = '' }: Write): string =>
  `client: ${isAccepted ? 'written' : 'FAILED'}${to - from > 1000 ? ' slowly' : ''} in ${to - from} ms ${error}`;

/** What the client, the verdicts and the receivers have seen since a fault began, with the seconds since then. */
export const timelineOf = (
  fault: Ms,
  marks: readonly Line[],
  writes: readonly Write[],
  watchers: readonly Watched[],
): string =>
  [
    marks,
    writes.map((write) => ({ at: write.from, text: writeText(write) })),
    ...watchers.flatMap(({ name, verdicts, notices }) => [
      verdicts.map((verdict) => ({ at: verdict.at, text: `${name}: ${verdictText(verdict)}` })),
      notices().map((notice) => ({
        at: notice.at,
        text: `${name}: ${notice.isFiring ? 'ALERT' : 'resolved'} ${notice.severity} ${notice.name}: ${notice.summary}`,
      })),
    ]),
  ]
    .flatMap((lines) => changesIn(lines.filter(({ at }) => at >= fault)))
    .toSorted((a, b) => a.at - b.at)
    .map(({ at, text }) => `${((at - fault) / 1000).toFixed(1).padStart(6)} ${text}`)
    .join('\n');
