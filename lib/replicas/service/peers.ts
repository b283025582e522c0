import { setMaxListeners } from 'node:events';

import { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { TROUBLE_KINDS } from '#lib/model/trouble.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import type { ReplicaDto } from '../api/schema.ts';
import type { PeerClient } from '../network/peer-client.ts';
import type { Upstream } from '../network/proxy.ts';
import { byRank, LEASE_MS, ROLES } from '../role.ts';
import type { Statement } from '../role.ts';
import type { Member } from '../storage/last-read.ts';
import { processMs } from './permit.ts';

const peerStatus = z.object({
  id: z.string(),
  role: z.enum(ROLES),
  isSole: z.boolean(),
  hasDatabase: z.boolean(),
  isFaulty: z.boolean(),
  isLoaded: z.boolean(),
  reach: z.object({ up: z.number(), down: z.number(), roundMs: z.number() }),
  // A later release may have more kinds.
  troubles: z.array(
    z.object({ kind: z.enum(TROUBLE_KINDS).catch('replica'), subject: z.string(), reason: z.string() }),
  ),
});

interface Peer {
  readonly member: Member;
  /** Its last answer, and when that came. */
  status: z.infer<typeof peerStatus> | null;
  heardAt: Ms;
  error: string;
  /** When nothing was last wrong with it. */
  wellAt: Ms;
}

/** Another replica on the list. */
export interface OtherReplica {
  readonly name: string;
  /** Calls one of its `calls`. @throws Error, at once if it has stopped answering */
  call(name: string, body: unknown, timeoutMs: Ms): Promise<unknown>;
}

const ANSWER_MS: Ms = 1000;
/** Longer than a restart. */
const MISSING_MS: Ms = 60_000;
const TROUBLE_MS: Ms = 8000;

const isHeard = ({ status, heardAt }: Peer): boolean => status !== null && processMs() - heardAt < LEASE_MS;

/** The other replicas: asks them what they do, and finds the one that leads. */
export const createPeers = (self: Pick<Member, 'id' | 'name'>, client: PeerClient) => {
  let peers: readonly Peer[] = [];
  let leader: { readonly peer: Peer; readonly ended: AbortController } | null = null;

  const follow = (): void => {
    const [first] = peers
      .filter(isHeard)
      .flatMap((peer) =>
        peer.status === null || peer.status.role === 'standby' ? [] : { peer, ...peer.status },
      )
      .toSorted((a, b) => Number(a.peer.error !== '') - Number(b.peer.error !== '') || byRank(a, b));
    if (first?.peer === leader?.peer) return;
    leader?.ended.abort();
    leader = first === undefined ? null : { peer: first.peer, ended: new AbortController() };
    if (leader !== null) setMaxListeners(0, leader.ended.signal);
  };
  const ask = async (peer: Peer): Promise<Statement[]> => {
    try {
      const status = peerStatus.parse(await client.call(peer.member, 'status', null, ANSWER_MS));
      if (status.id === self.id)
        throw new Error('this address leads to another replica; set self.replica_url');
      Object.assign(peer, { status, heardAt: processMs(), error: '' });
      return [status];
    } catch (cause) {
      peer.error = messageOf(cause);
      return [];
    } finally {
      follow();
    }
  };
  const stateOf = (peer: Peer): ReplicaDto['state'] => {
    if (!isHeard(peer)) return 'silent';
    const others = peers.filter((other) => other !== peer && isHeard(other)).map(({ member }) => member);
    if ([self, ...others].some(({ name }) => name === peer.member.name)) return 'same-name';
    return peer.status?.hasDatabase === true ? 'ok' : 'no-database';
  };

  return {
    /** @returns the statements of those that answered */
    ask: async (members: readonly Member[]): Promise<Statement[]> => {
      const known = new Map(peers.map((peer) => [JSON.stringify(peer.member), peer]));
      peers = members.map(
        (member) =>
          known.get(JSON.stringify(member)) ?? {
            member,
            status: null,
            heardAt: 0,
            error: '',
            wellAt: processMs(),
          },
      );
      follow();
      return (await Promise.all(peers.map(ask))).flat();
    },
    upstream: (): Upstream | null =>
      leader && { client, to: leader.peer.member, signal: leader.ended.signal },
    /** The status of those that could take over. @param needsDatabase false: this replica lacks it, too */
    successors: (needsDatabase: boolean) =>
      peers
        .filter((peer) => peer.error === '' && (needsDatabase ? stateOf(peer) === 'ok' : isHeard(peer)))
        .flatMap(({ status }) => (status?.isLoaded === true && !status.isFaulty ? status : [])),
    others: (): OtherReplica[] =>
      peers.map((peer) => ({
        name: peer.member.name,
        call: async (...call) => {
          if (peer.error !== '' && !isHeard(peer)) throw new Error(`it doesn’t answer: ${peer.error}`);
          return client.call(peer.member, ...call);
        },
      })),
    list: () => peers.map((peer) => ({ ...peer.member, state: stateOf(peer) })),
    /**
     * Reports what is wrong with them, since a standby has no alerts of its own.
     * @param hasDatabase whether this replica has it; if not, that has its own alert
     * @param isActing if not, it only notes who is well, so that the time counts from there after a takeover
     */
    review: (hasDatabase: boolean, isActing: boolean): void => {
      for (const peer of peers) {
        const [state, { name, url }] = [stateOf(peer), peer.member];
        const reason = {
          ok: peer.status?.isFaulty === true ? 'Its threads hang or keep crashing.' : null,
          silent: `It doesn’t answer at ${url}: ${peer.error}`,
          'no-database': hasDatabase ? 'It can’t reach the database.' : null,
          'same-name': `The one at ${url} has the name of another; give each its own self.name.`,
        }[state];
        if (reason === null) peer.wellAt = processMs();
        if (!isActing) continue;
        if (reason !== null && (state === 'same-name' || processMs() - peer.wellAt >= MISSING_MS))
          reportTrouble({ kind: 'replica', subject: name, reason, lastsMs: TROUBLE_MS });
        for (const trouble of state === 'silent' ? [] : (peer.status?.troubles ?? []))
          reportTrouble({ ...trouble, subject: `${trouble.subject} (${name})`, lastsMs: TROUBLE_MS });
      }
    },
  };
};
