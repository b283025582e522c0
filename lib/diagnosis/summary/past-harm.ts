import { recalled } from '#lib/consensus/findings/stored.ts';
import type { ClusterStatus, IncidentStatus, Summary } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import { effectOf, findingsIn, harmsClients } from '#lib/model/clusters/finding.ts';
import { listed, MAX_LISTED } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { concise } from './sentences.ts';
import { countedAs } from './sentences.ts';

export type ClusterLookup = (id: string) => ClusterStatus | undefined;
type Harmed = Pick<IncidentStatus, 'since' | 'outages' | 'losses'>;
type Outages = NonNullable<IncidentStatus['outages']>;

/** A shorter outage is an ordinary failover, which doesn't take the title from the present state. */
const NOTABLE_MS: Ms = 5000;

const nameIn = (clusterOf: ClusterLookup, id: string): string => clusterOf(id)?.name ?? id;

/** The losses of data in the past tense. */
export const lossTexts = (losses: Harmed['losses'] = [], clusterOf: ClusterLookup): Text[] =>
  losses.flatMap((loss) => recalled(loss, nameIn(clusterOf, loss.cluster)) ?? []).slice(0, MAX_LISTED);

/** How long writes failed: complete outages first, and then the longest. */
export const outageTexts = (outages: Outages, clusterOf: ClusterLookup): Text[] => {
  const names = [...new Set(outages.map(({ cluster }) => nameIn(clusterOf, cluster)))];
  if (names.length > MAX_LISTED) {
    const longest = outages.toSorted((a, b) => b.ms - a.ms).map(({ cluster }) => nameIn(clusterOf, cluster));
    const ms = Math.max(...outages.map((each) => each.ms));
    const kind = countedAs(outages.map(({ cluster }) => clusterOf(cluster)));
    return [message('past.outages', { kind, count: names.length, ms, names: listed([...new Set(longest)]) })];
  }
  return outages
    .toSorted((a, b) => Number(a.isPartial ?? false) - Number(b.isPartial ?? false) || b.ms - a.ms)
    .map(({ cluster, ms, isPartial }) =>
      message('past.outage', {
        name: nameIn(clusterOf, cluster),
        ms,
        lost: isPartial === true ? 'some' : clusterOf(cluster)?.quorum == null ? 'all' : 'writes',
      }),
    );
};

/** The parameters of a title about failed writes; null: there were none to speak of. Jobs take no writes. */
export const failedWrites = (
  outages: Outages,
  clusterOf: ClusterLookup,
): { names: string; count: number; ms: Ms } | null => {
  const ofClusters = outages.filter(({ cluster }) => clusterOf(cluster)?.system !== 'heartbeats');
  const notable = [...Map.groupBy(ofClusters, ({ cluster }) => cluster)]
    .map(([id, own]) => ({ name: nameIn(clusterOf, id), ms: own.reduce((sum, { ms }) => sum + ms, 0) }))
    .filter(({ ms }) => ms >= NOTABLE_MS);
  if (notable.length === 0) return null;
  const ms = Math.max(...notable.map((each) => each.ms));
  return { names: listed(notable.map(({ name }) => name)), count: notable.length, ms };
};

const failoverTexts = (outages: Outages, since: Ms, clusterOf: ClusterLookup): Text[] => {
  const [id = '', other] = new Set(outages.map(({ cluster }) => cluster));
  const { leader, name = id } = clusterOf(id) ?? {};
  if (other !== undefined || leader?.state !== 'one' || (leader.since ?? 0) <= since) return [];
  return [
    message('summary.leads', { node: leader.node, name, sinceAt: new Date(leader.since ?? 0).toISOString() }),
  ];
};

/**
 * Adds the harm that is over to the present summary of an open incident. That takes the title, unless there is such harm now.
 * @param place the host, rack or zone that the title is about
 */
export const withPastHarm = (
  present: Summary,
  { since, outages = [], losses = [], clusters }: Harmed & Pick<IncidentStatus, 'clusters'>,
  clusterOf: ClusterLookup,
  place?: { readonly place: string; readonly state: string },
): Summary => {
  const ongoing = new Set(outages.filter((each) => each.since !== null).map(({ cluster }) => cluster));
  const ended = outages.filter(({ cluster, ms }) => !ongoing.has(cluster) && ms >= 1000);
  const verdicts = clusters.flatMap((id) => clusterOf(id) ?? []);
  const untold = losses.filter(({ cluster, kind }) => {
    const status = clusterOf(cluster);
    return status === undefined || findingsIn(status)[0]?.kind !== kind;
  });
  const lost = lossTexts(untold, clusterOf);
  if (lost.length + ended.length === 0) return present;
  const stopped = outageTexts(ended, clusterOf);
  const failover = failoverTexts(ended, since, clusterOf);
  const failed = failedWrites(ended, clusterOf);
  const isPressing = verdicts.map(effectOf).some((each) => harmsClients(each) || each === 'hides');
  const { title, impact } = present;
  const [loss, ...otherLosses] = lost;
  if (!isPressing && loss !== undefined)
    return concise({
      ...present,
      title: loss,
      impact: [...otherLosses, title, ...impact, ...stopped, ...failover],
    });
  if (isPressing || failed === null)
    return concise({ ...present, impact: [...impact, ...lost, ...stopped, ...failover] });
  return concise(
    place === undefined
      ? { ...present, title: message('summary.resumed', failed), impact: [title, ...impact, ...failover] }
      : {
          ...present,
          title: message('summary.place-resumed', { ...place, ...failed }),
          impact: [...impact, ...failover],
        },
  );
};
