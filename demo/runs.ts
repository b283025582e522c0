import { z } from 'zod';

import type { SampleRun } from '#lib/model/sample-cluster.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Objects } from '#lib/storage/objects.ts';

import type { SampleConfig } from './supervisor.ts';

const names = z.array(z.string());
const schema = z.object({
  from: z.number(),
  to: z.number().nullable(),
  clusters: names,
  nodes: names,
  addresses: names,
});

/** When the sample was monitored, so that its data can be found later. A run goes on across restarts with `--demo`. */
export const openRuns = (objects: Objects, now: () => Ms) => {
  const runs = objects.collection({ name: 'sample_run', schema, idOf: ({ from }) => String(from) });
  const current = () => runs.all().find(({ to }) => to === null);
  return {
    begin: ({ scrapeTargets }: SampleConfig): void => {
      const { from = now(), addresses = [] } = current() ?? {};
      objects.changeNow(() =>
        runs.put({
          from,
          to: null,
          clusters: [...new Set(scrapeTargets.map(({ job }) => job))],
          nodes: scrapeTargets.map(({ labels }) => labels.node),
          addresses: [...new Set([...addresses, ...scrapeTargets.map(({ address }) => address)])],
        }),
      );
    },
    end: (): void => {
      const run = current();
      if (run !== undefined) objects.changeNow(() => runs.put({ ...run, to: now() }));
    },
    ended: (): SampleRun[] => runs.all().flatMap(({ to, ...run }) => (to === null ? [] : { ...run, to })),
    forget: objects.transaction(() => runs.replace([])),
  };
};
