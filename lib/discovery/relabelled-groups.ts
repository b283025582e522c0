import { parseHostPort } from '#lib/model/targets/host-port.ts';
import type { TargetGroup } from '#lib/model/targets/target-group.ts';

import type { DiscoveredGroup } from './discovery.ts';
import { compileRelabel } from './relabel/relabel.ts';
import type { RelabelRule } from './relabel/relabel.ts';

export interface RelabelledGroups {
  readonly groups: readonly TargetGroup[];
  /** Targets that have no valid address after relabeling. */
  readonly errors: readonly string[];
}

/** Applies the `relabel_configs` of a heartbeat job. */
export const relabelledGroups = (
  groups: readonly DiscoveredGroup[],
  rules: readonly RelabelRule[],
): RelabelledGroups => {
  const relabel = compileRelabel(rules);
  const errors: string[] = [];
  const relabelled = groups.flatMap((group) =>
    group.targets.flatMap((target): TargetGroup[] => {
      const found = relabel({ ...group.labels, __address__: target });
      if (found === null) return [];
      const { __address__: text = '', ...labels } = found;
      const address = parseHostPort(text);
      if (address.ok) return [{ targets: [address.address], labels }];
      errors.push(`this target is left out: ${address.error}`);
      return [];
    }),
  );
  return { groups: relabelled, errors };
};
