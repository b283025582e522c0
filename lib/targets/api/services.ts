import type { DetectionServices } from '#lib/detection/api/services.ts';
import { runningServices } from '#lib/http/services.ts';

import type { TargetCommands } from '../commands.ts';
import type { ConfigCheck } from '../config-check.ts';

/** What the routes of added targets need of the running engine. */
export interface TargetServices extends DetectionServices {
  readonly targets: TargetCommands;
  /** What another configuration would change. */
  readonly checkConfig: (text: string) => Promise<ConfigCheck>;
}

export const live = runningServices<TargetServices>;
