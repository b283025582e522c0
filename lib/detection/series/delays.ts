import type { Group } from '#lib/consensus/group.ts';
import type { Ms } from '#lib/model/time.ts';

import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { EvaluatorOptions } from '../nodes/node-evaluator.ts';

const MEASURED_MS: Ms = 1000;

/**
 * Measures how late this monitor is: the longest time for which anything that was due has waited for it. Short pauses don't
 * add up, because the work is done between them. Times are monotonic.
 */
export const createDelays = ({
  registry,
  health,
  isolation,
  versions,
}: Pick<EvaluatorOptions, 'registry' | 'health' | 'isolation' | 'versions'>) => {
  let waitingSince = new Map<MonitoredNode | Group, Ms>();
  let last = { at: -Infinity, version: 0, delayMs: 0 };
  const isHeld = ({ runtime, decision: { state, failure }, withheld }: MonitoredNode, at: Ms): boolean => {
    if (runtime.plan.via !== undefined || withheld || state === 'down') return false;
    const isSilent = state === 'unknown' ? failure?.kind === 'delayed' : runtime.isSilent(at);
    return (isSilent && health.holds(at)) || health.isBlocked(runtime.plan, at);
  };
  /** Each evaluation gives it a new version, and so does the decision to wait for an observer. */
  const isPassedOver = (group: Group): boolean =>
    registry.groups.get(group.plan.id) === group && versions.of(`c:${group.plan.id}`) <= last.version;

  /** @param queuedMs for how long the oldest probe has waited to be sent */
  return (at: Ms, queuedMs: Ms): Ms => {
    if (at - last.at < MEASURED_MS) return last.delayMs;
    const late = isolation.holds() ? [] : registry.due().late(at);
    const waiting = [
      ...late.filter((node) => isHeld(node, at)),
      ...registry.changed.values().filter((group) => group.outlook() !== null && isPassedOver(group)),
    ];
    waitingSince = new Map(waiting.map((each) => [each, waitingSince.get(each) ?? at]));
    const waitedMs = at - waitingSince.values().reduce((a, b) => Math.min(a, b), at);
    last = {
      at,
      version: versions.current(),
      delayMs: Math.max(waitedMs, queuedMs, health.takeLongestPause()),
    };
    return last.delayMs;
  };
};
