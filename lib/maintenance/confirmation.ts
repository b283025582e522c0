import type { MonitorState } from '#lib/detection/state.ts';
import { message } from '#lib/messages/message.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import { doubted, untouched } from './answer.ts';
import { FREQUENT_MS, missingReadings, missingRefusals } from './missing-readings.ts';
import type { MissingReading } from './missing-readings.ts';
import { okToStop } from './ok-to-stop.ts';
import type { StopAnswer } from './ok-to-stop.ts';

/** How long after a question its answer may wait for readings. Pages give up after five seconds. */
export const CONFIRM_MS: Ms = 4000;
/** However many ask, an endpoint gets at most one extra probe in this time. */
const REPEAT_MS: Ms = 2000;
/** Of all endpoints, at each look: a zone may have thousands. */
const MAX_REQUESTS = 300;

/** Repeats a probe soon. @param isRenewed over a new connection */
export type Reread = (probe: ProbeSpec, isRenewed: boolean) => void;

/**
 * Returns `okToStop` with a yes only by readings from after `askedAt`. Until those are there, it requests them, and the
 * answer is a pending `unknown`. Times are monotonic.
 * @param ask has these clusters evaluated with their next readings, even if those say nothing new
 */
export const createConfirmation = (
  state: MonitorState,
  reread: Reread,
  ask: (clusters: readonly ClusterId[]) => void,
) => {
  const requestedAt = new WeakMap<ProbeSpec, Ms>();
  const request = (missing: readonly MissingReading[], at: Ms): void => {
    let left = MAX_REQUESTS;
    for (const { probe, isRenewed = false } of missing) {
      if (left === 0 || probe === undefined || probe.intervalMs <= FREQUENT_MS) continue;
      if (at - (requestedAt.get(probe) ?? -Infinity) < REPEAT_MS) continue;
      left -= 1;
      requestedAt.set(probe, at);
      reread(probe, isRenewed);
    }
  };

  return (selection: NodeSelection, maintained: ReadonlySet<NodeId>, askedAt: Ms, at: Ms): StopAnswer => {
    const found = okToStop(state, selection, maintained, at);
    ask(found.restsOn);
    if (found.answer !== 'yes') return found;
    const leaving = maintained.union(new Set(found.nodes));
    const given = new Map(found.clusters.map((each) => [each.id, each]));
    const waiting = found.restsOn.flatMap((id) => {
      const group = state.groups.get(id);
      if (group === undefined) return [];
      const own = given.get(id);
      const missing =
        own?.changesNothing === true
          ? missingRefusals(state, own.nodes, askedAt)
          : missingReadings(state, group, leaving, askedAt, at);
      if (missing.length === 0) return [];
      given.delete(id);
      const reason = message('stop.reading', {
        name: id,
        nodes: listed([...new Set(missing.map(({ node }) => node))]),
      });
      return {
        missing,
        cluster: own === undefined ? untouched(id, 'unknown', reason) : doubted(own, reason),
      };
    });
    if (waiting.length === 0) return found;
    request(
      waiting.flatMap(({ missing }) => missing),
      at,
    );
    const clusters = [...waiting.map(({ cluster }) => cluster), ...given.values()];
    return { ...found, answer: 'unknown', isPending: true, clusters };
  };
};
