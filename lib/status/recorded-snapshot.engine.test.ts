import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ALL_ACTIVE } from '#lib/alerting/testdata/all-active.ts';
import { withSparks } from '#lib/detection/api/recorded-state.ts';
import { engine as idle } from '#lib/engine/testdata/engine.ts';
import type { Engine } from '#lib/engine/handle.ts';
import { projectionFromJson, projectionToJson } from '#lib/events/projection.ts';
import type { AlertStatus, ClusterStatus, NodeStatus, Projection } from '#lib/events/projection.ts';
import { openIncidents } from '#lib/incidents/api/incidents.ts';
import { renderText } from '#lib/messages/render.ts';
import { scrapeTargetsAt } from '#lib/metrics/api/scrape-targets.ts';
import type { PastNumbers } from '#lib/metrics/service/past-numbers.ts';
import type { Event } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';
import { addedTargetsAt } from '#lib/targets/api/targets.ts';

import { clusterRowDto } from './dto.ts';
import { snapshot } from './snapshot.ts';
import type { Snapshot } from './snapshot.ts';

const AT = Date.parse('2026-01-31T12:00:00Z');
const MINUTE = 60_000;

const base = projectionFromJson(await idle.history.projectionAt(AT));
const [someNode, someCluster] = [base.nodes.get('x'), base.clusters.get('x')];
assert.ok(someNode !== undefined && someCluster !== undefined);
const node = (id: string, changes: Partial<NodeStatus> = {}): NodeStatus => ({
  ...someNode,
  id,
  name: id,
  ...changes,
});
const kv = (changes: Partial<ClusterStatus> = {}): ClusterStatus => ({
  ...someCluster,
  id: 'kv',
  name: 'kv',
  members: ['a', 'b', 'c'].flatMap((id) => someCluster.members.map((member) => ({ ...member, node: id }))),
  ...changes,
});

interface Past {
  readonly projection?: Partial<Projection>;
  readonly numbers?: Partial<PastNumbers>;
  /** φ by seconds before `AT`; null: the series ended. */
  readonly phi?: readonly (readonly [secondsBefore: number, phi: number | null])[];
  /** Newest first. */
  readonly events?: readonly Event[];
}

const SECOND = 1000;
const PAGE = 2;
/** What is shown of `AT`, given what the monitor stored. Its event log has pages of two events. */
const recorded = (
  { projection = {}, numbers = {}, phi = [], events = [] }: Past,
  parts: Partial<Engine> = {},
) => {
  const json = projectionToJson({
    ...base,
    nodes: new Map(['a', 'b', 'c'].map((id) => [id, node(id)])),
    clusters: new Map([['kv', kv()]]),
    ...projection,
  });
  const reads = { projections: 0, pages: 0 };
  const history: Partial<Engine['history']> = {
    projectionAt: async () => {
      reads.projections += 1;
      return json;
    },
    readEvents: async ({ from, to }, _limit, cursor) => {
      reads.pages += 1;
      const start = Number(cursor ?? 0);
      const all = events.filter(({ at }) => at >= (from ?? -Infinity) && at <= (to ?? Infinity));
      const end = start + PAGE;
      return { events: all.slice(start, end), next: end < all.length ? String(end) : null };
    },
  };
  const stored = numbers;
  const past: Engine['past'] = {
    numbers: async (at) => ({ ...(await idle.past.numbers(at)), ...stored }),
    phi: async (_node, from, to) =>
      phi
        .map(([before, value]) => ({ at: AT - before * SECOND, phi: value }))
        .filter(({ at }) => at >= from && at <= to),
  };
  const engine: Engine = { ...idle, past, history: { ...idle.history, ...history }, ...parts };
  return {
    engine,
    shown: {
      ...snapshot(engine, AT),
      scrapeTargets: () => scrapeTargetsAt(engine, AT),
      incidents: () => openIncidents(engine, AT),
      addedTargets: () => addedTargetsAt(engine, AT),
    },
    reads,
  };
};

test('the page of a node has the measurements that are stored, and what is unknown stays unknown', async () => {
  const numbers = {
    silentSeconds: new Map([['a', 3]]),
    timeToDownSeconds: new Map([['a', 12.5]]),
    rttSeconds: new Map([['a', 0.25]]),
    probed: new Map([
      ['a', { at: AT - 2000, ok: true }],
      ['b', { at: AT - 1000, ok: false }],
    ]),
  };
  const { shown } = recorded({ numbers });
  const detailOf = async (id: string) => (await shown.node(id)) ?? assert.fail(id);
  const detail = await detailOf('a');
  assert.partialDeepStrictEqual(detail, {
    at: AT,
    silentMs: 3000,
    timeToDownMs: 12_500,
    timeToSuspectMs: null,
    recent: [{ at: AT - 2000, outcome: 'ok', rttMs: 250, error: null }],
  });
  assert.equal(renderText(detail.explain, 'en').replaceAll('\u00a0', ' '), 'Last heartbeat 3 s earlier.');
  const failed = await detailOf('b');
  assert.deepEqual([failed.recent, failed.silentMs, failed.timeToDownMs], [[], null, null]);
  assert.equal(renderText(failed.explain, 'en'), 'State at that time.');
  assert.equal(await shown.node('nobody'), null);
  const targets = await shown.heartbeatTargets();
  assert.deepEqual(
    targets.map(({ node: id, job, url, last }) => [id, job, url, last?.outcome]),
    [
      ['a', 'kv', null, 'ok'],
      ['b', 'kv', null, undefined],
      ['c', 'kv', null, undefined],
    ],
  );
});

test('writes that a write check had confirmed are shown as working, and those that nothing showed as not checked', async () => {
  const writesAt = async (numbers: Partial<PastNumbers>) => {
    const clusters = new Map([
      ['kv', kv({ leader: { state: 'one', node: 'a', term: null, since: 0, claims: [] } })],
    ]);
    const subjects = await recorded({ projection: { clusters }, numbers }).shown.subjects();
    const cluster = subjects.clusters.get('kv') ?? assert.fail();
    const { writes, writeMs } = clusterRowDto(cluster, { ...subjects, strips: new Map() }, 'en');
    return [writes, writeMs];
  };
  assert.deepEqual(await writesAt({ writeSeconds: new Map([['kv', 0.012]]) }), ['confirmed', 12]);
  assert.deepEqual(await writesAt({ reportsWaiting: new Map([['kv', 1]]) }), ['expected', undefined]);
  assert.deepEqual(await writesAt({}), ['unchecked', undefined]);
});

test('a node is shown as silent since its last heartbeat, if its silence stood out', async () => {
  const phi = new Map([
    ['a', 1.2],
    ['b', 0.9],
    ['c', 5],
  ]);
  const silentSeconds = new Map([
    ['a', 7.5],
    ['b', 2],
  ]);
  const { shown } = recorded({
    numbers: { phi, silentSeconds, probed: new Map([['a', { at: AT - 5000, ok: true }]]) },
  });
  const { nodes } = await shown.state();
  assert.deepEqual(
    [...nodes.values()].map(({ silentSince }) => silentSince),
    [AT - 12_500, null, null],
    'the silence of `a` was measured five seconds before',
  );
});

/** φ of the most suspect member, as runs of equal steps: `2×null 3×1.5`. */
const sparkOf = async (phi: Past['phi'] = []): Promise<string> => {
  const limits = new Map([
    ['a', 16],
    ['b', 8],
  ]);
  const numbers = {
    phi: new Map([
      ['a', 4],
      ['b', 3],
      ['c', 9],
    ]),
    downLimit: limits,
  };
  const { engine, shown } = recorded({ numbers, phi });
  const [cluster] = await withSparks(engine, [...(await shown.state()).clusters.values()], AT);
  const most = cluster?.mostSuspect;
  assert.deepEqual([most?.node, most?.phi, most?.downLimit], ['b', 3, 8], 'the closest to its limit');
  const runs: { value: number | null; steps: number }[] = [];
  for (const value of most?.spark ?? []) {
    const last = runs.at(-1);
    if (last?.value === value) last.steps += 1;
    else runs.push({ value, steps: 1 });
  }
  assert.equal(most?.spark.length, 60);
  return runs.map(({ value, steps }) => `${steps}×${value}`).join(' ');
};

test('the curve of suspicion covers five minutes in steps of 5 s, with gaps where nothing was measured', async () => {
  assert.equal(await sparkOf(), '60×null');
  // A sample is the highest φ since the one before, up to 15 s earlier.
  assert.equal(
    await sparkOf([
      [60, 1],
      [45, 2],
      [30, 3],
      [15, null],
      [0, 5],
    ]),
    '45×null 3×1 3×2 3×3 3×null 3×5',
  );
  assert.equal(await sparkOf([[10, 4]]), '55×null 5×4', 'the next sample is still to come');
  assert.equal(await sparkOf([[250, 7]]), '7×null 5×7 48×null');
});

const alert = (id: string, firedAt: Ms | null): [string, AlertStatus] => [
  id,
  {
    id,
    ruleId: 'r',
    rule: 'Down',
    state: firedAt === null ? 'pending' : 'firing',
    severity: 'critical',
    labels: { node: id },
    annotations: {},
    since: AT - 180 * MINUTE,
    firedAt,
    value: 1,
    limit: null,
    forMs: 0,
  },
];
const notified = (minutesBefore: number, alerts: readonly string[], changes: Partial<Event> = {}): Event => ({
  id: String(1_000_000 - minutesBefore),
  key: `k-${minutesBefore}`,
  at: AT - minutesBefore * MINUTE,
  kind: 'notification.sent',
  severity: 'info',
  monitor: 'm',
  actor: null,
  cluster: null,
  node: null,
  title: { code: 'notification.sent', params: {} },
  detail: { receiver: 'ops', alerts: [...alerts] },
  ...changes,
});

test('each firing alert has the last notification about it, and none of an earlier time that it fired', async () => {
  const failed = notified(40, ['late'], {
    kind: 'notification.failed',
    title: { code: 'notification.given-up', params: {} },
    detail: { receiver: 'pager', alerts: ['late'], error: 'HTTP 500' },
  });
  const events = [
    notified(20, ['other']),
    notified(30, ['early']),
    failed,
    notified(50, ['late', 'early']),
    notified(130, ['again']),
    notified(24 * 60 + 1, ['old']),
  ];
  const alerts = new Map([
    alert('early', AT - 60 * MINUTE),
    alert('late', AT - 60 * MINUTE),
    alert('again', AT - 120 * MINUTE),
    alert('old', AT - 3000 * MINUTE),
    alert('pending', null),
  ]);
  const { shown } = recorded({ projection: { alerts }, events });
  assert.deepEqual(
    (await shown.alerts(ALL_ACTIVE)).alerts.map(({ status, notification }) => [
      status.id,
      notification && [notification.state, notification.receiver, notification.at, notification.error],
    ]),
    [
      ['early', ['sent', 'ops', AT - 30 * MINUTE, null]],
      ['late', ['failed', 'pager', AT - 40 * MINUTE, 'HTTP 500']],
      ['again', null],
      ['old', null],
      ['pending', null],
    ],
  );
  const few = recorded({ projection: { alerts: new Map([alert('early', AT - 60 * MINUTE)]) }, events });
  await few.shown.alerts(ALL_ACTIVE);
  assert.equal(few.reads.pages, 1, 'no more of the log is read than needed');
});

test('the log position of a cluster is that of its time, and advances only if a sample shows it', async () => {
  const at = async (advancing: boolean) => {
    const numbers = {
      commit: new Map([['kv', { index: 41, advancing }]]),
      commitIndex: new Map([['kv/a', 41]]),
      appliedIndex: new Map([['kv/a', 40]]),
      lag: new Map([['kv/a', 1]]),
      lagSeconds: new Map(),
    };
    return (await recorded({ numbers }).shown.state()).clusters.get('kv');
  };
  const cluster = await at(true);
  assert.deepEqual(cluster?.commit, { index: '41', advancing: true, advancedAt: null });
  assert.deepEqual(
    cluster?.members.map(({ node: id, commitIndex, appliedIndex, lag }) => [
      id,
      commitIndex,
      appliedIndex,
      lag,
    ]),
    [
      ['a', '41', '40', 1],
      ['b', null, null, null],
      ['c', null, null, null],
    ],
  );
  assert.equal((await at(false))?.commit?.advancing, null, 'a single sample can’t tell that it stands still');
});

test('the requests of a page share one read, and a failed read is tried again', async () => {
  const { shown, reads } = recorded({});
  await Promise.all([shown.state(), shown.places(), shown.incidents(), shown.health()]);
  assert.equal(reads.projections, 1);
  let isBroken = true;
  const parts: Partial<Engine> = {
    past: {
      ...idle.past,
      numbers: (at) => (isBroken ? Promise.reject(new Error('busy')) : idle.past.numbers(at)),
    },
  };
  const flaky: Snapshot = recorded({}, parts).shown;
  await assert.rejects(flaky.state(), /busy/);
  isBroken = false;
  assert.equal((await flaky.state()).nodes.size, 3);
});

test('the monitor is shown as it was, but its disk and threads as they are', async () => {
  const monitor = {
    degraded: true,
    reasons: [{ code: 'monitor.watch-away', params: {} }],
    isolatedSince: AT - 1000,
    configError: null,
  };
  const data: Engine['data'] = {
    ...idle.data,
    status: async () => ({
      ...(await idle.data.status()),
      disk: { freeBytes: 7, behindMs: 5000, error: 'full' },
    }),
  };
  const health = await recorded({ projection: { monitor } }, { data }).shown.health();
  assert.deepEqual(
    [health.at, health.isReady, health.monitor, health.data.disk],
    [AT, true, { ...monitor, stallSeconds: null }, { freeBytes: 7, behindMs: 0, error: null }],
  );
});
