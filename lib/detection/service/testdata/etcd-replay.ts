import { readFileSync } from 'node:fs';
import path from 'node:path';

import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';

import { pollAt, quiet, replayWatch } from './replay.ts';
import type { Moment, Reply } from './replay.ts';

/** Recorded scenarios of a real etcd 3.4 cluster with three members; times are relative to the fault. */
const FOLDER = path.join(import.meta.dirname, '../../../systems/etcd/testdata');
const MEMBERS = ['etcd1', 'etcd2', 'etcd3'];
const ADDRESS: Readonly<Record<string, string>> = { '10.77.0.1': 'etcd1', '10.77.0.2': 'etcd2', '10.77.0.3': 'etcd3' };
const ID: Readonly<Record<string, string>> = {
  etcd1: '14416085628150859872',
  etcd2: '1023325227458274048',
  etcd3: '7507853675836095262',
};
const nameOf = (id: string): string | null => MEMBERS.find((member) => ID[member] === id) ?? null;

interface Poll {
  readonly tMs: Ms;
  readonly member: string;
  readonly status: number;
  readonly error: string;
  readonly latencyMs: Ms;
  readonly term: string;
  readonly leader: string;
  readonly commit: string;
  readonly applied: string;
}
interface Recorded {
  readonly events: readonly { readonly tMs: Ms; readonly event: string }[];
  readonly polls: readonly string[];
  readonly bodies: readonly {
    readonly tMs: Ms;
    readonly member: string;
    readonly endpoint: string;
    readonly status: number;
    readonly error?: string;
    readonly body?: string;
  }[];
}

export interface Recording {
  readonly polls: ReadonlyMap<string, readonly Poll[]>;
  readonly bodies: Recorded['bodies'];
  readonly endMs: Ms;
  /** The leader that at least two of three members named in the same term, by responses at most 1.5 s old. */
  majorityAt(tMs: Ms): string | null;
}

const recording = (scenario: string): Recording => {
  const read = JSON.parse(readFileSync(path.join(FOLDER, `${scenario}.json`), 'utf8')) as Recorded;
  const all = read.polls.map((line): Poll => {
    const [tMs, member = '', status, error = '', latencyMs, term = '', leader = '', commit = '', applied = ''] =
      line.split(',');
    return {
      tMs: Number(tMs),
      member,
      status: Number(status),
      error,
      latencyMs: Number(latencyMs),
      term,
      leader,
      commit,
      applied,
    };
  });
  const polls = new Map(MEMBERS.map((member) => [member, all.filter((poll) => poll.member === member)]));
  return {
    polls,
    bodies: read.bodies,
    endMs: Math.max(...all.map((poll) => poll.tMs)),
    majorityAt: (tMs) => {
      const named = [...polls.values()].flatMap((own) => {
        const last = own.findLast((poll) => poll.status === 200 && poll.tMs + poll.latencyMs <= tMs);
        return last === undefined || tMs - last.tMs > 1500 ? [] : [`${last.leader} ${last.term}`];
      });
      const best = named.find((each) => named.filter((other) => other === each).length >= 2);
      return best === undefined ? null : nameOf(best.split(' ')[0] ?? '');
    },
  };
};

/** How long the response of a slow endpoint is reused after it was recorded; then the next one is used. */
const SNAPSHOT_MS = 4000;

const shorter = (index: string, back: Ms): string =>
  index === '' ? '' : String(Math.max(1, Number(index) - Math.ceil(back / 400)));

/** @param back how much earlier than recorded the response is sent: the log was shorter then */
const bodyOf = (poll: Poll, back: Ms): string =>
  JSON.stringify({
    header: { cluster_id: '8167178165989251248', member_id: ID[poll.member], raft_term: poll.term },
    version: '3.4.23',
    ...(poll.leader === '' || poll.leader === '0' ? {} : { leader: poll.leader }),
    raftIndex: shorter(poll.commit, back),
    raftTerm: poll.term,
    raftAppliedIndex: shorter(poll.applied, back),
  });

const ENDPOINTS: Readonly<Record<string, string>> = {
  '/v3/cluster/member/list': 'members',
  '/metrics': 'metrics',
  '/health': 'health',
  '/v2/stats/leader': 'leaderstats',
};

const CONFIG = `clusters:
  - name: orders
    system: etcd
    members:
      - { node: etcd1, address: "10.77.0.1:2379", zone: a }
      - { node: etcd2, address: "10.77.0.2:2379", zone: b }
      - { node: etcd3, address: "10.77.0.3:2379", zone: c }
`;

/** Replays a recorded scenario, see `replayWatch`. */
export const replay = (
  scenario: string,
  /** When no member responds to us, although all are alive. */
  mute: { readonly from: Ms; readonly to: Ms } | null = null,
): { readonly recorded: Recording; readonly moments: readonly Moment[] } => {
  const recorded = recording(scenario);

  const answerOf = (member: string, endpoint: string, at: Ms) => {
    const poll = pollAt(recorded.polls.get(member) ?? [], quiet(at));
    if (poll === undefined || poll.status !== 200 || endpoint === 'status')
      return { poll, body: poll === undefined ? null : bodyOf(poll, Math.max(0, quiet(at) - at)), status: poll?.status ?? 0 };
    const taken = recorded.bodies.filter(
      (each) => each.member === member && each.endpoint === endpoint && each.status > 0,
    );
    const last = taken.findLast((each) => each.tMs <= at);
    const entry =
      last !== undefined && at - last.tMs <= SNAPSHOT_MS ? last : (taken.find((each) => each.tMs > at) ?? last);
    return { poll, body: entry?.body ?? '', status: entry?.status ?? 0 };
  };

  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    if (target.kind !== 'http') throw new Error('etcd is asked by HTTP');
    const url = new URL(target.url);
    const { poll, body, status } = answerOf(ADDRESS[url.hostname] ?? '', ENDPOINTS[url.pathname] ?? 'status', tMs);
    const isMuted = mute !== null && tMs >= mute.from && tMs < mute.to;
    if (poll === undefined || poll.error === 'timeout' || isMuted) return null;
    const afterMs = poll.latencyMs - Math.max(0, quiet(tMs) - poll.tMs);
    if (poll.status !== 200)
      return { afterMs, outcome: poll.error === 'refused' ? 'refused' : 'reset', body: null, status: null };
    return target.status.includes(status)
      ? { afterMs, outcome: 'ok', body, status }
      : { afterMs, outcome: 'http-status', body: null, status };
  };
  const killed = Object.entries(ADDRESS).flatMap(([host, member]) => {
    const at = recorded.polls.get(member)?.find((poll) => poll.error === 'refused' || poll.error === 'reset')?.tMs;
    return at === undefined ? [] : [{ host, at }];
  });
  return { recorded, moments: replayWatch({ config: CONFIG, endMs: recorded.endMs, respond, killed }) };
};
