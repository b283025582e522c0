import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import { formerPrimaries, isUnmanaged } from '#lib/consensus/findings/one-writer.ts';
import { isCrashed } from '#lib/consensus/findings/safe-step.ts';
import { causesIn, isDirect } from '#lib/consensus/findings/stored.ts';
import { headlineOf } from '#lib/consensus/findings/sentences/wording.ts';
import type { ClusterStatus, NodeStatus, Projection, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, harmsClients, refusalIn, stopsWrites } from '#lib/model/clusters/finding.ts';
import type { Effect } from '#lib/model/clusters/finding.ts';
import { listed, MAX_LISTED } from '#lib/model/strings/listed.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { Text } from '#lib/model/text.ts';

import { explain } from '../explain/explain.ts';
import type { Explanation } from '../explain/explain.ts';
import { domainName } from '../troubles/places.ts';
import type { FailedDomain, FailedDomains } from '../troubles/places.ts';
import type { RecordedCause } from '../troubles/record.ts';
import type { Trouble } from '../troubles/troubles.ts';
import { isSilent } from '../troubles/troubles.ts';
import { clusterImpact, impactSentence, placeCauseOf } from './cluster-summary.ts';
import { jobSummary, nodesText } from './job-summary.ts';
import { failedAt, placeCause, placeState, placesWhere } from './place-sentences.ts';
import { concise, countedAs, distinct, subjectsOf } from './sentences.ts';
import { togetherSummary } from './together-summary.ts';

/** How a cluster is affected, the worst first. */
const HARMS = ['lost', 'partly', 'data', 'risk', 'degraded'] as const;

/** The share of one cluster in an incident. */
interface Part extends Explanation {
  readonly cluster: ClusterStatus;
  readonly nodes: readonly NodeStatus[];
  readonly title: Text;
  readonly harm: (typeof HARMS)[number];
}

const HARM_OF_EFFECT: Readonly<Partial<Record<Effect, Part['harm']>>> = {
  'stops-writes': 'lost',
  'stops-some-writes': 'partly',
  'harms-data': 'data',
  endangers: 'risk',
};

/** Whether the failed nodes of a group without a quorum say all that there is to say. */
const isOfNodes = (cluster: ClusterStatus, nodes: readonly NodeStatus[]): boolean =>
  cluster.quorum === null &&
  (hasFinding(cluster, 'all-down', 'dependency-lost') ||
    (nodes.length > 0 && !harmsClients(effectOf(cluster))));

const isDependent = ({ cluster }: Part): boolean => hasFinding(cluster, 'dependency-lost');

/** The worst first, and a dependency before those that need it. */
const partsOf = (troubles: readonly Trouble[], projection: Projection): Part[] =>
  [...Map.groupBy(troubles, ({ cluster }) => cluster)]
    .flatMap(([cluster, own]): Part[] => {
      if (cluster === null) return [];
      const nodes = own.flatMap((trouble) => trouble.nodes);
      const said = isOfNodes(cluster, nodes)
        ? jobSummary(cluster, nodes, projection)
        : {
            title: headlineOf(cluster),
            ...explain(cluster, (id) => projection.nodes.get(id)),
          };
      return [{ cluster, nodes, harm: HARM_OF_EFFECT[effectOf(cluster)] ?? 'degraded', ...said }];
    })
    .sort(
      (a, b) =>
        HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm) ||
        Number(isDependent(a)) - Number(isDependent(b)) ||
        compareNaturally(a.cluster.name, b.cluster.name),
    );

/** The title of a job may be about the place, which the summary names already. */
const consequenceFor = ({ title, cluster, nodes }: Part): Text =>
  placeCauseOf(cluster) !== null && nodes.length > 0
    ? message('headline.nodes-down', { name: cluster.name, count: nodes.length })
    : title;

/** One sentence for each kind of harm. Only the worst lists its clusters. */
const impactOn = (parts: readonly Part[]): Text[] =>
  [...Map.groupBy(parts, ({ harm }) => harm)].flatMap(([harm, own], i) => {
    const count = own.length;
    if (count === 1 || harm === 'data' || (harm === 'lost' && count === 2)) return own.map(consequenceFor);
    const names = listed(own.map(({ cluster }) => cluster.name));
    return i === 0
      ? message('summary.clusters', {
          harm,
          count,
          names,
          kind: countedAs(own.map(({ cluster }) => cluster)),
        })
      : message('summary.other-clusters', { harm, count });
  });

/** The title has said that checks are down. */
const impactTogether = (parts: readonly Part[]): Text[] =>
  countedAs(parts.map(({ cluster }) => cluster)) === 'check'
    ? [message('summary.names', { names: listed(parts.map(({ cluster }) => cluster.name)) })]
    : impactOn(parts);

const hasStopped = ({ harm }: Part): boolean => harm === 'lost' || harm === 'partly';

/** The harm that another cause does. @param place null: the cause is no place */
const impactApart = (parts: readonly Part[], place: FailedDomain | null): Text[] =>
  [...Map.groupBy(parts, ({ harm }) => harm)].flatMap(([harm, own]) => {
    if (harm === 'data') return own.map(consequenceFor);
    const clusters = own.map(({ cluster }) => cluster);
    const params = {
      harm,
      count: own.length,
      names: listed(clusters.map(({ name }) => name)),
      kind: countedAs(clusters),
    };
    return place === null
      ? message('summary.harm-apart', params)
      : message('summary.harm-of', { ...params, place: domainName(place) });
  });

/** Whether a cluster is known to take writes. */
const isWorking = (part: Part): boolean =>
  !hasStopped(part) && effectOf(part.cluster) !== 'hides' && (part.cluster.leader?.state ?? 'one') === 'one';

/** An incident at one moment. */
export interface Moment {
  readonly summary: Summary;
  /** The cause in sentences that need no title. */
  readonly news: readonly Text[];
  /** An incident that has ended is told by its last moment of the greatest weight. */
  readonly weight: number;
  /** The host, rack or zone that explains it. */
  readonly place?: ReturnType<typeof placeState>;
  /** All places that have failed. */
  readonly causes?: readonly RecordedCause[];
}

/** A diagnosis may only say that a node is silent, and leave open why. */
const isCauseKnown = ({ cluster, cause }: Part): boolean =>
  (cluster.diagnosis !== undefined && cause.every(({ code }) => code !== 'cause.silent')) ||
  causesIn(cluster).some(isDirect);

/**
 * Lost data counts most, then outages, then the number of failed nodes, then whether the cause is known. Crashes break a tie,
 * because a process that is started again may be silent or fail its checks for a while.
 */
const weightOf = (parts: readonly Part[], nodes: readonly NodeStatus[], isKnown: boolean): number =>
  1e9 * parts.filter(({ harm }) => harm === 'data').length +
  1e6 * parts.filter(hasStopped).length +
  2 * nodes.length +
  Number(isKnown) +
  nodes.filter(isCrashed).length / (nodes.length + 1);

/** For an incident in which whole places have failed. Each cluster counts for the first place that it has a node in. */
const placeMoment = (
  parts: readonly Part[],
  [place, ...otherPlaces]: readonly [FailedDomain, ...FailedDomain[]],
  unwell: readonly FailedDomain[],
  told: Pick<Summary, 'title' | 'subjects'>,
): Omit<Moment, 'weight'> => {
  const silent = [place, ...otherPlaces];
  const places = [...silent, ...unwell];
  const placeOfNode = new Map(
    places.toReversed().flatMap((each) => each.nodes.map((node) => [node, each] as const)),
  );
  // A cluster without a failed node is here for its dependency.
  const byPlace = Map.groupBy(parts, ({ nodes }) =>
    nodes.length === 0
      ? place
      : (places.find((each) => nodes.some((node) => placeOfNode.get(node) === each)) ?? null),
  );
  const own = byPlace.get(place) ?? [];
  const elsewhere = [...new Set(parts.flatMap(({ nodes }) => nodes))].filter(
    (node) => !placeOfNode.has(node) && isSilent(node),
  );
  // Such as a partition, whose repair may be enough.
  const besides = parts.flatMap(({ causes, nodes }) =>
    causes.filter(
      ({ kind, subjects }) =>
        kind === 'links' || subjects.some((id) => nodes.every((node) => node.id !== id)),
    ),
  );
  const cause = [
    ...silent.map(placeCause),
    ...(elsewhere.length === 0 ? [] : [nodesText(elsewhere)]),
    ...unwell.map(placeCause),
    ...besides.flatMap(({ why }) => why),
  ];
  const where = {
    // Hosts that refuse connections have power and a network.
    kind: silent.every(({ nodes }) => nodes.every(isCrashed)) ? 'running' : place.kind,
    names: listed(silent.map(({ name }) => name)),
    risk: parts.some(({ harm }) => harm === 'risk') ? 'yes' : 'no',
  };
  const former = parts.flatMap(({ cluster, nodes }) =>
    isUnmanaged(cluster)
      ? nodes.filter(({ id }) => formerPrimaries(cluster).some(({ node }) => node === id))
      : [],
  );
  const next =
    former.length === 0
      ? message('next.place', where)
      : message('next.place-fenced', {
          ...where,
          nodes: former.map(({ name }) => name).join(', '),
          count: former.length,
        });
  const isTitle =
    otherPlaces.length === 0 &&
    parts.every((part) => own.includes(part) || !harmsClients(effectOf(part.cluster))) &&
    parts.every(({ harm }) => harm !== 'data');
  const impact = [
    ...(isTitle ? impactOn(own) : impactApart(own, place)),
    ...[...places.slice(1), null].flatMap((each) => impactApart(byPlace.get(each) ?? [], each)),
    ...(parts.every(isWorking) ? [message('summary.all-work')] : []),
  ];
  const causes = places.map((each) => ({ key: each.key, since: failedAt(each), text: placeCause(each) }));
  if (!isTitle) return { summary: concise({ ...told, impact, cause, next }), news: cause, causes };
  const state = placeState(place);
  const stopped = own.filter((part) => hasStopped(part) && part.cluster.system !== 'heartbeats');
  const title =
    stopped.length === 0
      ? message('summary.place', state)
      : message('summary.place-stops', {
          ...state,
          names: listed(stopped.map(({ cluster }) => cluster.name)),
        });
  return { summary: concise({ ...told, title, impact, cause, next }), news: cause, place: state, causes };
};

/** Describes the present problems of one incident by the largest thing that explains them. */
export const momentOf = (
  troubles: readonly Trouble[],
  projection: Projection,
  failed: FailedDomains,
): Moment => {
  const parts = partsOf(troubles, projection);
  const [worst, ...others] = parts;
  if (worst === undefined) {
    const news = [message('monitor.isolated', { sinceAt: new Date(troubles[0]?.since ?? 0).toISOString() })];
    return {
      summary: {
        title: message('headline.isolated'),
        impact: [],
        cause: news,
        next: message('next.monitor-network'),
        subjects: [],
      },
      news,
      weight: 0,
    };
  }
  const nodes = [...new Set(parts.flatMap((part) => part.nodes))];
  // The diagnosis and the verdict of a single cluster know its places.
  const places = others.length === 0 ? [] : placesWhere(nodes, failed, isSilent);
  const subjects = [
    ...places.map(({ kind, name }) => ({ kind, id: name, name })),
    ...subjectsOf(
      'cluster',
      parts.map(({ cluster }) => cluster),
    ),
    ...subjectsOf('node', nodes),
  ];
  const [place, ...otherPlaces] = places;
  const weight = weightOf(parts, nodes, place !== undefined || isCauseKnown(worst));
  const ownImpact = clusterImpact(worst.cluster, (id) => projection.nodes.get(id));
  const told = { title: worst.title, impact: [...ownImpact, ...impactOn(others)], subjects };

  // A few places, or a lost dependency, say more than that much has failed at once.
  const isExplained =
    parts.some(isDependent) ||
    (places.length <= MAX_LISTED &&
      2 * places.reduce((sum, each) => sum + each.nodes.length, 0) > nodes.length);
  const together = isExplained || others.length === 0 ? null : togetherSummary(troubles, projection);
  if (together !== null)
    return {
      summary: concise({ ...together, impact: impactTogether(parts), subjects }),
      news: [together.title, ...together.cause],
      weight,
    };

  if (place === undefined) {
    const roots = parts.filter((part) => part === worst || !isDependent(part));
    const cause = roots.flatMap((part) => part.cause);
    const needsSentence = ({ cluster, cause: own }: Part): boolean =>
      own.length === 0 ||
      refusalIn(cluster) !== null ||
      (stopsWrites(effectOf(cluster)) && own[0] === cluster.why);
    const news = distinct(
      parts.flatMap((part) =>
        roots.includes(part)
          ? [...(needsSentence(part) ? [impactSentence(part.cluster)] : []), ...part.cause]
          : part.cluster.sentence,
      ),
    );
    const next = parts.find((part) => part.next !== null)?.next ?? null;
    return {
      summary: concise({
        ...told,
        cause: cause.flatMap((text) =>
          text === worst.cluster.sentence ? (placeCauseOf(worst.cluster) ?? []) : text,
        ),
        next,
      }),
      news,
      weight,
    };
  }

  const silent = new Set(places.flatMap((each) => each.nodes));
  const rest = nodes.filter((node) => !silent.has(node));
  const unwell = placesWhere(rest, failed, (node) => !silent.has(node) && node.conditions !== undefined);
  return { ...placeMoment(parts, [place, ...otherPlaces], unwell, told), weight };
};
