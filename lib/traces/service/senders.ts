import type { MessagePort } from 'node:worker_threads';

import type { NodeNamesPeer } from '#lib/detection/service/node-names.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { createNodeLookup, identityOfLabels, identityText } from '#lib/model/clusters/node-identity.ts';
import type { NodeNames, SenderIdentity } from '#lib/model/clusters/node-identity.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Symptom } from '#lib/model/clusters/symptom.ts';
import type { Clock } from '#lib/model/time.ts';
import { createPeerLink } from '#lib/runtime/peer-link.ts';
import type { PeerLink } from '#lib/runtime/peer-link.ts';

import { addressText, identityOfSpan } from '../span-identity.ts';
import type { Span, SpanSource } from '../span.ts';
import type { Aliases } from './aliases.ts';

/** What sends spans or log lines, and the node that it belongs to. */
export interface Sender {
  readonly name: string;
  readonly service: string;
  readonly node: NodeId | null;
  readonly spans: number;
  readonly lines: number;
}

export interface SendersStatus {
  /** The most active ones since the start; those without a node first. */
  readonly senders: readonly Sender[];
  readonly spans: { readonly total: number; readonly ofNodes: number };
  readonly lines: { readonly total: number; readonly ofNodes: number };
  /** Names that users have assigned to nodes. */
  readonly aliases: readonly { readonly name: string; readonly node: NodeId }[];
}

/** Which nodes spans and log lines belong to. */
export interface SendersService {
  status(): SendersStatus;
  /** `host:port` of a node; null: unknown. */
  address(node: NodeId): string | null;
  /** Assigns a sender's name to a node, also for what was received before. @param node null: no longer */
  assign(name: string, node: NodeId | null): Promise<void>;
}

const MAX_SENDERS = 5000;
const MAX_LISTED = 100;
const REFRESH_MS = 10_000;
/** While no node is known yet. */
const FIRST_MS = 500;
/** Symptoms wait this long for others, because there may be one in every line. */
const REPORT_MS = 1000;

interface Seen {
  readonly identity: SenderIdentity;
  readonly service: string;
  spans: number;
  lines: number;
}

/** Tells thread `watch` what is new about the nodes: the last symptom by node and kind. */
const createSymptomReports = (watch: PeerLink<NodeNamesPeer>) => {
  const waiting = new Map<string, Symptom>();
  const send = async (): Promise<void> => {
    const symptoms = [...waiting.values()];
    waiting.clear();
    await watch.remote().symptoms(symptoms);
  };
  return (found: readonly Symptom[]): void => {
    // If it fails, nothing is lost but an addition to what `watch` knows by itself.
    if (found.length > 0 && waiting.size === 0)
      setTimeout(() => void send().catch(() => undefined), REPORT_MS).unref();
    for (const symptom of found) {
      const { node, kind, value } = symptom;
      waiting.set(JSON.stringify([node, kind === 'log' ? value : kind]), symptom);
    }
  };
};

/** Assigns spans and log lines to nodes when they are read, so that a new alias also counts for old ones. */
export const createSenders = (stored: Aliases, clock: Clock) => {
  const watch = createPeerLink<NodeNamesPeer>('watch');
  /** The one that sent last is the last one. */
  const seen = new Map<string, Seen>();
  const forgotten = { spans: { total: 0, ofNodes: 0 }, lines: { total: 0, ofNodes: 0 } };
  let aliases = new Map(stored.list());
  let nodes: readonly NodeNames[] = [];
  let away: ReadonlySet<NodeId> = new Set();
  let lookup = createNodeLookup(nodes, aliases);
  /** Only without an address, which differs between spans of one source. */
  let bySource = new WeakMap<SpanSource, { readonly node: NodeId | null }>();
  let refreshedAt = Number.NEGATIVE_INFINITY;
  let refreshing = Promise.resolve();

  const prepare = (): void => {
    lookup = createNodeLookup(nodes, aliases);
    bySource = new WeakMap();
  };
  /** Asks for the nodes again if the list is old. Nothing is asked while nothing is used. */
  const refresh = (): void => {
    if (clock.mono() - refreshedAt < (nodes.length === 0 ? FIRST_MS : REFRESH_MS)) return;
    refreshedAt = clock.mono();
    refreshing = (async () => {
      nodes = await watch.remote().nodeNames();
      away = new Set(await watch.remote().awayNodes());
      prepare();
    })().catch(() => undefined); // the next use asks again
  };
  /** Makes room for new senders, such as the containers of the next release. Only the sums keep the old ones. */
  const forgetOldest = (): void => {
    const [oldest] = seen;
    if (oldest === undefined || seen.size < MAX_SENDERS) return;
    const [key, sender] = oldest;
    seen.delete(key);
    for (const what of ['spans', 'lines'] as const) {
      forgotten[what].total += sender[what];
      if (lookup(sender.identity) !== null) forgotten[what].ofNodes += sender[what];
    }
  };
  const count = (identity: SenderIdentity, service: string): Seen => {
    // The labels of log lines say less than the attributes of spans, but the same name.
    const key = JSON.stringify([service, identityText(identity)]);
    const sender = seen.get(key) ?? { identity, service, spans: 0, lines: 0 };
    if (!seen.delete(key)) forgetOldest();
    seen.set(key, sender); // as the newest
    return sender;
  };

  const service: SendersService = {
    status: () => {
      refresh();
      const senders = [...seen.values()].map(({ identity, ...each }) => ({
        ...each,
        name: identityText(identity) ?? '',
        node: lookup(identity),
      }));
      const sum = (what: 'spans' | 'lines') => ({
        total: senders.reduce((all, each) => all + each[what], forgotten[what].total),
        ofNodes: senders.reduce(
          (all, each) => all + (each.node === null ? 0 : each[what]),
          forgotten[what].ofNodes,
        ),
      });
      return {
        senders: senders
          .toSorted(
            (a, b) =>
              Number(a.node !== null) - Number(b.node !== null) || b.spans + b.lines - a.spans - a.lines,
          )
          .slice(0, MAX_LISTED),
        spans: sum('spans'),
        lines: sum('lines'),
        aliases: [...aliases].map(([name, node]) => ({ name, node })),
      };
    },
    address: (node) => {
      refresh();
      return nodes.find(({ id }) => id === node)?.address ?? null;
    },
    assign: async (name, node) => {
      if (node !== null && !nodes.some(({ id }) => id === node))
        throw refusal('not-found', `no node has the id "${node}"`);
      await stored.assign(name, node);
      if (node === null) aliases.delete(name);
      else aliases.set(name, node);
      prepare();
    },
  };
  const nodeOf = (span: Pick<Span, 'source' | 'zipkin'>): NodeId | null => {
    refresh();
    if ((span.zipkin?.local ?? null) !== null) return lookup(identityOfSpan(span));
    let known = bySource.get(span.source);
    if (known === undefined) {
      known = { node: lookup(identityOfSpan(span)) };
      bySource.set(span.source, known);
    }
    return known.node;
  };
  return {
    setAliases: (all: ReturnType<Aliases['list']>): void => {
      aliases = new Map(all);
      prepare();
    },
    service,
    /** Whether a span ran on a node that is suspect or down. */
    isOnAwayNode: (span: Pick<Span, 'source' | 'zipkin'>): boolean => {
      const node = nodeOf(span);
      return node !== null && away.has(node);
    },
    attach: (port: MessagePort): void => {
      watch.connect(port);
      refreshedAt = Number.NEGATIVE_INFINITY;
      refresh();
    },
    /** Resolves when the last request for the nodes has ended. */
    refreshed: (): Promise<void> => refreshing,
    /** The node that a span ran on. */
    nodeOf,
    /** The node behind an address that a client called. */
    nodeAt: (host: string, port: number | null): NodeId | null =>
      lookup({ process: [], machine: [], address: [addressText(host, port)] }),
    /** The node that listens on exactly this address; null: another process, or unknown. */
    nodeServing: (host: string, port: number | null): NodeId | null =>
      port === null ? null : lookup({ process: [addressText(host, port)], machine: [], address: [] }),
    isAway: (node: NodeId): boolean => away.has(node),
    /** Tells thread `watch` what logs and traces say about nodes. */
    report: createSymptomReports(watch),
    /** Counts spans that were received. */
    sentSpans: (spans: readonly Span[]): void => {
      refresh();
      for (const [source, sent] of Map.groupBy(spans, (span) => span.source))
        count(identityOfSpan({ source, zipkin: sent[0]?.zipkin ?? null }), source.service).spans +=
          sent.length;
    },
    /** Counts log lines that were received. @returns the node that wrote them, by the labels of their stream */
    sentLines: (labels: Labels, lines: number): NodeId | null => {
      refresh();
      const identity = identityOfLabels(labels);
      count(identity, labelOf(labels, 'service_name') || labelOf(labels, 'job')).lines += lines;
      return lookup(identity);
    },
  };
};
export type Senders = ReturnType<typeof createSenders>;
