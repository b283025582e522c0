import type { ClusterStatus } from '#lib/events/projection.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Monitor, MonitorOptions } from '../machine.ts';
import { createMonitor } from '../monitor.ts';

/** A cluster in trouble is evaluated once a second, and so is the twin's, but not at the same moments. */
const RUNNING_MS: Ms = 1100;

/** Times of changes differ by as much. */
const verdictOf = (status: ClusterStatus | null | undefined): string =>
  JSON.stringify(status, (name, value: unknown) => (name === 'since' || name === 'extendedAt' ? 0 : value));

/**
 * A monitor with a twin that gets the same inputs, but evaluates every cluster after each reading and each second.
 * @param onTick gets how many clusters rest, and each verdict in which the two differ
 */
export const withEagerTwin = (
  options: MonitorOptions,
  onTick: (resting: number, differences: readonly string[]) => void,
): Monitor => {
  const [monitor, twin] = [createMonitor(options), createMonitor(options)];
  const differsSince = new Map<string, Ms>();
  let askedAt: Ms = -Infinity;
  const compare = (at: Ms): void => {
    const differences: string[] = [];
    let resting = 0;
    for (const [id, group] of monitor.state.groups) {
      const isResting = monitor.state.isResting(group, at);
      resting += Number(isResting);
      const [own, eager] = [verdictOf(group.status()), verdictOf(twin.state.groups.get(id)?.status())];
      if (own === eager) differsSince.delete(id);
      else if (at - differsSince.getOrInsert(id, at) >= (isResting ? 0 : RUNNING_MS))
        differences.push(`${id} ${isResting ? 'rests with' : 'has'} ${own}, not ${eager}`);
    }
    onTick(resting, differences);
  };
  return {
    ...monitor,
    step: (input, at) => {
      if (input.kind === 'tick' && at.mono - askedAt >= 1000) {
        askedAt = at.mono;
        twin.step({ kind: 'asked', clusters: [...twin.state.groups.keys()] }, at);
      }
      const whole = input.kind === 'tick' ? { ...input, isSliced: false } : input;
      twin.step(whole, at);
      const effects = monitor.step(whole, at);
      if (input.kind === 'tick') compare(at.mono);
      return effects;
    },
  };
};
