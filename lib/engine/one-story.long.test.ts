import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { startReceiver } from '#bench/harness/receiver.ts';
import { EmbedSchema } from '#lib/embeds/api/schema.ts';
import { IncidentPageSchema, IncidentsSchema } from '#lib/incidents/api/schema.ts';
import { PageSchema, PublicStatusSchema } from '#lib/status-pages/api/schema.ts';
import { ClustersSchema } from '#lib/status/schema.ts';
import { turningPoints } from '#lib/view/client/turning-points.ts';

import { read, startQuorate } from './testdata/quorate.ts';
import {
  EPISODE_MS,
  faultsAt,
  randomEpisodes,
  RESTART_MS,
  simulateHistory,
} from './testdata/simulated-history.ts';

// Everything that tells whether writes failed is compared with the cluster's page, and that with what was simulated.

const episodes = await randomEpisodes();
const END_MS = episodes.length * EPISODE_MS;
const WALL = Math.floor(Date.now() / 60_000) * 60_000 - END_MS - 60_000;
const iso = (tMs: number): string => new Date(WALL + tMs).toISOString();
const since = (instant: string): number => Date.parse(instant) - WALL;

const receiver = await startReceiver();
const settings = {
  notify: {
    route: { receiver: 'all', group_by: ['...'], group_wait: '1s', group_interval: '5s' },
    receivers: [{ name: 'all', webhook_configs: [{ url: receiver.url }] }],
  },
  objectives: [{ name: 'kv', indicator: { kind: 'cluster', cluster: 'kv' }, target: 99 }],
};
const { monitor, recorded } = await simulateHistory(episodes, WALL, settings, 'objective:bad_events');
const events = (await monitor?.reader.eventsAfter('0', 1_000_000)) ?? [];
await monitor?.stop();
await receiver.stop();
const quorate = await startQuorate({
  // A status page needs a cluster of that name.
  config: 'heartbeats: [{ name: kv, tcp: {}, static_configs: [{ targets: ["127.0.0.1:1"] }] }]',
  history: { events: events.map(({ actor: _actor, ...event }) => event) },
});
after(() => quorate.stop());

const delivered = receiver.received.flatMap(({ body }) =>
  body.alerts.map(({ labels, status, startsAt, endsAt }) => ({
    name: labels.alertname,
    status,
    fromMs: since(startsAt),
    toMs: since(endsAt),
  })),
);

const pageAt = async (tMs: number) => {
  const { clusters } = await read(ClustersSchema, `GET /api/clusters?at=${iso(tMs)}`);
  const { verdict } = clusters[0] ?? assert.fail(`no cluster at ${tMs}`);
  const effects = (verdict.findings ?? []).map(({ effect }) => effect);
  const writes = effects.includes('stops-writes')
    ? 'fail'
    : effects.includes('stops-some-writes')
      ? 'some fail'
      : 'work';
  return { verdict, writes, fails: writes !== 'work' };
};

const isRestarting = (tMs: number, afterMs = 0): boolean =>
  episodes.some(
    ({ restartMs }) =>
      restartMs !== null && tMs >= restartMs - 1000 && tMs <= restartMs + RESTART_MS + afterMs,
  );

const MOMENTS: ({ tMs: number } & Awaited<ReturnType<typeof pageAt>>)[] = [];
for (let tMs = 5000; tMs < END_MS; tMs += 5000)
  if (!isRestarting(tMs, 1000)) MOMENTS.push({ tMs, ...(await pageAt(tMs)) });
const about = (tMs: number): string => `at ${tMs}: ${JSON.stringify(episodes[Math.floor(tMs / EPISODE_MS)])}`;

const uptimeAt = async (tMs: number, rangeMs: number) => {
  const panel = await read(EmbedSchema, `GET /embed/uptime/data?at=${iso(tMs)}&range=${rangeMs / 1000}s`);
  return (panel.panel === 'uptime' ? panel.clusters[0] : undefined) ?? assert.fail();
};
const uptimes = await Promise.all(episodes.map(({ fromMs }) => uptimeAt(fromMs + EPISODE_MS, EPISODE_MS)));
const outages = uptimes.flatMap((each) => each.outages.toReversed());
const isInOutage = (tMs: number, graceMs = 0): boolean =>
  outages.some(({ from, to }) => tMs >= since(from) && tMs < since(to) + graceMs);

const failsAt = (tMs: number): boolean =>
  faultsAt(episodes, tMs).some((fault) => fault.endsWith('writes-fail') || fault === 'quorum-lost');

test('the page says that writes fail when they do, and only then', () => {
  const steady = MOMENTS.filter(
    ({ tMs }) =>
      [5000, 10_000, 15_000].every((ms) => failsAt(tMs - ms) === failsAt(tMs)) && !isRestarting(tMs, 15_000),
  );
  for (const { tMs, fails } of steady) assert.equal(fails, failsAt(tMs), about(tMs));
  assert.equal(new Set(steady.map(({ writes }) => writes)).size, 3);
});

test('uptime and its panel count the same times', async () => {
  for (const { tMs, fails, writes } of MOMENTS) {
    // A page of the past shows what was known then. An outage that is confirmed later counts from when it began.
    const next = MOMENTS.find((each) => each.fails && each.tMs > tMs);
    const isConfirmedLater = next !== undefined && since(next.verdict.since) <= tMs;
    assert.equal(isInOutage(tMs), fails || isConfirmedLater, about(tMs));
    if (isConfirmedLater && !fails) assert.ok(failsAt(tMs), about(tMs));
    if (tMs % 20_000 !== 0) continue;
    const { level, isPartlyLost } = await uptimeAt(tMs, 60_000);
    assert.deepEqual(
      [level === 'lost', isPartlyLost === true],
      [writes === 'fail', writes === 'some fail'],
      about(tMs),
    );
  }
  for (const { uptime, outages: own } of uptimes) assert.equal(uptime === 1, own.length === 0);
});

test('the status page lists the same outages', async () => {
  const body = { slug: 'kv', title: 'KV', isPublished: true, components: [{ cluster: 'kv', name: 'KV' }] };
  await read(PageSchema, 'POST /api/status-pages', { body });
  const page = await read(PublicStatusSchema, 'GET /status/kv/data');
  const listed = page.outages.filter(({ from }) => since(from) < END_MS);
  assert.ok(listed.length >= Math.min(outages.length, 19));
  assert.deepEqual(
    listed,
    outages
      .map((each) => ({ component: 'KV', ...each }))
      .toReversed()
      .slice(0, listed.length),
  );
  assert.ok((page.components[0]?.uptimePercent ?? 100) < 100);
});

test('the objective counts the same times', async () => {
  assert.ok(recorded.some(({ value }) => value > 0));
  for (const { at, value } of recorded) {
    const [before, now] = [await pageAt(at - WALL - 1500), await pageAt(at - WALL)];
    if (before.fails === now.fails) assert.equal(value > 0, now.fails, about(at - WALL));
  }
});

test('while writes fail, a critical incident is open, and no summary says that all works', async () => {
  for (const { tMs, verdict } of MOMENTS.filter(({ fails }) => fails)) {
    if (since(verdict.since) > tMs - 1000) continue;
    const { incidents } = await read(IncidentsSchema, `GET /api/incidents?at=${iso(tMs)}`);
    const open = incidents.filter(({ state }) => state === 'open');
    assert.deepEqual(
      open.map(({ severity }) => severity),
      ['critical'],
      about(tMs),
    );
    for (const { title, impact, cause, next } of [verdict.summary, ...open.map(({ summary }) => summary)]) {
      const said = [title, ...impact, ...cause].map(({ text }) => text).join(' ');
      assert.match(said, /can’t accept writes|Some writes to kv fail/, about(tMs));
      assert.doesNotMatch(said, /still work|but working|is healthy|can tolerate|In maintenance/, about(tMs));
      assert.ok(next !== null, about(tMs));
    }
  }
});

test('an incident that has ended tells of an outage or of diverged data if there was either, and only then', async () => {
  const { incidents } = await read(IncidentsSchema, `GET /api/incidents?at=${iso(END_MS)}`);
  assert.ok(incidents.length > 3);
  for (const { since: began, endedAt, severity, summary } of incidents) {
    const hadOutage = outages.some(({ from }) => from >= began && from <= (endedAt ?? assert.fail(began)));
    const said = [summary.title, ...summary.impact].map(({ text }) => text).join(' ');
    const hadDiverged = MOMENTS.some(
      ({ tMs, verdict }) =>
        tMs >= since(began) &&
        tMs <= since(endedAt ?? '') &&
        verdict.findings?.some(({ effect }) => effect === 'harms-data'),
    );
    const told = [
      severity === 'critical',
      /couldn’t accept writes|writes to kv failed/.test(said),
      summary.title.text.includes('had different data'),
    ];
    assert.deepEqual(
      told,
      [hadOutage || hadDiverged, hadOutage, hadDiverged],
      `${said} ${about(since(began))}`,
    );
  }
});

test('the beginning of each outage is a turning point of its incident', async () => {
  const { incidents } = await read(IncidentsSchema, `GET /api/incidents?at=${iso(END_MS)}`);
  for (const { id, since: began, endedAt } of incidents) {
    const first = outages.find(({ from }) => from >= began && from <= (endedAt ?? ''));
    const page = await read(IncidentPageSchema, `GET /api/incidents/${id}?at=${iso(END_MS)}`);
    const told = turningPoints(page).find(
      ({ event }) => event?.kind === 'cluster.level' && event.severity === 'critical',
    );
    assert.equal(told?.at, first?.from, about(since(began)));
  }
});

test('each lasting outage is paged, and nothing else is paged as one', () => {
  const pages = delivered.filter(({ name }) => name === 'WritesFailing' || name === 'QuorumLost');
  for (const { fromMs } of pages) assert.ok(isInOutage(fromMs, 6000), about(fromMs));
  const ended = pages.filter(({ status }) => status === 'resolved');
  for (const { from, to } of outages.filter((each) => since(each.to) - since(each.from) > 15_000))
    assert.ok(
      ended.some(({ fromMs, toMs }) => fromMs <= since(to) && toMs >= since(to) - 1000),
      about(since(from)),
    );
});

test('a maintenance alone sends nothing, and a member that falls behind during one is reported', async () => {
  const sentIn = (episode: number) =>
    delivered.filter(({ fromMs }) => Math.floor(fromMs / EPISODE_MS) === episode);
  assert.deepEqual(sentIn(0), []);
  assert.deepEqual((await read(IncidentsSchema, `GET /api/incidents?at=${iso(EPISODE_MS)}`)).incidents, []);
  assert.ok(sentIn(1).some(({ name }) => name === 'QuorumAtRisk'));
  const causes = MOMENTS.filter(({ tMs }) => Math.floor(tMs / EPISODE_MS) === 1).map(
    ({ verdict }) => verdict.why?.text,
  );
  assert.ok(causes.includes('Replication lag on n3.'), causes.join());
});
