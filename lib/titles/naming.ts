import type { JobNode } from '#lib/detection/job-nodes.ts';
import { qualifiedName } from '#lib/detection/plan-jobs.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { hostNamed } from '#lib/model/clusters/place.ts';
import type { MemberConfig } from '#lib/model/targets/target-group.ts';
import type { Check, Naming, TitledKind } from '#lib/model/titles.ts';

import type { HostNames } from './host-names.ts';

/** A title that a user gave. */
export interface GivenTitle {
  readonly kind: TitledKind;
  readonly id: string;
  readonly title: string;
}

/** The monitor doesn't know of a check while it is paused. */
export interface PausedCheck {
  readonly id: string;
  readonly address: string;
  readonly url: string;
}

/** @param given of two titles for the same thing, the later one counts */
export const namingOf = (
  given: readonly GivenTitle[],
  nodes: readonly JobNode[],
  paused: readonly PausedCheck[],
  hostNames: HostNames = new Map(),
  members: readonly MemberConfig[] = [],
): Naming => {
  const titlesOf = (wanted: TitledKind): Map<string, string> =>
    new Map(given.flatMap(({ kind, id, title }) => (kind === wanted ? [[id, title]] : [])));
  const ofClusters = titlesOf('cluster');
  const ofNodes = new Map(members.flatMap(({ node, title }) => (title === undefined ? [] : [[node, title]])));
  const checks = new Map<string, Check>();
  for (const { id, job, isOnly, address, url } of nodes) {
    const title = ofClusters.get(job);
    if (isOnly) checks.set(job, { node: id, url });
    if (!isOnly) ofNodes.set(id, `${title ?? job} (${address})`);
    else if (title !== undefined || address !== null) ofNodes.set(id, title ?? job);
  }
  for (const { id, address, url } of paused) {
    checks.set(id, { node: null, url });
    // Its past incidents may have this id. The bare address may be another check's by now.
    ofNodes.set(toNodeId(qualifiedName(id, address)), ofClusters.get(id) ?? id);
  }
  const ofHosts = titlesOf('host');
  const ofExporters = Array.from(
    hostNames,
    ([instance, name]) =>
      [instance, ofHosts.get(hostNamed(instance)) ?? ofHosts.get(name.toLowerCase()) ?? name] as const,
  );
  return {
    titles: {
      cluster: Object.fromEntries(ofClusters),
      node: Object.fromEntries(ofNodes),
      host: Object.fromEntries(ofHosts),
      ...(hostNames.size > 0 && { exporter: Object.fromEntries(ofExporters) }),
    },
    checks: Object.fromEntries(checks),
  };
};
