import type { IncidentStatus } from '#lib/events/projection.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import type { ClusterId } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

import { domainsOf } from '../troubles/places.ts';
import type { FailedDomains } from '../troubles/places.ts';
import { sharedCauses, TOGETHER_MS } from '../troubles/together.ts';
import type { Trouble } from '../troubles/troubles.ts';

type Status = Pick<IncidentStatus, 'id' | 'clusters' | 'nodes'>;

const isOfMonitor = ({ clusters, nodes }: Status): boolean => clusters.length + nodes.length === 0;

/** The keys that identify a problem within an incident. */
const keysOf = ({ cluster, nodes }: Trouble): readonly string[] => {
  if (cluster === null) return ['monitor'];
  return cluster.quorum === null && nodes.length > 0
    ? nodes.map(({ id }) => `node ${id}`)
    : [`cluster ${cluster.id}`];
};

/**
 * The causes that a problem may share with others: a failed place, or a lost cluster that others need. A host that takes
 * no connections counts before its slower checks have noticed.
 */
const ownCauses = ({ cluster, nodes }: Trouble, failed: FailedDomains): string[] => [
  ...nodes
    .flatMap((node) => [
      ...failed(node),
      ...domainsOf(node).filter(({ kind }) => kind === 'host' && node.accepts === false),
    ])
    .map(({ key }) => key),
  ...(cluster !== null && effectOf(cluster) === 'stops-writes' ? [`lost ${cluster.id}`] : []),
  ...(cluster?.findings ?? []).flatMap(({ kind, dependency }) =>
    kind === 'dependency-lost' ? `lost ${dependency}` : [],
  ),
];

/** The period in which nodes of a group without a quorum started to fail in an incident. */
interface Wave {
  readonly incident: string;
  readonly from: Ms;
  readonly to: Ms;
}

/** Assigns problems to existing or new incidents, and finds incidents that must be merged. */
export const assign = (
  incidents: Iterable<Status>,
  troubles: readonly Trouble[],
  failed: FailedDomains,
  newId: () => string,
): {
  readonly parts: ReadonlyMap<string, readonly Trouble[]>;
  readonly joined: ReadonlyMap<string, string>;
} => {
  const together = sharedCauses(troubles);
  const causesOf = (trouble: Trouble): string[] => [
    ...ownCauses(trouble, failed),
    ...(together.get(trouble) ?? []),
  ];
  const owners = new Map<string, string>();
  const causeOwners = new Map<string, string>();
  const waves = new Map<ClusterId, Wave>();
  const parts = new Map<string, Trouble[]>();
  const joined = new Map<string, string>();
  for (const incident of incidents) {
    const { id, clusters, nodes } = incident;
    if (isOfMonitor(incident)) owners.set('monitor', id);
    for (const cluster of clusters) owners.set(`cluster ${cluster}`, id);
    for (const node of nodes) owners.set(`node ${node}`, id);
  }
  /** A place that has failed under other clusters, too, explains only its own nodes of a group. */
  const sharers = Map.groupBy(
    troubles.flatMap((trouble) => causesOf(trouble).map((cause) => ({ cause, cluster: trouble.cluster }))),
    ({ cause }) => cause,
  );
  const shared = new Set(
    [...sharers].flatMap(([cause, all]) =>
      all.some(({ cluster }) => cluster !== all[0]?.cluster) ? cause : [],
    ),
  );
  const isShared = (trouble: Trouble): boolean => causesOf(trouble).some((cause) => shared.has(cause));
  const targetOf = (id: string): string => {
    const into = joined.get(id);
    return into === undefined ? id : targetOf(into);
  };
  const add = (trouble: Trouble, owner: string): void => {
    let id = targetOf(owner);
    const causes = causesOf(trouble);
    for (const cause of causes) {
      const other = targetOf(causeOwners.get(cause) ?? id);
      if (other === id) continue;
      const [older, younger] = Number(other) < Number(id) ? [other, id] : [id, other];
      joined.set(younger, older);
      id = older;
    }
    for (const cause of causes) causeOwners.set(cause, id);
    for (const key of keysOf(trouble)) owners.set(key, id);
    const { cluster, since } = trouble;
    if (cluster?.quorum === null && !isShared(trouble)) {
      const wave = waves.get(cluster.id);
      const isSame = wave !== undefined && targetOf(wave.incident) === id;
      waves.set(cluster.id, {
        incident: id,
        from: isSame ? Math.min(wave.from, since) : since,
        to: isSame ? Math.max(wave.to, since) : since,
      });
    }
    const list = parts.get(id);
    if (list === undefined) parts.set(id, [trouble]);
    else list.push(trouble);
  };
  /**
   * The incident that a new problem belongs to: one whose nodes are in the same group and failed at about the same
   * time, or that has the same cause.
   */
  const relatedTo = (trouble: Trouble): string | undefined => {
    const { cluster, since } = trouble;
    const wave = isShared(trouble) ? undefined : waves.get(cluster?.id ?? '');
    if (wave !== undefined && since >= wave.from - TOGETHER_MS && since <= wave.to + TOGETHER_MS)
      return wave.incident;
    return causesOf(trouble)
      .map((cause) => causeOwners.get(cause))
      .find((owner) => owner !== undefined);
  };
  const ownerOf = (trouble: Trouble): string | undefined =>
    keysOf(trouble)
      .map((key) => owners.get(key))
      .find((owner) => owner !== undefined);
  const unknown: Trouble[] = [];
  for (const trouble of troubles) {
    const owner = ownerOf(trouble);
    if (owner === undefined) unknown.push(trouble);
    else add(trouble, owner);
  }
  for (const trouble of unknown) add(trouble, relatedTo(trouble) ?? newId());
  for (const younger of joined.keys()) {
    const id = targetOf(younger);
    joined.set(younger, id);
    parts.set(id, [...(parts.get(id) ?? []), ...(parts.get(younger) ?? [])]);
    parts.delete(younger);
  }
  return { parts, joined };
};
