import assert from 'node:assert/strict';
import { test } from 'node:test';

import { readAlerts } from '#lib/alerting/api/alerts.ts';
import { engine as idle } from '#lib/engine/testdata/engine.ts';
import { configOf, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import { createDiagnoser } from '#lib/diagnosis/diagnoser.ts';
import { EPOCH, playMonitor } from '#lib/diagnosis/testdata/monitor.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { Engine } from '#lib/engine/handle.ts';
import { createHistoryReads } from '#lib/events/service/history.ts';
import { createPastService } from '#lib/metrics/service/past-numbers.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { runSync } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { readCluster, readClusters, readNodes, readStatus } from './read.ts';
import { snapshot } from './snapshot.ts';

/** Measurements that aren't stored, or less often than they are shown. All other fields must agree. */
const MEASURED = new Set([
  'readingAgeMs',
  'basis',
  'observedAt',
  'mostSuspect',
  'commit',
  'peers',
  'isLagging',
  'lastIndex',
  'lastKnownIndex',
  'truncation',
  'performance',
  'stallSeconds',
  'deliveries', // only attempts to send are stored, which `notification` has
  'description', // of an alert: stored when it fires, while live it follows the diagnosis
]);
/** The same is true of these annotations. */
const withoutCause = ({ cause: _cause, next_step: _next, ...others }: Record<string, string>) => others;
const SUSPECT_PHI = 3;
const recorded = (shown: unknown): unknown =>
  JSON.parse(
    JSON.stringify(shown, (key, value) => {
      if (key === 'annotations') return withoutCause(value);
      return MEASURED.has(key) ? undefined : key === 'phi' ? Number(value) >= SUSPECT_PHI : value;
    }),
  );

const SILENCE = { id: null, expected: null, actor: 'ann' };
const silenceFrom = (startsAt: Ms) => ({
  matchers: [{ name: 'node', op: '=' as const, value: 'kv-3' }],
  startsAt,
  endsAt: startsAt + 10_000,
  createdBy: 'ann',
  comment: 'new disk',
});

/** What the pages show of one time; null: now. */
const pagesAt = async (at: Ms | null) => {
  const options = { lang: 'en', at } as const;
  const alerts = { state: null, cluster: null, incident: null, limit: 100, cursor: null };
  return {
    clusters: await readClusters(options),
    cluster: await readCluster('kv', options),
    nodes: await readNodes(options),
    alerts: await readAlerts({ ...options, ...alerts }),
    monitor: (await readStatus(options)).monitor,
  };
};

test('a past time shows what was shown live at that time', async () => {
  const data = await start(freshFolder(), configOf(''), EPOCH);
  const { reader, samples, alerting } = data;
  let events: NewEvent[] = [];
  const isCut = (now: Ms): boolean => now >= 30_000 && now < 60_000;
  const monitor = playMonitor({
    answers: (node, now) => (isCut(now) && ['kv-3', 'kv-4', 'kv-5'].includes(node) ? 'refused' : 'ok'),
    hears: (_node, peer, now) => !isCut(now) || ['kv-1', 'kv-2'].includes(peer),
    store: (effects) => {
      events.push(...effects.events);
      for (const batch of effects.series) samples.appender().append(batch);
    },
  });
  const diagnoser = createDiagnoser(monitor.state);
  const remote = {
    ...idle,
    history: createHistoryReads(reader),
    past: createPastService(async (...which) => runSync(samples.select(...which))),
    alerts: { ...alerting.alerts, silences: async () => alerting.alerts.silences() },
    detection: { ...idle.detection, changesSince: async (version: number) => monitor.changesSince(version) },
  };
  setEngine(remote as unknown as Engine);

  const shown: Awaited<ReturnType<typeof pagesAt>>[] = [];
  for (let second = 0; second < 90; second += 1) {
    monitor.run(1000, (at) => {
      for (const event of diagnoser.evaluate(at)) monitor.emit(event);
    });
    const due = events;
    events = [];
    await data.append(due);
    await data.advance(1000);
    if (second === 45) await alerting.alerts.silence({ ...SILENCE, draft: silenceFrom(data.clock.now) });
    if (second % 3 === 0) shown.push(await pagesAt(null));
  }

  const levels = new Set(shown.map(({ cluster }) => cluster.verdict.level));
  assert.ok(levels.has('healthy') && levels.has('lost'));
  assert.ok(shown.some(({ alerts }) => alerts.counts.critical > 0));
  assert.ok(shown.some(({ alerts }) => alerts.counts.suppressed > 0));
  for (const live of shown)
    assert.deepEqual(recorded(await pagesAt(Date.parse(live.clusters.at))), recorded(live), live.clusters.at);
  await data.stop();
});

test('a restarted monitor replaces everything that the previous one reported', async () => {
  const changes = await idle.detection.changesSince(0);
  const [node] = changes.nodes;
  assert.ok(node !== undefined);
  const nodesAfter = async (boot: string, version: number, id: string): Promise<string[]> => {
    const named = { ...node, status: { ...node.status, id } };
    const changesSince = async (since: number) => ({
      ...changes,
      boot,
      version,
      nodes: since < version ? [named] : [],
    });
    const engine: Engine = { ...idle, detection: { ...idle.detection, changesSince } };
    return [...(await snapshot(engine, null).state()).nodes.keys()];
  };
  assert.deepEqual(await nodesAfter('first', 5, 'a'), ['a']);
  assert.deepEqual(await nodesAfter('first', 6, 'b'), ['a', 'b']);
  assert.deepEqual(await nodesAfter('second', 9, 'c'), ['c'], 'its versions are already higher');
});
