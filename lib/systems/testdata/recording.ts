import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';

import { requestTo } from '#lib/consensus/readings/adapter.ts';
import { bodyOf } from '#lib/consensus/readings/body.ts';
import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import { replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';

import type { System } from '../system.ts';

/** Stands for a number in a body. */
export const NUMBER = '§';

/**
 * What the members of a real cluster responded before, during and after a fault, written by `bench/real/record.ts`. Times are
 * relative to the fault.
 */
export interface Recording {
  readonly version: string;
  /** The address of each member, by its name. */
  readonly members: Readonly<Record<string, string>>;
  readonly events: readonly { readonly tMs: Ms; readonly event: string }[];
  /** Whom the members said leads, when asked by other means than Quorate's: time and name; empty: nobody. */
  readonly leaders: readonly string[];
  /** Distinct bodies in base64 or as text. Numbers that differ are `NUMBER`. */
  readonly bodies: readonly string[];
  /** Time, member, endpoint, outcome, HTTP status, latency, body, and the numbers in it. */
  readonly polls: readonly string[];
}

interface Poll {
  readonly tMs: Ms;
  readonly member: string;
  readonly endpoint: string;
  readonly outcome: ProbeAnswer['outcome'];
  readonly status: number | null;
  readonly latencyMs: Ms;
  readonly body: string | null;
}

const pollsOf = ({ polls, bodies }: Recording): readonly Poll[] =>
  polls.map((line) => {
    const [tMs, member = '', endpoint = '', outcome, status, latencyMs, body = '', numbers = ''] =
      line.split(',');
    const given = numbers.split(' ');
    const parts = bodies[Number(body)]?.split(NUMBER) ?? [];
    return {
      tMs: Number(tMs),
      member,
      endpoint,
      outcome: outcome as Poll['outcome'], // as the recorder wrote it
      status: status === '' ? null : Number(status),
      latencyMs: Number(latencyMs),
      body: body === '' ? null : parts.map((part, i) => (i === 0 ? part : `${given[i - 1]}${part}`)).join(''),
    };
  });

export const readRecording = (file: string): Recording =>
  JSON.parse(readFileSync(file, 'utf8')) as Recording; // written by `bench/real/record.ts`

/** Whom the members said leads between two times; null: nobody. */
export const ledIn = ({ leaders }: Recording, from: Ms, to: Ms): (string | null)[] => {
  const all = leaders.map((line) => {
    const [tMs, leader = ''] = line.split(',');
    return { tMs: Number(tMs), leader: leader === '' ? null : leader };
  });
  return all
    .filter(({ tMs }, i) => tMs <= to && (all[i + 1]?.tMs ?? Infinity) >= from)
    .map(({ leader }) => leader);
};

/** The fields that the rules find in a body. */
export const fieldsIn = (
  system: System,
  endpoint: string,
  body: string | object,
  known: Readonly<Record<string, FieldValue>> = {},
): Readonly<Record<string, FieldValue>> => {
  const rules = system.fields[endpoint] ?? assert.fail(`no rules for ${endpoint}`);
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  const { parse = 'json' } = system.endpoints[endpoint] ?? {};
  const bytes = Buffer.from(text, 'utf8');
  return evaluateAll(rules, bodyOf(parse, bytes, rules) ?? assert.fail(text), 'a', known);
};

/** Before the recording, the replay repeats its quiet beginning. */
const QUIET_FROM = -2500;
const QUIET_MS = 1000;
const quiet = (tMs: Ms): Ms =>
  tMs >= QUIET_FROM ? tMs : QUIET_FROM + ((((tMs - QUIET_FROM) % QUIET_MS) + QUIET_MS) % QUIET_MS);
/** Slower responses were pending because their process was suspended. */
const SLOW_MS = 150;

const keyOf = (target: ProbeTarget): string =>
  target.kind === 'http'
    ? target.url
    : [target.host, target.port, target.kind === 'wire' ? target.request : ''].join(' ');

/** Shows the recorded responses to Quorate, and returns what it makes of them every 50 ms. */
export const replayRecording = (system: System, recording: Recording): readonly Moment[] => {
  const polls = pollsOf(recording);
  const members = Object.entries(recording.members);
  const byUrl = new Map(
    members.flatMap(([member, address]) =>
      // The first endpoint of several with the same request.
      Object.entries(system.endpoints).toReversed().flatMap(([endpoint, request]) => {
        const made = requestTo(
          { scheme: 'http', address: toHostPort(address), access: OPEN_ACCESS },
          request,
        );
        const own = polls.filter((poll) => poll.member === member && poll.endpoint === endpoint);
        return made === null ? [] : [[keyOf(made.target), own] as const];
      }),
    ),
  );
  /** When each member was killed, as the first of its endpoints showed. */
  const killed = new Map(
    members.flatMap(([member]) => {
      const at = polls.find((poll) => poll.member === member && poll.outcome === 'refused')?.tMs;
      return at === undefined ? [] : [[member, at] as const];
    }),
  );
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    const at = quiet(tMs);
    const own = byUrl.get(keyOf(target)) ?? [];
    const last = own.findLast((each) => each.tMs <= at) ?? own[0];
    const end = killed.get(last?.member ?? '') ?? Infinity;
    const isOutdated = last !== undefined && last.tMs < end && at >= end;
    const poll = isOutdated ? own.find((each) => each.tMs >= end) : last;
    if (poll === undefined || poll.outcome === 'timeout') return null;
    const { outcome, status, latencyMs, body } = poll;
    return { afterMs: latencyMs - (latencyMs > SLOW_MS ? at - poll.tMs : 0), outcome, status, body };
  };
  const listed = members.map(([node, address]) => ({ node, address }));
  return replayWatch({
    config: JSON.stringify({ clusters: [{ name: 'replayed', system: system.id, members: listed }] }),
    endMs: Math.max(...polls.map(({ tMs }) => tMs)),
    respond,
    killed: members.flatMap(([member, address]) => {
      const at = killed.get(member);
      return at === undefined ? [] : [{ host: address.split(':')[0] ?? '', at }];
    }),
  });
};
