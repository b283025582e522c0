import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import { limitStep, resourceName } from '#lib/consensus/findings/limits.ts';
import { message } from '#lib/messages/message.ts';
import { fingerprint } from '#lib/model/alerts/fingerprint.ts';
import { roughSpan, usedPercent } from '#lib/model/risks/figures.ts';
import { RESOURCES } from '#lib/model/risks/limit.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';

import { NEAR_SHARE } from './forecast.ts';
import { warningsOf } from './limit-alerts.ts';
import type { Limit } from './limits.ts';
import type { LimitReading } from './readings.ts';
import type { Risk } from './risk.ts';
import { originOf } from './storages.ts';

/** A limit that is further away is no risk yet. */
const HORIZON_MS: Ms = 30 * 86_400_000;

export const idOf = ({ reading }: Limit): string => fingerprint(reading.labels);

/** Whether a limit is a risk even without an alert. */
export const isNear = ({ reading, settledShare, forecast }: Limit, now: Ms): boolean => {
  const { unit, followsLoad } = RESOURCES[reading.labels.resource];
  if (unit !== 'expiry' && settledShare >= NEAR_SHARE) return true;
  if (forecast === null || forecast.fullAt - now > HORIZON_MS) return false;
  // Clients come every morning, and short-lived tokens are renewed.
  return forecast.isConfirmed || (unit !== 'expiry' && (followsLoad !== true || settledShare >= 0.5));
};

/** So many mounts are named. */
const SHOWN_MOUNTS = 5;

/** A pool or an export goes by its own name. A device says less than its mount point. */
const partOf = (reading: LimitReading): string => {
  const name = reading.mounts === undefined ? undefined : originOf(reading)?.name;
  return name === undefined || name.startsWith('/dev/')
    ? (reading.series.mountpoint ?? reading.labels.part ?? '')
    : name;
};

const mountsOf = (reading: LimitReading): Text | null => {
  const { mounts = [] } = reading;
  if (mounts.length < 2) return null;
  const isOfOneHost = new Set(mounts.map(({ labels }) => labels.instance)).size === 1;
  const places = mounts
    .map(({ labels: { host, instance = '', part = '' } }) =>
      isOfOneHost ? part : `${host ?? instance} ${part}`,
    )
    .sort();
  return message('limit.mounts', {
    storage: originOf(reading)?.name ?? '',
    mounts: places.slice(0, SHOWN_MOUNTS).join(', '),
    more: Math.max(0, places.length - SHOWN_MOUNTS),
  });
};

const titleOf = ({ reading, usedShare, isFull, forecast }: Limit, subject: string, now: Ms): Text => {
  const about = { subject, resource: resourceName({ ...reading.labels, part: partOf(reading) }) };
  const leftMs = (forecast?.fullAt ?? Infinity) - now;
  if (reading.source.has === 'expiry')
    return leftMs > 0
      ? message('limit.expires', { ...about, leftMs: roughSpan(leftMs) })
      : message('limit.expired', about);
  if (isFull) return message('limit.full', about);
  const percent = usedPercent({ usedShare });
  if (forecast === null || leftMs <= 0 || leftMs > HORIZON_MS)
    return message('limit.near', { ...about, percent });
  return message(forecast.isConfirmed ? 'limit.runs-out' : 'limit.may-run-out', {
    ...about,
    leftMs: roughSpan(leftMs),
  });
};

/** A machine goes by its only member, or else by its own name. Its exporter and its checks are nodes, too. */
const subjectOf = ({ reading, nodes }: Limit, topology: Topology): string => {
  const { source, mounts = [] } = reading;
  // The labels of a storage may be those of a mount that has gone.
  const { labels } = mounts[0] ?? reading;
  // Room is made on the server of a shared export, not on one of its clients.
  const server = mounts.length > 1 ? originOf(reading)?.remote?.server : undefined;
  if (server) return server;
  if (source.of === 'member') return labels.node ?? labels.cluster ?? '';
  const [member, other] = nodes.filter((node) =>
    nodeClusters(topology, { node }).some((id) => topology.clusters.get(id)?.system !== 'heartbeats'),
  );
  if (member !== undefined && other === undefined) return member;
  return labels.host ?? labels.instance ?? labels.node ?? nodes[0] ?? labels.namespace ?? '';
};

/** Describes a limit as a risk. */
export const riskOfLimit = (limit: Limit, topology: Topology, now: Ms): Risk => {
  const { reading, nodes, holder } = limit;
  const { cluster, resource, part = '' } = reading.labels;
  const clusters =
    reading.source.of === 'member' && cluster !== undefined
      ? [cluster]
      : [...new Set(nodes.flatMap((node) => nodeClusters(topology, { node })))];
  const [system = '', other] = new Set(clusters.map((id) => topology.clusters.get(id)?.system));
  const subject = subjectOf(limit, topology);
  return {
    id: idOf(limit),
    kind: 'limit',
    clusters,
    nodes,
    title: titleOf(limit, subject, now),
    why:
      holder === null
        ? mountsOf(reading)
        : {
            code: `holder.${holder.kind}`,
            params: { holder: holder.name, node: holder.node, amount: holder.amount },
          },
    next: limitStep(
      { resource, part, holder: holder ?? undefined },
      holder?.node ?? subject,
      other === undefined ? system : '',
    ),
    limit,
    warnings: warningsOf(limit),
  };
};
