import type { Fields } from '#lib/model/clusters/fields.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import { isStrings, text } from '../readings/statement.ts';
import type { NodeLiveness } from './liveness.ts';

/** A cluster that receives replication from another one, or may do so. It gets no write check. */
export interface Standby {
  /** `unreported`: the members don't say whether replication runs. `possible`: they don't let us see whether there is any. */
  readonly state: 'replicating' | 'stopped' | 'unreported' | 'possible';
  /** The members that show this. */
  readonly subjects: readonly NodeId[];
  /** In a member's words; empty if there is none. */
  readonly error: string;
}

const listOf = (value: FieldValue | undefined): readonly string[] => (isStrings(value) ? value : []);

/**
 * A source counts even if its member is down, since replication goes on when that returns. Several members may be set up
 * for the same source, and one that receives from it is enough.
 * @param current the members whose status is current
 * @returns null if the cluster is no standby
 */
export const standbyOf = (
  nodes: readonly NodeId[],
  known: (node: NodeId) => Fields,
  current: readonly NodeId[],
): Standby | null => {
  if (current.some((node) => known(node).isPrimaryCluster === true)) return null;
  const shownBy = (state: Standby['state'], shows: (fields: Fields) => boolean): Standby | null => {
    const subjects = nodes.filter((node) => shows(known(node)));
    const [error = ''] = subjects.flatMap((node) => text(known(node).sourceError) ?? []);
    return subjects.length === 0 ? null : { state, subjects, error };
  };
  const running = new Set(current.flatMap((node) => listOf(known(node).runningSources)));
  const lacksOne = ({ sources }: Fields): boolean => listOf(sources).some((name) => !running.has(name));
  return (
    shownBy('stopped', (fields) => lacksOne(fields) && fields.runningSources != null) ??
    shownBy('unreported', lacksOne) ??
    shownBy('replicating', ({ runningSources }) => listOf(runningSources).length > 0) ??
    shownBy('possible', ({ mayHaveSources }) => mayHaveSources === true)
  );
};

const AWAITED_MS: Ms = 8000;

/** Whether the first write needn't wait any longer for a member that may have a source. */
export const haveTold = (
  nodes: readonly NodeId[],
  known: (node: NodeId) => Fields,
  liveness: (node: NodeId) => NodeLiveness,
  waitedMs: Ms,
): boolean =>
  waitedMs >= AWAITED_MS ||
  nodes.some((node) => known(node).isPrimaryCluster === true) ||
  nodes.every((node) => known(node).role != null || liveness(node).state === 'down');
