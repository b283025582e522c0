import type {
  ClusterRowDto,
  NodeRowDto,
  StatusDto,
  StreamDelta,
  StreamSnapshot,
} from '#lib/status/schema.ts';
import type { EventDto } from '#lib/events/api/schema.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { NODE_FLAGS, NODE_STATES } from '#lib/model/clusters/node.ts';
import { NO_NAMING } from '#lib/model/titles.ts';
import type { Naming } from '#lib/model/titles.ts';

import { browserNow, syncClock } from './server-clock.ts';

/** The state that every page shows. Each frame creates a new object, so that React detects the change. */
export interface Snapshot {
  /** Null until the first frame. */
  readonly at: string | null;
  /** When the last frame arrived, by the browser's clock. */
  readonly receivedAt: number;
  readonly connected: boolean;
  /** The server accepts no more streams for now; the client will retry. */
  readonly rejected: boolean;
  /** How many times the stream has started. Events from before the latest start may be missing in `events`. */
  readonly beginnings: number;
  readonly status: StatusDto | null;
  /** The current one, also at a past time. */
  readonly naming: Naming;
  readonly clusters: readonly ClusterRowDto[];
  readonly nodes: ReadonlyMap<string, NodeRowDto>;
  /** Newest first. */
  readonly events: readonly EventDto[];
  /** Why the data couldn't be loaded, as reported by the server. */
  readonly failure: string | null;
}

export const emptySnapshot: Snapshot = {
  at: null,
  receivedAt: 0,
  connected: false,
  rejected: false,
  beginnings: 0,
  status: null,
  naming: NO_NAMING,
  clusters: [],
  nodes: new Map(),
  events: [],
  failure: null,
};

const EVENTS_KEPT = 200;

/** Rows keep their positions: a new cluster comes last until the next full snapshot sorts them. */
const mergeClusters = (
  before: readonly ClusterRowDto[],
  changed: readonly ClusterRowDto[],
  removed: ReadonlySet<string>,
): ClusterRowDto[] => {
  const byId = new Map(changed.map((row) => [row.id, row]));
  const kept = before.filter((row) => !removed.has(row.id)).map((row) => byId.get(row.id) ?? row);
  const known = new Set(kept.map((row) => row.id));
  return [...kept, ...changed.filter((row) => !known.has(row.id))];
};

export const applySnapshot = (before: Snapshot, frame: StreamSnapshot, receivedAt: number): Snapshot => ({
  ...before,
  at: frame.at,
  receivedAt,
  connected: true,
  rejected: false,
  beginnings: before.beginnings + 1,
  status: frame.status,
  naming: frame.naming,
  clusters: frame.clusters,
  nodes: new Map(frame.nodes.map((node) => [node.id, node])),
});

export const applyDelta = (before: Snapshot, frame: StreamDelta, receivedAt: number): Snapshot => {
  let { nodes } = before;
  if ((frame.n ?? frame.statuses ?? frame.nodes ?? frame.removed) !== undefined) {
    const next = new Map(nodes);
    for (const row of frame.nodes ?? []) next.set(row.id, row);
    const limits = new Map(frame.silenceLimits);
    for (const [id, state, phi, flags, silentSince] of frame.n ?? []) {
      const row = next.get(id);
      if (row === undefined) continue;
      const word = NODE_STATES[state] ?? 'unknown';
      const { silenceLimits: known, ...rest } = row;
      const silenceLimits = limits.get(id) ?? known;
      next.set(id, {
        ...rest,
        ...(word === 'suspect' && silenceLimits && { silenceLimits }),
        at: frame.at,
        state: word,
        since: word === row.state ? row.since : frame.at,
        phi,
        silentSince: silentSince === undefined ? null : new Date(silentSince).toISOString(),
        flags: NODE_FLAGS.filter((_flag, bit) => (flags & (1 << bit)) !== 0),
      });
    }
    for (const [id, status, ownStatus] of frame.statuses ?? []) {
      const row = next.get(id);
      if (row === undefined) continue;
      const { ownStatus: _before, ...rest } = row;
      next.set(id, { ...rest, status, ...(ownStatus && { ownStatus }) });
    }
    for (const id of frame.removed ?? []) next.delete(id);
    nodes = next;
  }
  return {
    ...before,
    at: frame.at,
    receivedAt,
    connected: true,
    status: frame.status ?? before.status,
    naming: frame.naming ?? before.naming,
    clusters:
      frame.clusters === undefined && frame.removedClusters === undefined
        ? before.clusters
        : mergeClusters(before.clusters, frame.clusters ?? [], new Set(frame.removedClusters)),
    nodes,
  };
};

export const applyEvents = (before: Snapshot, events: readonly EventDto[], receivedAt: number): Snapshot => {
  const known = new Set(before.events.map((event) => event.id));
  const fresh = events.filter((event) => !known.has(event.id)).toReversed();
  return { ...before, receivedAt, events: [...fresh, ...before.events].slice(0, EVENTS_KEPT) };
};

type Frame = { readonly kind: string; readonly data?: string };

const HERE_MS = 60_000;
/** Same as the server's `Retry-After`, which EventSource doesn't expose. */
const REFUSED_RETRY_MS = 10_000;

let snapshot: Snapshot = emptySnapshot;
let close: (() => void) | null = null;
let openedFor: Lang | null = null;
const listeners = new Set<() => void>();

const set = (next: Snapshot): void => {
  if (next.at !== null && next.at !== snapshot.at) syncClock(next.at, next.receivedAt);
  snapshot = next;
  for (const listener of listeners) listener();
};

const take = ({ kind, data = '' }: Frame): void => {
  const now = browserNow();
  if (kind === 'lost') set({ ...snapshot, connected: false });
  else if (kind === 'rejected') set({ ...snapshot, connected: false, rejected: true });
  else if (kind === 'snapshot') set(applySnapshot(snapshot, JSON.parse(data) as StreamSnapshot, now)); // same build on both ends
  else if (kind === 'delta') set(applyDelta(snapshot, JSON.parse(data) as StreamDelta, now)); // likewise
  else if (kind === 'events') set(applyEvents(snapshot, JSON.parse(data) as EventDto[], now)); // likewise
};

/** Joins the stream that all tabs share. Without shared workers, this tab opens its own. */
const join = (lang: Lang): (() => void) => {
  if (typeof SharedWorker === 'function') {
    const worker = new SharedWorker(withBasePath('/live-worker.js'), { name: 'quorate-live' });
    worker.port.onmessage = (event: MessageEvent<Frame>) => take(event.data);
    worker.port.start();
    worker.port.postMessage({ kind: 'join', lang });
    const here = setInterval(() => worker.port.postMessage({ kind: 'here' }), HERE_MS);
    const leave = (): void => worker.port.postMessage({ kind: 'leave' });
    const back = (event: PageTransitionEvent): void => {
      if (event.persisted) worker.port.postMessage({ kind: 'join' });
    };
    addEventListener('pagehide', leave);
    addEventListener('pageshow', back);
    return () => {
      clearInterval(here);
      removeEventListener('pagehide', leave);
      removeEventListener('pageshow', back);
      leave();
      worker.port.close();
    };
  }
  return openStream(lang);
};

/** Opens a stream for this tab only. Browsers reconnect after a broken connection, but not after a rejection. */
const openStream = (lang: Lang): (() => void) => {
  const source = new EventSource(withBasePath(`/api/stream?scope=overview,brief&lang=${lang}`));
  let leave = (): void => source.close();
  source.onerror = () => {
    const rejected = source.readyState === EventSource.CLOSED;
    take({ kind: rejected ? 'rejected' : 'lost' });
    if (!rejected) return;
    const retry = setTimeout(() => {
      leave = openStream(lang);
    }, REFUSED_RETRY_MS);
    leave = () => clearTimeout(retry);
  };
  for (const kind of ['snapshot', 'delta', 'events'])
    source.addEventListener(kind, (event: MessageEvent<string>) => take({ kind, data: event.data }));
  return () => leave();
};

const subscribe = (lang: Lang) => (listener: () => void) => {
  listeners.add(listener);
  if (close === null || openedFor !== lang) {
    close?.();
    openedFor = lang;
    close = join(lang);
  }
  return () => {
    listeners.delete(listener);
    if (listeners.size > 0) return;
    close?.();
    close = null;
  };
};

/** Opens the stream in a language while at least one listener needs it. */
export const subscriptions = { en: subscribe('en'), zh: subscribe('zh') };

/** The state after the last frame. */
export const latest = (): Snapshot => snapshot;
