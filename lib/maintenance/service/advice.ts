import type { Input } from '#lib/detection/machine.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock } from '#lib/model/time.ts';
import { guarded } from '#lib/runtime/services.ts';

import { okToStop } from '../ok-to-stop.ts';
import type { StopAnswer } from '../ok-to-stop.ts';
import { progressOf } from '../progress.ts';
import type { Progress } from '../progress.ts';
import { restartPlan } from '../restart-plan.ts';
import type { RestartPlan } from '../restart-plan.ts';
import { rereadSettings } from './fresh-settings.ts';

/** What `watch`, which knows the clusters, answers to `data`, which holds the reservations. */
export interface Advice {
  okToStop(selection: NodeSelection, maintained: ReadonlySet<NodeId>): Promise<StopAnswer>;
  restartPlan(cluster: string, maintained: ReadonlySet<NodeId>): RestartPlan;
  progress(nodes: readonly NodeId[]): Progress;
  flagMaintenance(nodes: readonly NodeId[]): void;
}

/**
 * @param hasPast whether the stored members have arrived; a slow start begins with only the seeds
 * @param reconnect repeats a probe over a new connection
 */
export const createAdvice = (
  state: MonitorState,
  step: (input: Input) => unknown,
  { mono }: Clock,
  hasPast: () => boolean,
  reconnect: (key: string) => void,
): Advice =>
  guarded<Advice>(
    {
      okToStop: async (selection, maintained) => {
        const first = okToStop(state, selection, maintained, mono());
        if (first.answer !== 'yes') return first;
        const unread = await rereadSettings(
          state,
          first.clusters.map(({ id }) => id),
          reconnect,
          mono,
        );
        return okToStop(state, selection, maintained, mono(), unread);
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
