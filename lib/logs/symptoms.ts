import { labelOf } from '#lib/model/series/labels.ts';
import { LOG_SYMPTOMS, quoted } from '#lib/model/clusters/symptom.ts';
import type { LogSymptom, Symptom } from '#lib/model/clusters/symptom.ts';

import type { LogStream } from './log-stream.ts';

/**
 * Few phrases that mean the same in every log: of Linux and systemd, of runtimes, and of consensus algorithms. A phrase
 * that also occurs in harmless lines would support a false cause.
 */
const PHRASES: Readonly<Record<LogSymptom, RegExp>> = {
  'no-space': /no space left on device|\bENOSPC\b/i,
  'out-of-memory':
    /\bout of memory: kill(?:ed)? process|killed by the OOM killer|result 'oom-kill'|java\.lang\.OutOfMemoryError|runtime: out of memory|heap out of memory/i,
  crash:
    /^panic: |^fatal error: |\bthread '[^']*' panicked at |\bPANIC: {2}|\bsegfault at |Main process exited, code=(?:killed|dumped|exited, status=[1-9])/,
  election:
    /\blost leader [0-9a-f]+ at term|stepped down to follower|failed to contact quorum of nodes, stepping down|(?:heartbeat|election) timeout reached, (?:re)?starting election/i,
};
/** One pass over a line tells for nearly all that they say nothing. */
const ANY = new RegExp(
  Object.values(PHRASES)
    .map(({ source }) => source)
    .join('|'),
  'im',
);
const SEARCHED = 2000;

/** What a line says about the node that wrote it; null: nothing certain. */
export const symptomOfLine = (line: string): LogSymptom | null => {
  const start = line.slice(0, SEARCHED);
  return ANY.test(start) ? (LOG_SYMPTOMS.find((symptom) => PHRASES[symptom].test(start)) ?? null) : null;
};

/** What new lines say about the nodes that wrote them. Of lines that say the same, the last one counts. */
export const symptomsIn = (streams: readonly LogStream[]): Symptom[] => {
  const found = new Map<string, Symptom>();
  for (const { labels, entries } of streams) {
    const node = labelOf(labels, 'node');
    if (node === '') continue;
    for (const { line, us } of entries) {
      const value = symptomOfLine(line);
      if (value !== null)
        found.set(`${node} ${value}`, {
          kind: 'log',
          value,
          node,
          observer: node,
          quote: quoted(line),
          at: us / 1000,
        });
    }
  }
  return [...found.values()];
};
