import 'server-only';

import type { LiveCluster, LiveNode } from '#lib/detection/live.ts';
import { iso } from '#lib/http/dto.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { NODE_FLAGS, NODE_STATES } from '#lib/model/clusters/node.ts';
import type { WithStatus } from '#lib/model/status.ts';
import type { Ms } from '#lib/model/time.ts';
import { titleIn } from '#lib/model/titles.ts';
import type { Naming, Titles } from '#lib/model/titles.ts';

import { briefRowDto, clusterDto, clusterRowDto, NO_STRIPS, nodeDto, nodeRowDto } from './dto.ts';
import type { ClustersState } from './dto.ts';
import { statusDto } from './monitor-dto.ts';
import { sortClusters } from './read.ts';
import type { ClusterRowDto, NodeRowDto, StatusDto, StreamDelta, StreamSnapshot } from './schema.ts';
import type { StatusServices } from './services.ts';
import { snapshot } from './snapshot.ts';
import type { Snapshot } from './snapshot.ts';
import { liveStrips } from './strips.ts';
import { remembered, statusOfNode } from './subjects.ts';
import type { Subjects } from './subjects.ts';

const STRIPS_MS: Ms = 10_000;
const STATUS_MS: Ms = 1000;
/** How often to send an empty delta when nothing changes, so that pages know that their data is current. */
const QUIET_MS: Ms = 2000;
const SUSPICION_MS: Ms = 1000;

/** The scope of a stream, parsed from `scope=overview,brief,cluster:<id>,node:<id>,nodes:<ids joined by +>`. */
interface Scope {
  readonly overview: boolean;
  /** See `briefRowDto`. */
  readonly isBrief: boolean;
  readonly cluster: string | null;
  readonly node: string | null;
  /** Only these nodes. Null: all nodes for an overview or a cluster, otherwise only `node`. */
  readonly nodes: ReadonlySet<string> | null;
}

export const parseScope = (text: string): Scope => {
  let scope: Scope = { overview: false, isBrief: false, cluster: null, node: null, nodes: null };
  for (const part of text.split(',')) {
    const [kind = '', id = ''] = [part.slice(0, part.indexOf(':') >>> 0), part.slice(part.indexOf(':') + 1)];
    if (part === 'overview') scope = { ...scope, overview: true };
    else if (part === 'brief') scope = { ...scope, isBrief: true };
    else if (kind === 'cluster') scope = { ...scope, cluster: id };
    else if (kind === 'node') scope = { ...scope, node: id };
    else if (kind === 'nodes') scope = { ...scope, nodes: new Set(id.split('+')) };
  }
  return scope;
};

const flagBits = (node: LiveNode): number =>
  NODE_FLAGS.reduce((bits, flag, i) => (node.status.flags.includes(flag) ? bits | (1 << i) : bits), 0);

/** φ bands: below 1, 1–2, 2–3, 3–limit, at or above the limit. A change of band is sent immediately. */
const band = (node: LiveNode): number =>
  node.phi === null ? -1 : node.phi >= (node.downLimit ?? Infinity) ? 4 : Math.min(3, Math.floor(node.phi));

interface SentNode {
  /** The node as last compared. A node that changes becomes a new object. */
  readonly node: LiveNode;
  /** State, flags, band and limit of silence. */
  readonly key: string;
  /** Name, labels and memberships. If they change, the full row is sent. Empty: it is due anyway. */
  readonly shape: string;
  readonly phi: string;
  /** When it was last sent. */
  readonly at: Ms;
}

const sentNode = (node: LiveNode, at: Ms): SentNode => ({
  node,
  key: `${node.status.state}|${flagBits(node)}|${band(node)}|${node.silenceLimits?.downMs}`,
  shape: JSON.stringify([
    node.status.name,
    node.status.labels,
    node.status.place,
    node.status.failure,
    node.status.conditions,
    node.clusters.map(({ id, membership, role }) => [id, membership, role]),
  ]),
  phi: (node.phi ?? 0).toFixed(1),
  at,
});

const compactNode = (node: LiveNode, { phi }: SentNode): NonNullable<StreamDelta['n']>[number] => [
  node.status.id,
  NODE_STATES.indexOf(node.status.state),
  node.phi === null ? null : Number(phi),
  flagBits(node),
  ...(node.silentSince === null ? ([] as const) : ([node.silentSince] as const)),
];

/** A value as text, without the timestamps that change all the time. */
const lasting = (value: object): string => JSON.stringify({ ...value, at: '', readingAgeMs: 0 });

/** Whether all that the row of a cluster is made of has stayed the same. */
const isRowKept = (cluster: LiveCluster, now: ClustersState, before: ClustersState | null): boolean =>
  before?.clusters.get(cluster.status.id) === cluster &&
  before.places === now.places &&
  before.failingJobs === now.failingJobs &&
  before.strips === now.strips &&
  (before.nodes === now.nodes ||
    cluster.status.members.every(({ node }) => before.nodes.get(node) === now.nodes.get(node)));

/** The delta and the snapshot of one call share their rows. */
interface Rows {
  readonly node: (node: LiveNode) => NodeRowDto;
  readonly cluster: (cluster: LiveCluster) => ClusterRowDto;
}

interface Frames {
  /** What changed since the previous call; null: nothing, and the previous delta is recent. */
  readonly delta: StreamDelta | null;
  /** The full state for new subscribers. The next delta continues from it as it does from this delta. */
  readonly snapshot: StreamSnapshot | null;
}

/** Returns a function that computes what changed within a scope since its previous call. */
export const createFrames = (
  engine: StatusServices,
  scope: Scope,
  lang: Lang,
): ((withSnapshot: boolean) => Promise<Frames>) => {
  const sentNodes = new Map<string, SentNode>();
  const sentStatuses = new Map<string, WithStatus>();
  const sentClusters = new Map<string, string>();
  let sentAt = -Infinity;
  let status: StatusDto | null = null;
  let statusAt = -Infinity;
  let sentStatus = '';
  let sentDetail = '';
  let strips = NO_STRIPS;
  let stripsAt = -Infinity;
  let sent: ClustersState | null = null;
  let sentNaming: Naming | null = null;

  const inScope = (id: string): boolean =>
    scope.nodes !== null
      ? scope.nodes.has(id)
      : scope.overview || scope.cluster !== null || scope.node === id;

  const detailOf = async (now: Snapshot, state: Subjects): Promise<StreamSnapshot['node']> => {
    const node = scope.node === null ? undefined : state.nodes.get(scope.node);
    const detail = node === undefined ? null : await now.node(node.status.id);
    return node === undefined || detail === null
      ? null
      : nodeDto(node, detail, state, engine.monitorName, lang);
  };
  const wholeCluster = (shown: ClustersState): StreamSnapshot['cluster'] => {
    const cluster = scope.cluster === null ? undefined : shown.clusters.get(scope.cluster);
    return cluster === undefined ? null : clusterDto(cluster, shown, lang);
  };

  const changedNodes = (subjects: Subjects, rows: Rows, precise: boolean): StreamDelta => {
    const { at, nodes } = subjects;
    const statuses: NonNullable<StreamDelta['statuses']> = [];
    const compact: NonNullable<StreamDelta['n']> = [];
    const whole: NonNullable<StreamDelta['nodes']> = [];
    const silenceLimits: NonNullable<StreamDelta['silenceLimits']> = [];
    for (const [id, node] of nodes) {
      if (!inScope(id)) continue;
      const before = sentNodes.get(id);
      // Its cluster and its alerts change its status while the node itself stays the same.
      const [known, { status, ownStatus }] = [sentStatuses.get(id), statusOfNode(subjects, node)];
      if (known?.status !== status || known.ownStatus !== ownStatus) {
        sentStatuses.set(id, { status, ownStatus });
        if (known !== undefined)
          statuses.push(ownStatus === undefined ? [id, status] : [id, status, ownStatus]);
      }
      if (before?.node === node && before.shape !== '') continue;
      const next = sentNode(node, at);
      if (before?.shape !== next.shape) whole.push(rows.node(node));
      else if (
        before.key !== next.key ||
        (before.phi !== next.phi && (precise || at - before.at >= SUSPICION_MS))
      ) {
        compact.push(compactNode(node, next));
        if (node.silenceLimits && node.silenceLimits.downMs !== before.node.silenceLimits?.downMs)
          silenceLimits.push([id, node.silenceLimits]);
      } else {
        // If φ changed less than a second after it was last sent, the next call compares the node again.
        if (before.phi === next.phi) sentNodes.set(id, { ...before, node });
        continue;
      }
      sentNodes.set(id, next);
    }
    const removed = [...sentNodes.keys()].filter((id) => !nodes.has(id));
    for (const id of removed) for (const sentOf of [sentNodes, sentStatuses]) sentOf.delete(id);
    return {
      at: iso(at),
      ...(compact.length > 0 ? { n: compact } : {}),
      ...(statuses.length > 0 ? { statuses } : {}),
      ...(silenceLimits.length > 0 ? { silenceLimits } : {}),
      ...(whole.length > 0 ? { nodes: whole } : {}),
      ...(removed.length > 0 ? { removed } : {}),
    };
  };

  const changedClusters = (shown: ClustersState, { cluster: rowOf }: Rows): Partial<StreamDelta> => {
    const rows = (scope.overview ? [...shown.clusters.values()] : []).flatMap((cluster) => {
      if (isRowKept(cluster, shown, sent)) return [];
      const row = rowOf(cluster);
      const text = lasting(row);
      if (sentClusters.get(row.id) === text) return [];
      sentClusters.set(row.id, text);
      return [row];
    });
    const removedClusters = [...sentClusters.keys()].filter((id) => !shown.clusters.has(id));
    for (const id of removedClusters) sentClusters.delete(id);
    const isChanged =
      scope.cluster !== null &&
      (shown.clusters.get(scope.cluster) !== sent?.clusters.get(scope.cluster) ||
        shown.places !== sent?.places ||
        shown.failingJobs !== sent.failingJobs);
    const whole = isChanged ? wholeCluster(shown) : null;
    sent = shown;
    return {
      ...(rows.length > 0 ? { clusters: rows } : {}),
      ...(removedClusters.length > 0 ? { removedClusters } : {}),
      ...(whole === null ? {} : { cluster: whole }),
    };
  };

  /** Has the next delta compare all rows of clusters, and send those of the nodes whose title has changed. */
  const forgetTitled = (now: Titles, before: Titles): void => {
    sent = null;
    for (const [id, node] of sentNodes)
      if (titleIn(now, 'node', id) !== titleIn(before, 'node', id)) sentNodes.set(id, { ...node, shape: '' });
  };

  return async (withSnapshot) => {
    if (scope.cluster !== null) await engine.detection.renewNumbers(scope.cluster);
    const now = snapshot(engine, null);
    const state = await now.subjects();
    const { at } = state;
    if (!scope.isBrief && at - stripsAt >= STRIPS_MS) {
      stripsAt = at;
      strips = await liveStrips(engine, state);
    }
    if (status === null || at - statusAt >= STATUS_MS) {
      statusAt = at;
      status = statusDto(await now.health(), engine, lang);
    }
    const detail = await detailOf(now, state);

    const shown = { ...state, strips };
    const naming = engine.naming();
    const isRenamed = naming !== sentNaming;
    if (isRenamed) forgetTitled(naming.titles, (sentNaming ?? naming).titles);
    const rows: Rows = {
      node: remembered((node) => nodeRowDto(node, shown)),
      cluster: remembered((cluster) => (scope.isBrief ? briefRowDto : clusterRowDto)(cluster, shown, lang)),
    };
    const delta = { ...changedNodes(shown, rows, withSnapshot), ...changedClusters(shown, rows) };
    if (isRenamed) delta.naming = sentNaming = naming;
    const [detailText, statusText] = [detail === null ? sentDetail : lasting(detail), lasting(status)];
    if (detail !== null && detailText !== sentDetail) delta.node = detail;
    if (statusText !== sentStatus) delta.status = status;
    [sentDetail, sentStatus] = [detailText, statusText];
    const isDue = Object.keys(delta).length > 1 || at - sentAt >= QUIET_MS;
    if (isDue) sentAt = at;
    return {
      delta: isDue ? delta : null,
      snapshot: withSnapshot
        ? {
            at: iso(at),
            status,
            naming,
            clusters: (scope.overview ? sortClusters(shown) : []).map(rows.cluster),
            cluster: wholeCluster(shown),
            node: detail,
            nodes: [...state.nodes.values()].filter((node) => inScope(node.status.id)).map(rows.node),
          }
        : null,
    };
  };
};
