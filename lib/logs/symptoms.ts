import { labelOf } from '#lib/model/series/labels.ts';
import { quoted } from '#lib/model/clusters/symptom.ts';
import type { LogSymptom, Symptom } from '#lib/model/clusters/symptom.ts';
import { isClueFault } from '#lib/model/evidence/clue.ts';
import type { ClueFault } from '#lib/model/evidence/clue.ts';
import { faultFinder } from '#lib/model/evidence/logged-fault.ts';
import { withoutSecrets } from '#lib/model/evidence/redact.ts';

import type { LogStream } from './log-stream.ts';

/** The faults that the inference weighs. */
const OF_FAULTS: Readonly<Partial<Record<ClueFault, LogSymptom>>> = {
  'disk-full': 'no-space',
  'out-of-memory': 'out-of-memory',
  crashed: 'crash',
};
/** Every line that is received passes this, so it looks for no others. */
const faultInLine = faultFinder(Object.keys(OF_FAULTS).filter(isClueFault));
const ELECTION =
  /\blost leader [0-9a-f]+ at term|stepped down to follower|failed to contact quorum of nodes, stepping down|(?:heartbeat|election) timeout reached, (?:re)?starting election/i;
const SEARCHED = 2000;

/** What a line says about the node that wrote it; null: nothing certain. */
export const symptomOfLine = (line: string): LogSymptom | null => {
  const fault = faultInLine(line);
  return (fault && OF_FAULTS[fault]) ?? (ELECTION.test(line.slice(0, SEARCHED)) ? 'election' : null);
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
          quote: quoted(withoutSecrets(line)),
          at: us / 1000,
        });
    }
  }
  return [...found.values()];
};
