import { mkdir, writeFile } from 'node:fs/promises';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { startCluster, versionOf } from '#bench/harness/cluster/cluster.ts';
import type { RealCluster } from '#bench/harness/cluster/cluster.ts';
import type { RealSystem } from '#bench/harness/cluster/system.ts';
import { enterNamespace } from '#bench/harness/namespace.ts';
import { eventually } from '#bench/harness/wait.ts';
import { requestTo } from '#lib/consensus/readings/adapter.ts';
import type { Endpoint, MemberAccess } from '#lib/consensus/readings/adapter.ts';
import { bodyOf } from '#lib/consensus/readings/body.ts';
import { evaluateAll, familiesOf } from '#lib/consensus/readings/rules.ts';
import type { JsonValue } from '#lib/consensus/readings/rules.ts';
import { onlyNames } from '#lib/metrics/exposition/families.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { systemOf } from '#lib/systems/registry.ts';
import { createProber } from '#lib/systems/service/probers.ts';
import type { System } from '#lib/systems/system.ts';
import { NUMBER } from '#lib/systems/testdata/recording.ts';
import type { Recording } from '#lib/systems/testdata/recording.ts';

import { followTruth } from './systems/truth.ts';
import type { Truth } from './systems/truth.ts';

/**
 * Starts a real system, injects faults, and records what its members respond to Quorate's requests, for the tests of the
 * system: `npm run prove -- record consul lib/systems/hashicorp/testdata/consul`.
 */
const [name = '', folder = ''] = process.argv.slice(2);
enterNamespace(true);

const BEFORE_MS = 4000;
const AFTER_MS = 5000;
const LOST_MS = 14_000;
/** Faster than Quorate polls, so that a replay finds a response near the time of each request. */
const OFTEN_MS = 500;
const SELDOM_MS = 2000;
const START_MS = 900_000;
const WAIT_MS = 90_000;
const AGREE_MS = 30_000;

const NO_TLS = { ca: null, cert: null, key: null, serverName: null, minVersion: null, maxVersion: null };

interface Answered extends ProbeAnswer {
  readonly member: string;
  readonly endpoint: string;
}

const stopping = new AbortController();
const answers: Answered[] = [];

/** Polls all endpoints of a member as Quorate does. */
const poll = (system: System, member: string, place: Omit<MemberAccess, 'others'>): void => {
  const connector = createConnector(['10.0.0.0/8', '127.0.0.0/8']);
  for (const [endpoint, request] of Object.entries(system.endpoints)) {
    const made = requestTo(place, request);
    if (made === null || request.needsLogin === true) continue;
    const options = { clock: systemClock, connector, onReset: () => undefined };
    const prober = createProber(made.target, options);
    const every = request.intervalMs <= 1000 ? OFTEN_MS : SELDOM_MS;
    void (async () => {
      while (!stopping.signal.aborted) {
        const flight = prober.probe(false, (answer) => answers.push({ ...answer, member, endpoint }));
        const expiry = setTimeout(() => flight.expire(), request.timeoutMs);
        await pause(every);
        if (request.timeoutMs > every) continue;
        clearTimeout(expiry);
        flight.expire();
      }
      prober.close();
    })();
  }
};

type Fields = Readonly<Record<string, FieldValue>>;

/** A JSON value without the parts that no rule reads. */
const pruned = (value: JsonValue, isSame: (changed: JsonValue) => boolean): JsonValue => {
  if (typeof value !== 'object' || value === null) return value;
  let kept = value;
  for (const [key, inner] of Object.entries(value)) {
    const without = (other?: JsonValue): JsonValue =>
      Array.isArray(kept)
        ? kept.map((each, i) => (String(i) === key ? (other ?? null) : each))
        : Object.fromEntries(
            Object.entries(kept).flatMap(([name, each]) =>
              name !== key ? [[name, each]] : other === undefined ? [] : [[name, other]],
            ),
          );
    const shorter = without();
    kept = (
      isSame(shorter) ? shorter : without(pruned(inner, (changed) => isSame(without(changed))))
    ) as typeof kept;
  }
  return kept;
};

/** The same for endpoints that send the same request. */
const keyOf = (endpoint: Endpoint | undefined): string =>
  endpoint === undefined
    ? ''
    : 'path' in endpoint
      ? endpoint.path
      : 'request' in endpoint
        ? endpoint.request
        : '';

const textOf = (system: System, { endpoint, body }: Answered, known: Fields): string => {
  const { parse = 'none' } = system.endpoints[endpoint] ?? {};
  const rules = system.fields[endpoint];
  if (body === null || rules === undefined) return '';
  if (parse === 'metrics') return Buffer.from(onlyNames(body, familiesOf(rules))).toString();
  const parsed = bodyOf(parse, body, rules);
  if (parse !== 'json' || parsed?.kind !== 'json') return Buffer.from(body).toString();
  const request = keyOf(system.endpoints[endpoint]);
  const readers = Object.entries(system.fields).filter(([name]) => keyOf(system.endpoints[name]) === request);
  const fieldsOf = (value: JsonValue): string =>
    JSON.stringify(readers.map(([, each]) => evaluateAll(each, { kind: 'json', value }, 'a', known)));
  const all = fieldsOf(parsed.value);
  return JSON.stringify(pruned(parsed.value, (changed) => fieldsOf(changed) === all));
};

const DIGITS = /\d+/g;

/** Texts that differ only in numbers become one. @returns the distinct texts, and the index and numbers of each one */
const templatesOf = (texts: readonly string[]) => {
  const alike = Map.groupBy(texts, (text) => text.replace(DIGITS, NUMBER));
  const bodies: string[] = [];
  const found = new Map<string, string>();
  for (const [shape, same] of alike) {
    const numbers = same.map((text) => text.match(DIGITS) ?? []);
    const varies = (numbers[0] ?? []).map((first, i) => numbers.some((each) => each[i] !== first));
    let at = -1;
    bodies.push(
      shape.replaceAll(NUMBER, () => {
        at += 1;
        return varies[at] === true ? NUMBER : (numbers[0]?.[at] ?? '');
      }),
    );
    same.forEach((text, i) =>
      found.set(text, `${bodies.length - 1},${(numbers[i] ?? []).filter((_, j) => varies[j]).join(' ')}`),
    );
  }
  return { bodies, found };
};

const save = async (
  scenario: string,
  real: RealSystem,
  addresses: Recording['members'],
  truth: Truth,
  from: number,
  events: readonly { readonly at: number; readonly event: string }[],
): Promise<void> => {
  const system = systemOf(real.id);
  if (system === null) throw new Error(`unknown system ${real.id}`);
  const zero = events[0]?.at ?? from;
  const own = answers.filter(({ sentAt }) => sentAt >= from).toSorted((a, b) => a.sentAt - b.sentAt);
  /** Values that rules of other endpoints use. */
  const known = new Map<string, Record<string, FieldValue>>();
  for (const { member, endpoint, body } of own) {
    const rules = system.fields[endpoint];
    const parsed =
      body === null || rules === undefined
        ? null
        : bodyOf(system.endpoints[endpoint]?.parse ?? 'none', body, rules);
    if (parsed === null || rules === undefined) continue;
    const fields = evaluateAll(rules, parsed, member, known.get(member));
    known.set(member, { ...fields, ...known.get(member) });
  }
  const texts = new Map(
    own.map((answer) => [answer, textOf(system, answer, known.get(answer.member) ?? {})]),
  );
  const { bodies, found } = templatesOf([...new Set(texts.values())]);
  const recording: Recording = {
    version: versionOf(real),
    members: addresses,
    events: events.map(({ at, event }) => ({ tMs: at - zero, event })),
    leaders: truth.leaders
      .filter((_, i) => (truth.leaders[i + 1]?.at ?? Infinity) > from)
      .map(({ at, value }) => `${Math.max(at, from) - zero},${value ?? ''}`),
    bodies,
    polls: own.map((answer) => {
      const { sentAt, at, member, endpoint, outcome, status, body } = answer;
      const text = body === null ? ',' : (found.get(texts.get(answer) ?? '') ?? ',');
      return [sentAt - zero, member, endpoint, outcome, status ?? '', Math.round(at - sentAt), text].join();
    }),
  };
  await mkdir(folder, { recursive: true });
  await writeFile(path.join(folder, `${scenario}.json`), `${JSON.stringify(recording, null, 1)}\n`);
  console.error(`${scenario}: ${own.length} responses, ${recording.leaders.join(' ')}`);
};

/** The faults, each with its undo. */
const faultsOf = (
  cluster: RealCluster,
): Readonly<Record<string, (leader: string) => Promise<readonly [event: string, undo: () => unknown]>>> => {
  const othersOf = (leader: string): string[] =>
    cluster.members.flatMap((member) => (member.name === leader ? [] : member.name));
  return {
    healthy: async () => ['nothing', () => undefined],
    'leader-kill': async (leader) => {
      await cluster.kill(leader);
      return [`${leader} is killed`, () => cluster.restart(leader)];
    },
    partition: async (leader) => {
      cluster.isolate?.(leader);
      return [`${leader} is cut off from the others`, () => cluster.reconnect()];
    },
    'quorum-lost': async (leader) => {
      const others = othersOf(leader);
      await Promise.all(others.map(cluster.kill));
      return [`${others.join(' and ')} are killed`, () => Promise.all(others.map(cluster.restart))];
    },
    // A frozen member may take itself for the leader long after it goes on.
    'leader-stop': async (leader) => {
      await cluster.freeze(leader);
      return [`${leader} is frozen`, () => cluster.thaw(leader)];
    },
  };
};

const { system: real } = (await import(path.join(import.meta.dirname, 'systems/plain', `${name}.ts`))) as {
  system: RealSystem;
}; // each file exports one
const cluster = await startCluster(real);
try {
  const truth = followTruth(cluster, stopping.signal);
  const config = real.cluster(cluster.members);
  const { members = [], seeds = [], scheme = 'http', authorization, basic_auth: login } = config;
  const access: Access = {
    authorization:
      login !== undefined
        ? `Basic ${btoa(`${login.username}:${login.password}`)}`
        : authorization === undefined
          ? null
          : `Bearer ${authorization.credentials}`,
    tls: { ...NO_TLS, insecure: true },
  };
  const port = [...members.map(({ address }) => address), ...seeds][0]?.split(':').at(-1) ?? '';
  const listed = Object.fromEntries(cluster.members.map((each) => [each.name, `${each.address}:${port}`]));
  const system = systemOf(real.id);
  if (system === null) throw new Error(`unknown system ${real.id}`);
  for (const [member, address] of Object.entries(listed))
    poll(system, member, { scheme, address: toHostPort(address), access });
  for (const [scenario, inject] of Object.entries(faultsOf(cluster))) {
    await eventually('the members agree', truth.areAllWell, START_MS);
    await pause(BEFORE_MS);
    const from = Date.now();
    await pause(BEFORE_MS);
    const leader = truth.leader() ?? cluster.members[0]?.name ?? '';
    const at = Date.now();
    const [event, undo] = await inject(leader);
    if (scenario === 'quorum-lost') await pause(LOST_MS);
    else if (scenario !== 'healthy')
      await eventually('the next leader', () => ![null, leader].includes(truth.leader()), WAIT_MS).catch(
        console.error,
      );
    await pause(AFTER_MS);
    const undoneAt = Date.now();
    await undo();
    const isWell = await eventually('the members agree again', truth.areAllWell, AGREE_MS).catch(() => false);
    const wellAt = Date.now();
    await pause(AFTER_MS);
    await save(scenario, real, listed, truth, from, [
      { at, event },
      { at: undoneAt, event: 'it ends' },
      ...(isWell ? [{ at: wellAt, event: 'all members agree' }] : []),
    ]);
  }
} finally {
  stopping.abort();
  await cluster.stop();
}
process.exit(0);
