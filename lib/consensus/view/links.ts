import type { BrokenLink } from '#lib/events/projection.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { isPeers } from '#lib/model/clusters/reading.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

const STATEMENTS = 2;
/**
 * How long a report counts at least if no newer one follows. By then, a member that went silent is down itself. Until then,
 * its silence must not make the link look healthy.
 */
const HELD_MS = 8000;

/** How long members may need to notice that a peer is back. */
const NOTICED_MS: Ms = 2000;
/** By then, a member that has fallen silent is suspect. */
const SUSPECTED_MS: Ms = 5000;

interface Report {
  readonly node: NodeId;
  at: Ms;
  /** It and the report before have the same peers, and none of them is down. */
  readonly isCalm: boolean;
  readonly heldMs: Ms;
  /** Peer → number of statements in a row that report it as down. */
  readonly down: ReadonlyMap<string, number>;
  /** When it first reported each of those as down. */
  readonly downSince: ReadonlyMap<string, Ms>;
  /** Whether this statement and the one before lack a peer. One that has started again may have another name. */
  readonly lacks: (peer: NodeId) => boolean;
}

/** Directed links: messages from `from` don't reach `to`. */
interface Links {
  readonly broken: readonly BrokenLink[];
  /** From members that we have only just heard again, which `to` may not have noticed, or that have just fallen silent. */
  readonly unconfirmed: readonly BrokenLink[];
  /** The members that have just fallen silent. */
  readonly missed: readonly NodeId[];
}

const downIn = ({ down }: Report): NodeId[] =>
  [...down].flatMap(([peer, count]) => (count >= STATEMENTS ? peer : []));

/**
 * Counts how many statements in a row report a peer as down. A single one doesn't make a broken link.
 * @param listsConnected whether members list only the peers that they are connected to
 * @param staleMs when each endpoint is due again: its report holds until then
 */
export const createLinkMemory = (listsConnected = false, staleMs: Readonly<Record<string, Ms>> = {}) => {
  /** By member and endpoint: one may report which peers are down, another only round trips. */
  const reports = new Map<string, Report>();
  const listed = new Map<string, readonly string[]>();
  const silent = new Set<NodeId>();
  /** When members that were silent were found to be up again. */
  const backAt = new Map<NodeId, Ms>();
  return {
    /** @param resolve maps a member's name for another member to its node */
    read: (
      { node, endpoint, fields: { peers }, observedAt: at }: Reading,
      resolve: (id: string) => NodeId,
    ): void => {
      if (peers === undefined) return;
      const key = `${node} ${endpoint}`;
      const last = reports.get(key);
      const listedBefore = listed.get(key);
      // Null: the member lists none any more, for example because it no longer leads.
      const seen = isPeers(peers) ? peers : [];
      const isCalm =
        seen.length === listedBefore?.length &&
        seen.every(({ id, up }, i) => up !== false && id === listedBefore[i]);
      if (isCalm && last?.isCalm === true && seen.every(({ id }) => last.down.has(resolve(id)))) {
        last.at = at;
        return;
      }
      const down = new Map<NodeId, number>();
      const downSince = new Map<NodeId, Ms>();
      for (const { id, up } of seen) {
        const peer = resolve(id);
        down.set(peer, up === false ? (last?.down.get(peer) ?? 0) + 1 : 0);
        if (up === false) downSince.set(peer, last?.downSince.get(peer) ?? at);
      }
      const ids = seen.map(({ id }) => id);
      listed.set(key, ids);
      const lacks = (peer: NodeId): boolean =>
        listedBefore !== undefined && [...ids, ...listedBefore].every((id) => resolve(id) !== peer);
      reports.set(key, {
        node,
        at,
        isCalm,
        heldMs: Math.max(HELD_MS, staleMs[endpoint] ?? 0),
        down,
        downSince,
        lacks,
      });
    },
    /**
     * @param counts whether a member belongs to the group and isn't down
     * @param isSilent whether we don't hear a member. Once we do, earlier reports may have been about its silence.
     * @param reportedAt when a member last reported its status; null: never
     */
    at: (
      now: Ms,
      counts: (node: NodeId) => boolean,
      isSilent: (node: NodeId) => boolean = () => false,
      reportedAt: (node: NodeId) => Ms | null = () => null,
    ): Links => {
      for (const node of new Set([...reports.values()].flatMap(({ down }) => [...down.keys()])))
        if (isSilent(node)) silent.add(node);
        else if (silent.delete(node)) backAt.set(node, now);
      const recent = [...reports.values()].filter(
        ({ node, at, heldMs }) => now - at <= heldMs && counts(node),
      );
      const linksFrom = (peersOf: (report: Report) => readonly NodeId[]): BrokenLink[] =>
        recent
          .flatMap((report) =>
            peersOf(report)
              .filter((peer) => peer !== report.node && counts(peer))
              .map((peer): BrokenLink => ({ from: peer, to: report.node, by: 'member' })),
          )
          .sort((a, b) => (`${a.from} ${a.to}` < `${b.from} ${b.to}` ? -1 : 1));
      // Peers miss a frozen member sooner than we suspect it. Only one that still responds shows a fault of the link.
      const mayBeFrozen = ({ at, downSince }: Report, peer: NodeId): boolean => {
        const since = downSince.get(peer) ?? at;
        return !silent.has(peer) && (reportedAt(peer) ?? since) < since && now - since < SUSPECTED_MS;
      };
      const isConfirmed = (report: Report, peer: NodeId): boolean =>
        !mayBeFrozen(report, peer) && report.at >= (backAt.get(peer) ?? -Infinity) + NOTICED_MS;
      const missed = recent.flatMap((report) => downIn(report).filter((peer) => mayBeFrozen(report, peer)));
      const unlisted = ({ node, lacks }: Report): NodeId[] =>
        listsConnected
          ? recent.flatMap((other) => (other.node !== node && lacks(other.node) ? other.node : []))
          : [];
      return {
        broken: linksFrom((report) => [
          ...downIn(report).filter((peer) => isConfirmed(report, peer)),
          ...unlisted(report),
        ]),
        unconfirmed: linksFrom((report) => downIn(report).filter((peer) => !isConfirmed(report, peer))),
        missed: [...new Set(missed.filter(counts))].sort(),
      };
    },
  };
};
