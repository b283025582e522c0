import assert from 'node:assert/strict';
import { describe, test } from 'node:test';

import { replayWatch } from '#lib/detection/service/testdata/replay.ts';
import type { Moment } from '#lib/detection/service/testdata/replay.ts';
import { renderText } from '#lib/messages/render.ts';
import { assertStoppable } from '#lib/maintenance/testdata/stops.ts';
import type { Ms } from '#lib/model/time.ts';

import { assertCharts } from '../testdata/charts.ts';
import { fieldsIn } from '../testdata/recording.ts';

import { tikv } from './tikv.ts';

/** Ids need more digits than a JavaScript number has. */
const PDS = ['pd-1', 'pd-2', 'pd-3'].map((name, i) => ({
  name,
  member_id: 13_195_394_291_058_371_180n + BigInt(i),
  peer_urls: [`http://10.0.0.${i + 1}:2380`],
  client_urls: [`http://10.0.0.${i + 1}:2379`],
}));
const textOf = (value: unknown): string =>
  JSON.stringify(
    value,
    (_key, each: unknown) => (typeof each === 'bigint' ? `#${each}#` : each),
    2,
  ).replaceAll(/"#(\d+)#"/g, '$1');
const pdAt = (i: number) => PDS[i] ?? assert.fail();

const membersBody = textOf({
  header: { cluster_id: 6_493_707_687_106_161_130n },
  members: PDS,
  leader: pdAt(0),
});
const storesBody = (...states: readonly string[]): string =>
  textOf({
    count: states.length,
    stores: states.map((state, i) => ({
      store: { id: i + 1, address: `10.0.1.${i + 1}:20160`, state_name: state },
      status: { capacity: '1TiB', region_count: 10 },
    })),
  });
const metricsBody = (i: number, downPeers = 0, lost: readonly number[] = []): string =>
  [
    `etcd_server_id{server_id="${pdAt(i).member_id.toString(16)}"} 1`,
    `pd_regions_status{type="down-peer-region-count"} ${downPeers}`,
    'process_start_time_seconds 1.7e+09',
    ...PDS.flatMap(({ member_id: id }, other) =>
      other === i
        ? []
        : `etcd_network_active_peers{Local="${pdAt(i).member_id.toString(16)}",Remote="${id.toString(16)}"} ${lost.includes(other) ? 0 : 1}`,
    ),
    '',
  ].join('\n');

interface Scenario {
  readonly endMs: Ms;
  /** Which member leads; null: none. */
  readonly leaderAt?: (tMs: Ms) => number | null;
  readonly killed?: readonly number[];
  readonly stores?: readonly string[];
  readonly downPeers?: number;
}

/** Three PD members that respond as PD's source says, and of which some are killed at 0. */
const play = (scenario: Scenario): readonly Moment[] => {
  const { endMs, leaderAt = () => 0, killed = [], stores = ['Up', 'Up', 'Up'], downPeers = 0 } = scenario;
  const ok = (body: string) => ({ afterMs: 3, outcome: 'ok', status: 200, body }) as const;
  return replayWatch({
    config: `clusters:
  - name: kv
    system: tikv
    members:
${PDS.map(({ name }, i) => `      - { node: ${name}, address: '10.0.0.${i + 1}:2379' }`).join('\n')}
`,
    endMs,
    killed: killed.map((i) => ({ host: `10.0.0.${i + 1}`, at: 0 })),
    respond: (target, tMs) => {
      assert.ok(target.kind === 'http');
      const { hostname, pathname } = new URL(target.url);
      const i = Number(hostname.at(-1)) - 1;
      if (killed.includes(i) && tMs >= 0) return { afterMs: 1, outcome: 'refused', status: null, body: null };
      if (pathname === '/metrics') return ok(metricsBody(i, downPeers, tMs < 0 ? [] : killed));
      const leader = leaderAt(tMs);
      if (pathname === '/pd/api/v1/leader') {
        assert.equal(target.headers?.['pd-allow-follower-handle'], 'true', 'the member responds itself');
        return ok(leader === null ? 'null' : textOf(pdAt(leader)));
      }
      if (leader === null)
        return { afterMs: 3000, outcome: 'http-status', status: 503, body: 'redirect but no leader' };
      return ok(pathname === '/pd/api/v1/members' ? membersBody : storesBody(...stores));
    },
  });
};
const lastOf = (moments: readonly Moment[]) => {
  const { status } = moments.at(-1)?.cluster ?? assert.fail();
  const why = status.why === null ? null : renderText(status.why, 'en');
  return { ...status, text: renderText(status.sentence, 'en'), reason: why };
};

void describe('TiKV', () => {
  void test('a PD member has the quota of its embedded etcd', () => {
    const sizes = 'etcd_mvcc_db_total_size_in_bytes 60\netcd_server_quota_backend_bytes 100\n';
    assert.deepEqual(fieldsIn(tikv, 'metrics', `${metricsBody(0)}${sizes}`).limits, [
      { resource: 'quota', part: '', free: 40, allowed: 100 },
    ]);
  });

  void test('reads the leader, the members and their ids without losing digits', () => {
    const id = String(pdAt(0).member_id);
    const { leader, role } = fieldsIn(tikv, 'leader', textOf(pdAt(0)));
    assert.deepEqual([leader, role], [id, 'peer']);
    assert.equal(fieldsIn(tikv, 'leader', 'null').role, 'candidate');
    assert.equal(fieldsIn(tikv, 'metrics', metricsBody(0)).memberId, id);
    assert.match(JSON.stringify(fieldsIn(tikv, 'members', membersBody).members), new RegExp(`"id":"${id}"`));
  });

  void test('whatever else responds there isn’t a member', () => {
    for (const body of ['', '{}', '[]', '<html></html>', '"member_id"', '{"member_id": -1}', 'nullable'])
      assert.equal(fieldsIn(tikv, 'leader', body).role, null, body);
  });

  void test('healthy: the leader is known from the first moment on', () => {
    const moments = play({ endMs: 5000 });
    assertStoppable(moments);
    assertCharts(moments);
    assert.deepEqual(
      new Set(moments.map(({ cluster }) => `${cluster.status.level} ${cluster.status.leader?.node}`)),
      new Set(['healthy pd-1']),
    );
    const { text, members } = lastOf(moments);
    assert.equal(text, 'kv is healthy. It can tolerate 1 PD member failure and keep its quorum.');
    assert.deepEqual(
      members.map(({ role }) => role),
      ['leader', 'follower', 'follower'],
    );
  });

  void test('TiKV nodes that are missing are named, and the cluster isn’t called working', () => {
    const { level, text, reason } = lastOf(
      play({ endMs: 0, stores: ['Up', 'Up', 'Down', 'Tombstone'], downPeers: 7 }),
    );
    assert.equal(level, 'degraded');
    assert.equal(text, 'kv is degraded, but PD has a quorum. It can tolerate 1 more PD member failure.');
    assert.equal(
      reason,
      'Active alarms: some regions have a replica that is down, store 10.0.1.3:20160 is down.',
    );
  });

  void test('two missing TiKV nodes put data at risk, and without any no write succeeds', () => {
    const shown = (...stores: string[]) => {
      const { level, text } = lastOf(play({ endMs: 0, stores }));
      return `${level}: ${text}`;
    };
    assert.equal(
      shown('Up', 'Disconnected', 'Down', 'Tombstone'),
      'at-risk: Some data of kv may be unavailable: 2 of the nodes that hold it are down.',
    );
    assert.equal(
      shown('Disconnected', 'Disconnected', 'Disconnected'),
      'lost: kv can’t accept writes: all nodes that hold its data are down.',
    );
  });

  void test('a killed leader is replaced, and until then none is shown', () => {
    const moments = play({
      endMs: 12_000,
      killed: [0],
      leaderAt: (tMs) => (tMs < 3000 ? 0 : tMs < 7000 ? null : 1),
    });
    const leaderAt = (from: Ms, to: Ms) => [
      ...new Set(
        moments.flatMap(({ tMs, cluster }) =>
          tMs > from && tMs < to ? String(cluster.status.leader?.node) : [],
        ),
      ),
    ];
    assert.deepEqual(
      [leaderAt(-2000, 0), leaderAt(2500, 7000), leaderAt(8500, 12_000)],
      [['pd-1'], ['null'], ['pd-2']],
    );
    assert.equal(lastOf(moments).level, 'at-risk');
  });

  void test('without a majority or a leader, transactions get no timestamps', () => {
    const lost = lastOf(play({ endMs: 5000, killed: [0, 1], leaderAt: (tMs) => (tMs < 0 ? 0 : null) }));
    assert.deepEqual(
      [lost.level, lost.text],
      [
        'lost',
        'PD of kv has lost quorum, so transactions get no timestamps: 1 of 3 PD members is up, 2 required.',
      ],
    );
    const leaderless = lastOf(play({ endMs: 15_000, leaderAt: (tMs) => (tMs < 0 ? 0 : null) }));
    assert.deepEqual(
      [leaderless.level, leaderless.text],
      ['lost', 'PD of kv has no leader, so transactions get no timestamps.'],
    );
  });
});
