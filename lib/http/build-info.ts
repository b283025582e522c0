import { z } from 'zod';

import { runningServices } from './services.ts';

/** The version of Prometheus or Alertmanager that we are like: clients choose features by it. */
export const BuildInfoSchema = z.object({
  version: z.string(),
  revision: z.string(),
  branch: z.string(),
  buildUser: z.string(),
  buildDate: z.string(),
  goVersion: z.string(),
});

export const buildInfo = (version: string): z.infer<typeof BuildInfoSchema> => ({
  version,
  revision: `quorate-${runningServices().version}`,
  branch: '',
  buildUser: '',
  buildDate: '',
  goVersion: '',
});
