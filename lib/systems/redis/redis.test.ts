import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import path from 'node:path';
import { describe, test } from 'node:test';
import type { TestContext } from 'node:test';

import { bodyOf } from '#lib/consensus/readings/body.ts';
import { evaluateAll } from '#lib/consensus/readings/rules.ts';
import { replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment, Reply } from '#lib/detection/service/testdata/replay.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { toHostPort } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeTarget } from '#lib/model/targets/probe-target.ts';
import { isPeers } from '#lib/model/clusters/reading.ts';
import type { FieldValue } from '#lib/model/clusters/reading.ts';
import type { Ms } from '#lib/model/time.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { detectSystem } from '#lib/targets/detect-system.ts';

import { assertCharts } from '../testdata/charts.ts';
import { responding, sentinels as group } from '../testdata/responses.ts';
import { simulate } from '../testdata/simulate.ts';
import { redis } from './redis.ts';

/**
 * Recorded scenarios of three real Redis 7.0 servers and three sentinels; times are relative to the fault. Each line is a
 * change: of a server's response and role, of a sentinel's response, or of the master that a sentinel names and its epoch.
 */
interface Scenario {
  readonly endMs: Ms;
  readonly servers: readonly string[];
  readonly sentinels: readonly string[];
  readonly appointments: readonly string[];
}

const read = <T>(name: string): T =>
  JSON.parse(readFileSync(path.join(import.meta.dirname, `testdata/${name}.json`), 'utf8')) as T;
const SCENARIOS = read<Readonly<Record<string, Scenario>>>('scenarios');
const BODIES = read<{
  readonly info: readonly { readonly endpoint: string; readonly body: string }[];
  readonly sentinelmaster: string;
  readonly sentinelreplicas: string;
}>('bodies');

const NUMBERS = [1, 2, 3];
const hostOf = (i: number): string => `10.77.0.${i}`;
const CONFIG = `clusters:
  - name: cache
    system: redis
    members:
${NUMBERS.map(
  (i) => `      - { node: redis${i}, address: "${hostOf(i)}:6379", zone: z${i} }
      - { node: sentinel${i}, address: "${hostOf(i)}:26379", zone: z${i} }`,
).join('\n')}
`;

/** The last change of a member until `tMs`, without its time and name. */
const at = (lines: readonly string[], member: string, tMs: Ms): readonly string[] =>
  lines
    .map((line) => line.split(','))
    .findLast(([time, name], i) => name === member && (Number(time) <= tMs || i < 3))
    ?.slice(2) ?? [];

/** For how long a process hasn't responded. */
const silentMs = (servers: readonly string[], member: string, tMs: Ms): Ms => {
  if (at(servers, member, tMs)[0] === 'ok') return 300;
  const since = servers.findLast((line) => line.includes(`,${member},`) && Number(line.split(',')[0]) <= tMs);
  return tMs - Number(since?.split(',')[0]);
};

const bulk = (text: string): string => `$${text.length}\r\n${text}\r\n`;
const list = (items: readonly string[]): string => `*${items.length}\r\n${items.join('')}`;
const entry = (fields: Readonly<Record<string, string>>): string =>
  list(Object.entries(fields).flatMap(([name, value]) => [bulk(name), bulk(value)]));

const infoOf = (role = '', master = ''): string =>
  role === 'leader'
    ? 'role:master\r\nconnected_slaves:2\r\n'
    : `role:slave\r\nmaster_host:${master}\r\nmaster_port:6379\r\nmaster_link_status:up\r\nmaster_sync_in_progress:0\r\nslave_priority:100\r\n`;

/** What a sentinel reports about a process that last responded to a ping some time ago. */
const pinged = (ms: Ms) => ({
  'last-ok-ping-reply': String(ms),
  'info-refresh': '4000',
  'last-hello-message': '900',
});
const idOf = (i: number): string => String(i).repeat(40);

/** What a sentinel replies to its commands. */
const appointmentOf = (
  own: number,
  master: string,
  epoch: string,
  silentFor: (i: number, isSentinel: boolean) => Ms = () => 300,
): string => {
  const server = (i: number) => ({ ip: hostOf(i), port: '6379', ...pinged(silentFor(i, false)) });
  const masterNumber = Number(master.at(-1));
  return [
    bulk(idOf(own)),
    list([bulk(master), bulk('6379')]),
    entry({ name: 'qm', ...server(masterNumber), 'config-epoch': epoch }),
    list(NUMBERS.filter((i) => i !== masterNumber).map((i) => entry(server(i)))),
    list(
      NUMBERS.filter((i) => i !== own).map((i) =>
        entry({ runid: idOf(i), ip: hostOf(i), port: '26379', ...pinged(silentFor(i, true)) }),
      ),
    ),
  ].join('');
};

const between = (moments: readonly Moment[], from: Ms, to = Infinity): readonly Moment[] =>
  moments.filter(({ tMs }) => tMs >= from && tMs <= to);
const leaderOf = ({ cluster }: Moment): string | null => cluster.status.leader?.node ?? null;
const leadersIn = (moments: readonly Moment[], from: Ms, to?: Ms): (string | null)[] => [
  ...new Set(between(moments, from, to).map(leaderOf)),
];
const sentenceOf = ({ cluster }: Moment): string => {
  const { code, params } = cluster.status.sentence;
  return [code, params.lack ?? params.rule].join(' ').trim();
};

/** The time until a change shows: a poll interval of a server and one of a sentinel, a timeout, and an evaluation. */
const BEHIND_MS = 2300;
const FIRST_EVALUATION_MS = -1000;

/** The master that the sentinels agree on, if it is running and knows it. */
const masterAt = ({ servers, sentinels, appointments }: Scenario, tMs: Ms): string | null => {
  const named = NUMBERS.filter((i) => at(sentinels, `redis${i}`, tMs)[0] === 'ok').map((i) =>
    at(appointments, `redis${i}`, tMs).join(),
  );
  const [host = '', epoch] = (
    named.toSorted((a, b) => Number(a.split(',')[1]) - Number(b.split(',')[1])).at(-1) ?? ''
  ).split(',');
  if (epoch === undefined) return null;
  const name = `redis${host.at(-1)}`;
  const [outcome, role] = at(servers, name, tMs);
  return outcome === 'timeout' || role === 'leader' ? name : null;
};

/** Replays a scenario, and checks that no other server than the master is ever shown as the leader. */
const play = (name: string): readonly Moment[] => {
  const scenario = SCENARIOS[name] ?? assert.fail();
  const { servers, sentinels, appointments, endMs } = scenario;
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    assert.ok(target.kind === 'tcp' && target.isLast === true);
    const i = Number(target.host.at(-1));
    const isSentinel = target.port === 26_379;
    const [outcome, ...said] = at(isSentinel ? sentinels : servers, `redis${i}`, tMs);
    if (outcome === 'timeout') return null;
    if (outcome !== 'ok') return { afterMs: 1, outcome: 'refused', body: null, status: null };
    const ok = (body: string): Reply => ({ afterMs: 2, outcome: 'ok', body, status: null });
    if (!isSentinel) return ok(infoOf(...said));
    const [master = '', epoch = ''] = at(appointments, `redis${i}`, tMs);
    if (target.send?.startsWith('INFO') === true)
      return ok(
        `sentinel_masters:1\r\nmaster0:name=qm,status=ok,address=${master}:6379,slaves=2,sentinels=3\r\n`,
      );
    assert.match(target.send ?? '', /^SENTINEL MASTER qm\r$/m);
    return ok(
      appointmentOf(i, master, epoch, (other, isPeer) =>
        silentMs(isPeer ? sentinels : servers, `redis${other}`, tMs),
      ),
    );
  };
  const killed = [...servers, ...sentinels].flatMap((line) => {
    const [time, member = '', outcome] = line.split(',');
    return outcome === 'refused' ? [{ host: hostOf(Number(member.at(-1))), at: Number(time) }] : [];
  });
  const moments = replayWatch({ config: CONFIG, endMs, respond, killed });
  assert.ok(moments.length > 100);
  for (const moment of between(moments, FIRST_EVALUATION_MS)) {
    const shown = leaderOf(moment);
    assert.notEqual(moment.cluster.status.leader?.state, 'contested');
    if (shown === null) continue;
    const { tMs } = moment;
    const possible = [0, 500, 1000, 1500, 2000, BEHIND_MS].map((ms) => masterAt(scenario, tMs - ms));
    assert.ok(possible.includes(shown), `${name} ${tMs} ms: ${shown}, not ${possible.join()}`);
  }
  return moments;
};

/** A sentinel that monitors several masters. It doesn't close the connection by itself. */
const startSentinel = async (t: TestContext, masters: readonly string[]): Promise<HostPort> => {
  const server = createServer({ allowHalfOpen: true }, (socket) => {
    let sent = '';
    socket.on('error', () => undefined).on('data', (part: Buffer) => (sent += part.toString()));
    socket.on('end', () => {
      const lines = masters.map((name, i) => `master${i}:name=${name},status=ok\r\n`).join('');
      const i = masters.findIndex((name) => sent.includes(`MASTER ${name}\r`));
      socket.end(
        i < 0 ? `sentinel_masters:${masters.length}\r\n${lines}` : appointmentOf(1, hostOf(i + 1), '7'),
      );
    });
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  t.after(() => server.close());
  const { port } = server.address() as AddressInfo;
  return toHostPort(`127.0.0.1:${port}`);
};

void describe('Redis', () => {
  void test('the address of a sentinel finds all members, and every master that it monitors', async (t) => {
    const findAt = async (masters: readonly string[]) => {
      const member = {
        scheme: 'http',
        address: await startSentinel(t, masters),
        access: OPEN_ACCESS,
      } as const;
      const found = await detectSystem(member, 'redis', createConnector(), () => performance.now());
      return found.systems.map(({ name, facts, members }) => [name, facts, members.length]);
    };
    assert.deepEqual(await findAt(['cache']), [[undefined, 'redis, sentinel, epoch 7', 6]]);
    assert.deepEqual(await findAt(['cache', 'Queue']), [
      ['cache', 'redis, sentinel, epoch 7, cache', 6],
      ['queue', 'redis, sentinel, epoch 7, Queue', 6],
    ]);
  });

  void test('reads role, master and sentinels from every recorded response', () => {
    const valuesOf = (endpoint: string, text: string): Record<string, FieldValue> => {
      const rules = redis.fields[endpoint] ?? assert.fail();
      const parse = redis.endpoints[endpoint]?.parse ?? assert.fail();
      return evaluateAll(rules, bodyOf(parse, Buffer.from(text), rules) ?? assert.fail(), 'a');
    };
    const roles = new Set<FieldValue | undefined>();
    for (const { endpoint, body } of BODIES.info) {
      const { role, leader, standby, group, denial } = valuesOf('info', body);
      assert.equal(denial, null);
      if (endpoint === 'sentinelinfo') assert.deepEqual([role, group], [null, 'qm']);
      else roles.add([role, String(leader).replace(/\d:/, '#:'), standby].join(' '));
    }
    assert.deepEqual([...roles].toSorted(), [
      'follower 10.77.0.#:6379 detached',
      'follower 10.77.0.#:6379 ready',
      'leader null ',
    ]);
    const own = bulk(idOf(1)) + list([bulk('10.77.0.1'), bulk('6379')]);
    const replies = `-WRONGPASS no\r\n${own}${BODIES.sentinelmaster}${BODIES.sentinelreplicas}*0\r\n`;
    const { leader, term, members, peers } = valuesOf('sentinel', replies);
    assert.deepEqual([leader, term], ['10.77.0.1:6379', '0']);
    assert.ok(Array.isArray(members) && Array.isArray(peers));
    assert.deepEqual(
      members.map((member) =>
        typeof member === 'object' && 'isLearner' in member ? [member.id, member.isLearner] : [],
      ),
      [...NUMBERS.map((i) => [`${hostOf(i)}:6379`, true]), [idOf(1), false]].toSorted(),
    );
  });

  void test('a sentinel hears a server only once that has sent its INFO', () => {
    const { parse } = redis.endpoints.sentinel ?? assert.fail();
    const rules = redis.fields.sentinel ?? assert.fail();
    const isHeard = (age: string) => {
      const text = appointmentOf(1, hostOf(1), '1').replaceAll(bulk('4000'), bulk(age));
      const { peers } = evaluateAll(rules, bodyOf(parse, Buffer.from(text), rules) ?? assert.fail(), 'a');
      return isPeers(peers) && peers.find(({ id }) => id === `${hostOf(2)}:6379`)?.up;
    };
    assert.deepEqual(['4000', '0', '1799026048625'].map(isHeard), [true, null, null]);
  });

  void test('a new master reports where its log and that of its predecessor part', () => {
    const rules = redis.fields.info ?? assert.fail();
    const positions = BODIES.info
      .filter(({ endpoint }) => endpoint === 'repl')
      .map(({ body }) => {
        const { role, lastIndex, termStart } = evaluateAll(rules, { kind: 'text', text: body }, 'a');
        return [role, lastIndex, termStart].join(' ');
      });
    assert.ok(
      positions.some((position) => /^leader \d+ $/.test(position)),
      'the first master has no predecessor',
    );
    assert.ok(positions.includes('leader 84307 76410'));
  });

  void test('of several masters, the one with the name of the cluster counts', () => {
    const rules = redis.fields.info ?? assert.fail();
    const text = 'sentinel_masters:2\r\nmaster0:name=Queue,status=ok\r\nmaster1:name=cache,status=ok\r\n';
    const valuesOf = (cluster: string | null, body = text) => {
      const { group, groups, denial } = evaluateAll(rules, { kind: 'text', text: body }, 'a', { cluster });
      return [group, groups, denial];
    };
    const both = ['Queue', 'cache'];
    assert.deepEqual(valuesOf('queue'), ['Queue', both, null]);
    assert.deepEqual(valuesOf(null), [null, both, null]);
    assert.deepEqual(valuesOf('cach').slice(0, 2), [null, both]);
    assert.match(String(valuesOf('cach')[2]), /monitors several masters: give the cluster the name of one/);
    assert.match(String(valuesOf('cache', 'sentinel_masters:0\r\n')[2]), /monitors no master/);
    const refused = '-WRONGPASS invalid username-password pair\r\n-NOAUTH Authentication required.\r\n';
    assert.deepEqual(valuesOf('cache', refused)[2], 'WRONGPASS invalid username-password pair');
    assert.equal(valuesOf('cache', `-WRONGPASS no\r\n${text}`)[2], null, 'this member needs no password');
  });

  void test('healthy: all sentinels name the master, and two failures are tolerated', () => {
    const moments = play('healthy');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS), ['redis1']);
    const { status } = moments.at(-1)?.cluster ?? assert.fail();
    assert.deepEqual(
      [status.level, status.protocol, status.leader?.term?.text],
      ['healthy', 'primary-backup', '0'],
    );
    assert.deepEqual(
      [status.quorum?.rule, status.quorum?.voters, status.quorum?.margin.pessimistic],
      ['sentinels', 3, 2],
    );
    assert.deepEqual(
      status.members
        .toSorted((a, b) => (a.node < b.node ? -1 : 1))
        .map(({ membership, role, agrees }) => [membership, role, agrees]),
      [
        ['server', 'leader', true],
        ['server', 'follower', true],
        ['server', 'follower', true],
        ['voter', 'sentinel', true],
        ['voter', 'sentinel', true],
        ['voter', 'sentinel', true],
      ],
    );
  });

  void test('leader-kill: no master until the sentinels appoint another; the old one doesn’t lead when it returns', () => {
    const moments = play('leader-kill');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 0), ['redis1']);
    assert.deepEqual(leadersIn(moments, BEHIND_MS, 4200), [null]);
    assert.deepEqual(leadersIn(moments, 4264 + BEHIND_MS), ['redis2']);
    const back = between(moments, 13_605 + BEHIND_MS, 23_000);
    assert.ok(
      back.every(({ cluster }) =>
        cluster.status.members.some(({ node, agrees }) => node === 'redis1' && agrees === false),
      ),
    );
  });

  void test('leader-stop: a frozen master that thaws still claims to lead, but isn’t shown as the leader', () => {
    const moments = play('leader-stop');
    assert.deepEqual(leadersIn(moments, 5145 + BEHIND_MS), ['redis1']);
    assert.ok(
      between(moments, 0, 15_000).every(
        ({ nodes }) => !nodes.get('redis2')?.status.flags.includes('withheld'),
      ),
      'sentinels go on naming a frozen master, which doesn’t prove that it is alive',
    );
  });

  void test('partition: an isolated master isn’t the leader once the majority has appointed another', () => {
    const moments = play('partition');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS, 4200), ['redis1']);
    assert.deepEqual(leadersIn(moments, 5215 + BEHIND_MS), ['redis3']);
  });

  void test('quorum-lost: without master and majority of sentinels there is no failover', () => {
    const moments = play('quorum-lost');
    const lost = between(moments, 5000, 16_000);
    assert.ok(
      lost.every(
        (moment) => leaderOf(moment) === null && sentenceOf(moment) === 'verdict.quorum-lost sentinels',
      ),
    );
    assert.deepEqual(leadersIn(moments, 20_943 + BEHIND_MS), ['redis2']);
  });

  void test('follower-stop: the master stays, and one failure less is tolerated', () => {
    const moments = play('follower-stop');
    assert.deepEqual(leadersIn(moments, FIRST_EVALUATION_MS), ['redis2']);
    assert.ok(
      between(moments, 10_000, 18_000).every(
        ({ cluster }) => cluster.status.quorum?.margin.pessimistic === 1,
      ),
    );
  });
});

/** The last verdict on three servers and their sentinels. The first server is the master. @param change replaces a response */
const statusWith = (
  change: (server: number, isSentinel: boolean, body: string, tMs: Ms) => string | null,
) => {
  const respond = (target: ProbeTarget, tMs: Ms): Reply | null => {
    assert.ok(target.kind === 'tcp');
    const [i, isSentinel] = [Number(target.host.at(-1)), target.port === 26_379];
    const ofSentinel =
      target.send?.startsWith('INFO') === true
        ? 'sentinel_masters:1\r\nmaster0:name=qm,status=ok\r\n'
        : appointmentOf(i, hostOf(1), '1');
    const ofServer = `${infoOf(i === 1 ? 'leader' : 'follower', hostOf(1))}min_slaves_good_slaves:2\r\n`;
    const usual = isSentinel ? ofSentinel : ofServer;
    const body = tMs < 0 ? usual : change(i, isSentinel, usual, tMs);
    return body === null ? null : { afterMs: 2, outcome: 'ok', body, status: null };
  };
  return replayWatch({ config: CONFIG, endMs: 15_000, respond }).at(-1)?.cluster.status ?? assert.fail();
};

void test('neither a former master nor a replica that the sentinels don’t know is a spare', () => {
  const marginWith = (change: Parameters<typeof statusWith>[0]) =>
    statusWith(change).quorum?.margin.pessimistic;
  assert.equal(
    marginWith((_i, _isSentinel, body) => body),
    1,
  );
  assert.equal(
    marginWith((i, isSentinel, body) => (i === 3 && !isSentinel ? infoOf('leader') : body)),
    0,
  );
  const replicas = list([2, 3].map((i) => entry({ ip: hostOf(i), port: '6379', ...pinged(300) })));
  assert.equal(
    marginWith((_i, _isSentinel, body) => body.replace(replicas, list([]))),
    0,
  );
});

/** The first sentinel knows no other, and names the second server. */
const ALONE = [
  bulk(idOf(1)),
  list([bulk(hostOf(2)), bulk('6379')]),
  entry({ name: 'qm', ip: hostOf(2), port: '6379', ...pinged(300), 'config-epoch': '0' }),
  list([]),
  list([]),
].join('');

void test('a sentinel that comes back alone doesn’t replace the others, even if they list a former one', () => {
  const former = entry({ runid: idOf(9), ip: hostOf(1), port: '0', ...pinged(99_000) });
  const { members, leader } = statusWith((i, isSentinel, body, tMs) => {
    if (!isSentinel || body.startsWith('sentinel_masters')) return body;
    if (i === 1 && tMs > 5000) return ALONE;
    // They don't learn of changes at the same time.
    if (i === 2 && tMs > 5000) return body;
    const peers = body.lastIndexOf('*2\r\n*');
    return `${body.slice(0, peers)}*3${body.slice(peers + 2)}${former}`;
  });
  assert.ok(['sentinel2', 'sentinel3', 'redis1'].every((name) => members.some(({ node }) => node === name)));
  assert.equal(leader?.node, 'redis1');
});

void test('nor while the others are too slow to answer for a few seconds', () => {
  const { members } = statusWith((i, isSentinel, body, tMs) => {
    if (!isSentinel) return body;
    if (i !== 1) return tMs > 8000 ? null : body;
    return tMs > 10_000 && !body.startsWith('sentinel_masters') ? ALONE : body;
  });
  assert.ok(['sentinel2', 'sentinel3', 'redis1'].every((name) => members.some(({ node }) => node === name)));
});

void test('nor does one that meets the others again, but knows only one server', () => {
  const lists: unknown[] = [];
  simulate(redis, {
    port: 7000,
    members: 6,
    endMs: 5000,
    respond: responding((i, request, tMs) => {
      const usual = String(group({})(i, request, tMs));
      const replicas = /\*2\r\n\*8[^]*?(?=\*2\r\n\*8)/;
      return i === 6 && tMs > 0 ? usual.replace(replicas, '*0\r\n') : usual;
    }),
    inspect: ({ groups }) => void lists.push(groups.get('simulated')?.listed()?.length),
  });
  assert.equal(lists.at(-1), 6);
});

void test('it is unknown whether writes work if only the sentinels reach the master', () => {
  const levelWithout = (server: number) =>
    statusWith((i, isSentinel, body) => (i === server && !isSentinel ? null : body)).level;
  assert.equal(levelWithout(1), 'unknown');
  assert.notEqual(levelWithout(2), 'unknown');
});

void test('the charts of Redis have values for a recorded master', () => {
  const info = BODIES.info.find((each) => each.body.includes('role:master')) ?? assert.fail();
  const body = `${info.body}\r\nused_memory:1000\r\nmaxmemory:0\r\n`;
  assertCharts(simulate(redis, { port: 6379, members: 1, endMs: 5000, respond: () => ({ body }) }));
});
