import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import { headlineOf } from '#lib/consensus/verdict/wording.ts';
import type { ClusterStatus, NodeStatus, Projection, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, refusalIn, stopsWrites } from '#lib/model/clusters/finding.ts';
import type { Effect } from '#lib/model/clusters/finding.ts';
import { listed } from '#lib/model/strings/listed.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { Text } from '#lib/model/text.ts';

import { domainName } from '../incidents/places.ts';
import type { FailedDomain, FailedDomains } from '../incidents/places.ts';
import type { Trouble } from '../incidents/troubles.ts';
import { clusterCause, clusterImpact, placeCauseOf } from './cluster-summary.ts';
import { jobSummary, nodesText } from './job-summary.ts';
import type { Cause } from './node-cause.ts';
import { concise, distinct, isSilent, subjectsOf } from './sentences.ts';

/** How a cluster is affected, the worst first. */
const HARMS = ['lost', 'partly', 'risk', 'degraded'] as const;

/** The share of one cluster in an incident. */
interface Part extends Cause {
  readonly cluster: ClusterStatus;
  readonly nodes: readonly NodeStatus[];
  readonly title: Text;
  readonly harm: (typeof HARMS)[number];
}

const HARM_OF_EFFECT: Readonly<Partial<Record<Effect, Part['harm']>>> = {
  'stops-writes': 'lost',
  'stops-some-writes': 'partly',
  endangers: 'risk',
};

/** Whether the failed nodes of a group without a quorum say all that there is to say. */
const isOfNodes = (cluster: ClusterStatus, nodes: readonly NodeStatus[]): boolean =>
  cluster.quorum === null &&
  (hasFinding(cluster, 'all-down', 'dependency-lost') ||
    (nodes.length > 0 && !stopsWrites(effectOf(cluster))));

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
            ...clusterCause(cluster, nodes, (id) => projection.nodes.get(id)),
          };
      return [{ cluster, nodes, harm: HARM_OF_EFFECT[effectOf(cluster)] ?? 'degraded', ...said }];
    })
    .sort(
      (a, b) =>
        HARMS.indexOf(a.harm) - HARMS.indexOf(b.harm) ||
        Number(isDependent(a)) - Number(isDependent(b)) ||
        compareNaturally(a.cluster.name, b.cluster.name),
    );

/** The places in which every node is silent and that lie in no larger such place, the largest first. */
const silentPlaces = (nodes: readonly NodeStatus[], failed: FailedDomains): FailedDomain[] => {
  const silent = new Set(
    [...new Set(nodes.flatMap(failed))].filter((domain) => domain.nodes.every(isSilent)),
  );
  const bySize = (a: FailedDomain, b: FailedDomain): number => b.nodes.length - a.nodes.length;
  // Of a host and a zone with the same nodes, only the host is known to be down.
  const largest = nodes.flatMap((node) =>
    failed(node)
      .filter((domain) => silent.has(domain))
      .sort(bySize)
      .slice(0, 1),
  );
  return [...new Set(largest)].sort(bySize);
};

const isRefusing = ({ state, certainty, failure }: NodeStatus): boolean =>
  state === 'down' && certainty.kind === 'certain' && failure === undefined;

const placeCause = (domain: FailedDomain): Text => {
  const { nodes } = domain;
  const since = nodes.reduce((last, node) => Math.max(last, node.lastHeardAt ?? node.since), 0);
  const symptom = nodes.every(isRefusing) ? 'refused' : 'failed';
  return message('summary.place-cause', {
    place: domainName(domain),
    count: nodes.length,
    symptom,
    sinceAt: new Date(since).toISOString(),
  });
};

const placeTitle = (domain: FailedDomain): Text => {
  const { kind, nodes } = domain;
  // A host that refuses or accepts connections is running.
  const isRunning = kind === 'host' && nodes.every((node) => isRefusing(node) || node.accepts === true);
  const state = nodes.every((node) => node.state === 'suspect') ? 'suspect' : isRunning ? 'running' : 'down';
  return message('summary.place', { place: domainName(domain), state });
};

/** The title of a job may be about the place, which the summary names already. */
const consequenceFor = ({ title, cluster, nodes }: Part): Text =>
  placeCauseOf(cluster) !== null && nodes.length > 0
    ? message('headline.nodes-down', { name: cluster.name, count: nodes.length })
    : title;

/** One sentence for each kind of harm. Only the worst lists its clusters. */
const impactOn = (parts: readonly Part[]): Text[] =>
  [...Map.groupBy(parts, ({ harm }) => harm)].flatMap(([harm, own], i) => {
    const count = own.length;
    if (count === 1 || (harm === 'lost' && count === 2)) return own.map(consequenceFor);
    const names = listed(own.map(({ cluster }) => cluster.name));
    return i === 0
      ? message('summary.clusters', { harm, count, names })
      : message('summary.other-clusters', { harm, count });
  });

/** An incident at one moment. */
export interface Moment {
  readonly summary: Summary;
  /** The cause in sentences that need no title. */
  readonly news: readonly Text[];
  /** Outages count most, then the number of failed nodes, then whether the cause is known. */
  readonly weight: number;
  /** The host, rack or zone that explains it. */
  readonly place?: string;
}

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
  const places = others.length === 0 ? [] : silentPlaces(nodes, failed);
  const subjects = [
    ...places.map(({ kind, name }) => ({ kind, id: name, name })),
    ...subjectsOf(
      'cluster',
      parts.map(({ cluster }) => cluster),
    ),
    ...subjectsOf('node', nodes),
  ];
  const [place, otherPlace] = places;
  const stopped = parts.filter(({ harm }) => harm === 'lost' || harm === 'partly');
  const isKnown = place !== undefined || worst.cluster.diagnosis !== undefined;
  const weight = 1e6 * stopped.length + 2 * nodes.length + Number(isKnown);
  const ownImpact = clusterImpact(worst.cluster, (id) => projection.nodes.get(id));
  const told = { title: worst.title, impact: [...ownImpact, ...impactOn(others)], subjects };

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
          ? [...(needsSentence(part) ? [part.cluster.sentence] : []), ...part.cause]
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

  const placed = new Set(places.flatMap((each) => each.nodes));
  const elsewhere = nodes.filter((node) => !placed.has(node) && isSilent(node));
  const cause = [...places.map(placeCause), ...(elsewhere.length === 0 ? [] : [nodesText(elsewhere)])];
  const risk = parts.some(({ harm }) => harm === 'risk') ? 'yes' : 'no';
  const next = message('next.place', {
    kind: place.kind,
    names: listed(places.map(({ name }) => name)),
    risk,
  });
  if (otherPlace !== undefined) return { summary: concise({ ...told, cause, next }), news: cause, weight };
  const areWorking =
    stopped.length === 0 &&
    parts.every(({ cluster: { leader } }) => leader === null || leader.state === 'one');
  const impact = [...impactOn(parts), ...(areWorking ? [message('summary.all-work')] : [])];
  return {
    summary: concise({ title: placeTitle(place), impact, cause, next, subjects }),
    news: cause,
    weight,
    place: domainName(place),
  };
};
