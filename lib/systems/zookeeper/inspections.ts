import { z } from 'zod';

import { countsOf, propertiesOf, SAMPLE_MS, settingsOf } from '../inspection.ts';
import type { Inspection, Inspections } from '../inspection.ts';

const command = (word: string): Omit<Inspection, 'read'> => ({
  command: `echo ${word} | nc HOST 2181`,
  grant: '4lw.commands.whitelist=srvr,conf,mntr,cons',
  request: { send: word, parse: 'text' },
});

const valuesIn = (body: unknown, line: RegExp): Record<string, string> =>
  Object.fromEntries(Array.from(z.string().parse(body).matchAll(line), ([, name, value]) => [name, value]));

const MONITORED =
  /^zk_(server_state|peer_state|outstanding_requests|num_alive_connections|(?:avg|max)_latency|synced_followers|pending_syncs|(?:open|max)_file_descriptor_count|(?:max|cnt|sum)_fsynctime)\s+(.+)$/gm;

export const inspections: Inspections = {
  connections: {
    ...command('cons'),
    read: (body) => ({
      table: countsOf(
        Array.from(
          z
            .string()
            .parse(body)
            .matchAll(/^ \/(.+):\d+\[/gm),
          ([, host]) => ({ host }),
        ),
      ),
    }),
  },
  health: {
    ...command('mntr'),
    // Each is a connection that ZooKeeper may log.
    samples: 6,
    read: (last, [first]) => {
      const [before, now] = [valuesIn(first, MONITORED), valuesIn(last, MONITORED)];
      const since = (name: string): number => Number(now[name]) - Number(before[name]);
      const isSlow = since('sum_fsynctime') / since('cnt_fsynctime') >= SAMPLE_MS;
      return { table: propertiesOf(now), fault: isSlow ? 'sync-slow' : undefined };
    },
  },
  settings: {
    ...command('conf'),
    read: (body) => settingsOf(valuesIn(body, /^([\w.]+)=(.*)$/gm), /Size$|^version$/),
  },
};
