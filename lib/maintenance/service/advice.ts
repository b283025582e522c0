import { setTimeout as sleep } from 'node:timers/promises';

import type { Input } from '#lib/detection/machine.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { guarded } from '#lib/runtime/services.ts';

import { CONFIRM_MS, createConfirmation } from '../confirmation.ts';
import type { Reread } from '../confirmation.ts';
import type { StopAnswer } from '../ok-to-stop.ts';
import { progressOf } from '../progress.ts';
import type { Progress } from '../progress.ts';
import { restartPlan } from '../restart-plan.ts';
import type { RestartPlan } from '../restart-plan.ts';

/** What `watch`, which knows the clusters, answers to `data`, which holds the reservations. */
export interface Advice {
  /** Waits a few seconds for readings from after the question. @param askedAgoMs since it was first asked; absent: 0 */
  okToStop(selection: NodeSelection, maintained: ReadonlySet<NodeId>, askedAgoMs?: Ms): Promise<StopAnswer>;
  restartPlan(cluster: string, maintained: ReadonlySet<NodeId>): RestartPlan;
  progress(nodes: readonly NodeId[]): Progress;
  flagMaintenance(nodes: readonly NodeId[]): void;
}

const POLL_MS: Ms = 100;
/** A question about hundreds of clusters leaves most of the thread to the probes. */
const PAUSE_FACTOR = 4;

/** @param hasPast whether the stored members have arrived; a slow start begins with only the seeds */
export const createAdvice = (
  state: MonitorState,
  step: (input: Input) => unknown,
  { mono }: Clock,
  hasPast: () => boolean,
  reread: Reread,
): Advice => {
  const confirm = createConfirmation(state, reread, (clusters) => step({ kind: 'asked', clusters }));
  return guarded<Advice>(
    {
      okToStop: async (selection, maintained, askedAgoMs = 0) => {
        const askedAt = mono() - askedAgoMs;
        for (;;) {
          const at = mono();
          const found = confirm(selection, maintained, askedAt, at);
          const pauseMs = Math.max(POLL_MS, PAUSE_FACTOR * (mono() - at));
          if (found.isPending !== true || mono() + pauseMs > askedAt + CONFIRM_MS) return found;
          await sleep(pauseMs);
        }
      },
      restartPlan: (cluster, maintained) => restartPlan(state, cluster, maintained, mono()),
      progress: (nodes) => progressOf(state, new Set(nodes), mono()),
      flagMaintenance: (nodes) => void step({ kind: 'maintained', nodes }),
    },
    () => {
      if (state.config() === null || !hasPast())
        throw refusal('not-ready', 'the members of the clusters aren’t known yet');
    },
  );
};
