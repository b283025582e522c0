import type { NodeState, ProbeOutcome } from '#lib/model/clusters/node.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

import { observersOf } from './monitor-config.ts';
import type { MonitorConfig } from './monitor-config.ts';
import type { Decision } from './suspicion/verdict.ts';
import type { NodePlan } from './plan.ts';

/** A node as an observer sees it. */
export interface Sighting {
  readonly decision: Decision;
  readonly phi: number | null;
  /** The age of its last heartbeat when the report was made; null: there was none. */
  readonly silentMs: Ms | null;
  /** Oldest first; only while its cluster is diagnosed. */
  readonly probes?:
    | readonly (Pick<ProbeAnswer, 'rttMs' | 'error' | 'accepted'> & { readonly outcome: ProbeOutcome })[]
    | undefined;
}

/** One report of an observer. */
export interface Testimony {
  readonly observer: string;
  /** The earliest time at which it can have been made, on our monotonic clock. */
  readonly madeAt: Ms;
  readonly isDelayed: boolean;
  /** By `placeOf`. */
  readonly nodes: ReadonlyMap<string, Sighting>;
}

/** What pages show of a sighting. */
export interface Hearing extends Pick<Sighting, 'phi' | 'silentMs'> {
  readonly monitor: string;
  /** Null: it doesn't say. */
  readonly hears: boolean | null;
}

/** Identifies a node across monitors. Its name doesn't: that depends on what else each of them monitors. */
export const placeOf = ({ pool, address }: Pick<NodePlan, 'pool' | 'address'>): string =>
  `${pool} ${address}`;

/** An older report says nothing. */
export const FRESH_MS: Ms = 3000;
/** An observer is silent if its reports haven't come steadily for this long. */
const SILENT_MS: Ms = 10_000;
/** After a gap, it takes this long until all members have been read again. */
const SETTLING_MS: Ms = 2000;
const LATE_MS: Ms = 1000;
/** In periods: a node that died has missed one of our probes by then. */
const MISSED = 1.2;
const SAVED = 'silent observers';

export const isAlive = (state: NodeState): boolean => state === 'up' || state === 'recovering';

interface Contact {
  readonly testimony: Testimony;
  readonly arrivedAt: Ms;
  /** Since when reports have come without a gap. */
  readonly since: Ms;
  readonly steadyAt: Ms;
}

/** What observers have reported. All times are monotonic. */
export const createWitnesses = () => {
  const contacts = new Map<string, Contact>();
  let assigned: ReadonlyMap<string, readonly string[]> = new Map();
  let expectedSince: ReadonlyMap<string, Ms> = new Map();
  let links = '';
  let silent: readonly string[] = [];

  const fresh = (at: Ms): Testimony[] =>
    [...contacts.values()].flatMap(({ testimony }) => (at - testimony.madeAt < FRESH_MS ? testimony : []));
  const expectedMs = (observer: string, at: Ms): Ms => at - (expectedSince.get(observer) ?? -Infinity);
  /** While it is `late`, the targets that only it probes keep their last status. */
  const linkOf = (observer: string, at: Ms): 'current' | 'late' | 'silent' => {
    const agoMs = at - (contacts.get(observer)?.steadyAt ?? -Infinity);
    if (agoMs < LATE_MS) return 'current';
    return Math.min(agoMs, expectedMs(observer, at)) < SILENT_MS ? 'late' : 'silent';
  };

  return {
    fresh,
    linkOf,
    /** For how long its reports have come without a gap; 0: they don't, or don't count yet. */
    steadyMs: (observer: string, at: Ms): Ms => {
      const { steadyAt = -Infinity, since = 0 } = contacts.get(observer) ?? {};
      return at - steadyAt < FRESH_MS ? Math.max(0, steadyAt - since) : 0;
    },
    /** Whether the link to any observer has changed since the last call. */
    hasChanged: (at: Ms): boolean => {
      const before = links;
      links = [...expectedSince.keys()].map((name) => linkOf(name, at)).join();
      silent = [...expectedSince.keys()].filter((name) => linkOf(name, at) === 'silent');
      return links !== before;
    },
    /** An observer that was silent stays so across our restart, and with it its alert. */
    save: (): Record<string, string> => (expectedSince.size === 0 ? {} : { [SAVED]: silent.join('\n') }),
    restore: (saved: Readonly<Record<string, string>>): void => {
      expectedSince = new Map(saved[SAVED]?.split('\n').map((name) => [name, -Infinity]));
    },
    assign: ({ clusters, heartbeats }: MonitorConfig, at: Ms): void => {
      assigned = new Map([...clusters, ...heartbeats].map((each) => [each.name, observersOf(each)]));
      expectedSince = new Map(
        [...assigned.values()].flat().map((name) => [name, expectedSince.get(name) ?? at]),
      );
    },
    /** We couldn't take reports until now, so their absence isn't the observers' silence. */
    excuse: (at: Ms): void => {
      expectedSince = new Map(expectedSince.keys().map((name) => [name, at]));
    },
    /** We were stalled. That excuses an observer once, so that repeated stalls can't hide its silence. */
    stalled: (at: Ms): void => {
      expectedSince = new Map(
        expectedSince
          .entries()
          .map(([name, since]) => [name, (contacts.get(name)?.steadyAt ?? -Infinity) > since ? at : since]),
      );
    },
    take: (testimony: Testimony, at: Ms): void => {
      const before = contacts.get(testimony.observer);
      const since = before !== undefined && at - before.arrivedAt < FRESH_MS ? before.since : at;
      const steadyAt = at - since >= SETTLING_MS ? at : (before?.steadyAt ?? -Infinity);
      contacts.set(testimony.observer, { testimony, arrivedAt: at, since, steadyAt });
    },
    /**
     * Whether an observer hears a node that we last heard at `ownAt`. It is `pending` while the observer's last heartbeat
     * may also be from before the node's death.
     */
    verdictOn: (node: NodePlan, ownAt: Ms | null, at: Ms): 'heard' | 'pending' | null => {
      if (contacts.size + expectedSince.size === 0) return null;
      let isPending = assigned.get(node.pool)?.some((name) => expectedMs(name, at) < FRESH_MS) === true;
      for (const { madeAt, nodes } of fresh(at)) {
        const seen = nodes.get(placeOf(node));
        if (seen?.silentMs == null || !isAlive(seen.decision.state)) continue;
        if (seen.silentMs > 2 * node.etaMs) continue;
        if (madeAt - seen.silentMs > (ownAt ?? -Infinity) + MISSED * node.etaMs) return 'heard';
        isPending = true;
      }
      return isPending ? 'pending' : null;
    },
    /** When an observer last heard a node, and whether that one calls it down; null: none has heard it. */
    latest: (node: NodePlan, at: Ms): { readonly heardAt: Ms; readonly isDown: boolean } | null =>
      fresh(at)
        .flatMap(({ madeAt, nodes }) => {
          const seen = nodes.get(placeOf(node));
          return seen?.silentMs == null
            ? []
            : { heardAt: madeAt - seen.silentMs, isDown: seen.decision.state === 'down' };
        })
        .toSorted((a, b) => b.heardAt - a.heardAt)[0] ?? null,
    /** The status of a node that only `observer` probes; null: it stays as it is. */
    relayed: (observer: string, node: NodePlan, at: Ms): Sighting | null => {
      const link = linkOf(observer, at);
      if (link === 'late') return null;
      const seen = contacts.get(observer)?.testimony.nodes.get(placeOf(node));
      if (link === 'current' && seen !== undefined) return seen;
      const error = `the observer ${observer} ${link === 'silent' ? 'is silent' : 'doesn’t report it'}`;
      const certainty = { kind: 'certain', confidence: 1 } as const;
      const failure = { kind: 'unreached', error } as const;
      return { decision: { state: 'unknown', flags: [], certainty, failure }, phi: null, silentMs: null };
    },
    /** The observers that report on a node, or should. */
    hearings: (node: NodePlan, at: Ms): Hearing[] => {
      const all = new Map<string, Hearing>();
      for (const monitor of assigned.get(node.pool) ?? [])
        all.set(monitor, { monitor, phi: null, silentMs: null, hears: null });
      for (const { observer: monitor, nodes } of fresh(at)) {
        const seen = nodes.get(placeOf(node));
        if (seen !== undefined)
          all.set(monitor, {
            monitor,
            phi: seen.phi,
            silentMs: seen.silentMs,
            hears: isAlive(seen.decision.state),
          });
      }
      return [...all.values()];
    },
  };
};

export type Witnesses = ReturnType<typeof createWitnesses>;
