import assert from 'node:assert/strict';
import { mkdtempDisposableSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import type { HeartbeatTarget } from '#lib/detection/live.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { Engine } from '#lib/engine/handle.ts';
import { engine as idle } from '#lib/engine/testdata/engine.ts';
import type { IncidentStatus } from '#lib/events/projection.ts';
import { createHistoryReads } from '#lib/events/service/history.ts';
import type { Event, EventKind, JsonObject } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';

import { keptForIncidents } from '../service/kept-events.ts';
import { readIncident, readIncidents } from './incidents.ts';
import type { IncidentPageDto } from './schema.ts';

after(() => setEngine(idle));

const live = await idle.detection.changesSince(0);
const [cluster] = live.clusters;
assert.ok(cluster !== undefined);
const quorum = {
  voters: 3,
  quorumSize: 2,
  rule: 'majority',
  alive: { optimistic: 3, pessimistic: 3 },
  margin: { optimistic: 1, pessimistic: 1 },
  zones: [],
} as const;

/** The seconds after the start of the incident. */
const START = live.at - 3_600_000;
const second = (seconds: number): Ms => START + seconds * 1000;

const event = (seconds: number, kind: EventKind, detail: JsonObject = {}): Event => ({
  id: String(1000 + seconds * 10),
  key: `k-${seconds}-${kind}`,
  at: second(seconds),
  kind,
  severity: 'warning',
  monitor: 'm',
  actor: null,
  cluster: 'x',
  node: null,
  title: { code: 'incident.note', params: { note: kind } },
  detail,
});

/** The page of an incident of cluster `x`, given what was logged. */
const pageOf = async (
  events: readonly Event[],
  changes: Partial<IncidentStatus> = {},
  targets: readonly HeartbeatTarget[] = [],
  lang: 'en' | 'zh' = 'en',
): Promise<IncidentPageDto> => {
  const incident: IncidentStatus = {
    id: '7',
    severity: 'critical',
    since: START,
    endedAt: null,
    clusters: ['x'],
    nodes: ['x'],
    news: [],
    next: null,
    correction: null,
    owner: null,
    ...changes,
  };
  const readEvents: Engine['history']['readEvents'] = async ({ from, to, kinds }) => ({
    events: events.filter(
      ({ at, kind }) =>
        at >= (from ?? -Infinity) &&
        at <= (to ?? Infinity) &&
        (kinds.length === 0 || kinds.some((each) => each === kind)),
    ),
    next: null,
  });
  setEngine({
    ...idle,
    incidents: { ...idle.incidents, list: async () => ({ open: [incident], count: 1 }) },
    detection: {
      ...idle.detection,
      heartbeatTargets: async () => [...targets],
      changesSince: async () => ({
        ...live,
        boot: 'incidents',
        clusters: [{ ...cluster, status: { ...cluster.status, quorum } }],
      }),
    },
    history: { ...idle.history, readEvents },
  });
  return readIncident('7', { at: null, lang });
};
const leaderlessSeconds = async (
  events: readonly (readonly [number, EventKind])[],
  endedAt: Ms | null = null,
): Promise<number | undefined> => {
  const { impacts } = await pageOf(
    events.map(([seconds, kind]) => event(seconds, kind)),
    { endedAt },
  );
  return impacts[0] && impacts[0].leaderlessMs / 1000;
};

test('the title of an incident that is over says its worst consequence, in the past tense', async () => {
  const titleOf = async (changes: Partial<IncidentStatus>) =>
    (await pageOf([], { endedAt: second(9), ...changes })).title.text;
  assert.equal(await titleOf({}), 'x had an outage.');
  assert.equal(await titleOf({ severity: 'warning' }), 'x was degraded.');
  assert.equal(await titleOf({ clusters: ['x', 'y'] }), '2 clusters were affected.');
});

test('the time without a leader is the sum of all gaps during the incident', async () => {
  const gaps = [
    [1, 'leader.lost'],
    [3, 'leader.elected'],
    [10, 'leader.lost'],
    [11, 'leader.lost'],
    [14, 'leader.elected'],
    [15, 'leader.elected'],
  ] as const;
  assert.equal(await leaderlessSeconds([]), 0);
  assert.equal(await leaderlessSeconds(gaps), 6);
  assert.equal(await leaderlessSeconds(gaps, second(12)), 4, 'the second gap outlasts it');
  assert.equal(await leaderlessSeconds([[3600 - 20, 'leader.lost']]), 20, 'there is still none');
  const next = [
    [25, 'leader.lost'],
    [27, 'leader.elected'],
  ] as const;
  assert.equal(await leaderlessSeconds([...gaps, ...next], second(20)), 6, 'a later gap is no part of it');
});

const cause = (kind: string, ...subjects: readonly string[]) => ({
  kind,
  subjects: [...subjects],
  others: [],
  place: null,
});
const hypothesis = (of: ReturnType<typeof cause>, share: number) => ({
  cause: of,
  priorDb: -20,
  for: [30],
  against: [],
  scoreDb: 10,
  share,
});
const diagnosis = (
  seconds: number,
  causes: readonly ReturnType<typeof cause>[],
  more: JsonObject = {},
): Event =>
  event(seconds, 'diagnosis.changed', {
    ranking: {
      certainty: 'inferred',
      alike: [],
      hypotheses: causes.map((each, i) => hypothesis(each, i === 0 ? 0.9 : 0.1)),
      evidence: [],
      observations: 12,
      nextProbe: null,
      ...more,
    },
  });
const explained = async (
  events: readonly Event[],
  changes?: Partial<IncidentStatus>,
): Promise<readonly [string | undefined, string | undefined]> => {
  const { explanation } = await pageOf(events, changes);
  return [explanation?.cause.text, explanation?.at];
};
const at = (seconds: number): string => new Date(second(seconds)).toISOString();

test('the explanation is the diagnosis that covers the most nodes, and the latest of equal ones', async () => {
  const one = diagnosis(5, [cause('process-gone', 'kv-1')]);
  const two = diagnosis(8, [cause('process-gone', 'kv-1', 'kv-2')]);
  const more = diagnosis(9, [cause('process-gone', 'kv-1', 'kv-2')]);
  const fewer = diagnosis(30, [cause('process-gone', 'kv-2')]);
  assert.deepEqual(await explained([one, two, more, fewer]), ['kv-1, kv-2: process crashed', at(9)]);
  assert.deepEqual(await explained([one, two, more, fewer], { endedAt: second(8) }), [
    'kv-1, kv-2: process crashed',
    at(8),
  ]);
  const alike = diagnosis(7, [cause('process-gone', 'kv-1')], { alike: ['kv-3', 'kv-4'] });
  assert.deepEqual(await explained([two, alike]), ['kv-1, kv-3, kv-4: process crashed', at(7)]);
  assert.deepEqual(await explained([]), [undefined, undefined]);
});

test('the explanation is about what the incident reports, even if another diagnosis covers more nodes', async () => {
  const disk = diagnosis(5, [cause('disk-full', 'kv-1')]);
  const slow = diagnosis(6, [cause('slow', 'kv-1', 'kv-2', 'kv-3')]);
  const news = [{ code: 'cause.disk-full', params: { nodes: 'kv-1', count: 1, sinceAt: at(0) } }];
  assert.deepEqual(await explained([disk, slow], { news }), ['kv-1: disk full', at(5)]);
  assert.deepEqual(await explained([disk, slow]), ['kv-1, kv-2, kv-3: slow', at(6)]);
});

test('a diagnosis that an earlier version logged in another format is left out', async () => {
  const old = event(5, 'diagnosis.changed', { ranking: { hypotheses: 'process-gone' } });
  const empty = diagnosis(6, []);
  assert.deepEqual(await explained([old, empty, event(7, 'diagnosis.changed')]), [undefined, undefined]);
});

test('the evidence is written as sentences, and the next check as a command for the addresses of the nodes', async () => {
  const targets: readonly HeartbeatTarget[] = [
    { node: 'kv-1', url: 'http://10.0.0.1:8080/health', kind: 'http' as const },
    { node: 'kv-2', url: '10.0.0.2', kind: 'push' as const },
  ].map((target) => ({ ...target, job: 'kv', intervalMs: 1000, last: null }));
  const logged = [
    diagnosis(5, [cause('process-gone', 'kv-1'), cause('host-gone', 'kv-1')], {
      evidence: [
        { atom: { kind: 'tcp', value: 'refused', subject: 'kv-1', observer: 'monitor' }, db: [30, null] },
      ],
      nextProbe: { kind: 'host', subject: 'kv-1', observer: 'monitor', separationDb: 20 },
    }),
  ];
  const { explanation } = await pageOf(logged, {}, targets);
  assert.partialDeepStrictEqual(explanation, {
    evidence: [{ text: { text: 'kv-1 refuses connections' }, observer: 'monitor', db: [30, null] }],
    nextProbe: {
      text: { text: 'Check whether anything else on the host of kv-1 answers.' },
      command: 'ping -c 3 10.0.0.1',
      separationDb: 20,
    },
  });
  assert.deepEqual(
    explanation?.hypotheses.map(({ cause: { text }, share }) => [text, share]),
    [
      ['kv-1: process crashed', 0.9],
      ['kv-1: host down', 0.1],
    ],
  );
  const chinese = await pageOf(logged, {}, targets, 'zh');
  assert.match(chinese.explanation?.evidence[0]?.text.text ?? '', /^kv-1.*\p{Script=Han}/u);
});

test('a long history is cut at its 500th event, and says so', async () => {
  const many = Array.from({ length: 501 }, (_, i) => event(i, 'leader.elected'));
  const cut = await pageOf(many);
  assert.deepEqual([cut.history.length, cut.isHistoryCut, cut.history[0]?.at], [500, true, at(0)]);
  const whole = await pageOf(many.slice(1));
  assert.deepEqual([whole.history.length, whole.isHistoryCut], [500, false]);
});

test('a note is shown after any number of other events', async () => {
  const many = Array.from({ length: 600 }, (_, i) => event(i, 'leader.elected'));
  const { history } = await pageOf([...many, event(601, 'annotation', { incident: '7' })]);
  assert.equal(history.at(-1)?.kind, 'annotation');
});

/** An incident that has been open for 20 days. The alert of its first message resolved soon. */
const longIncident = async (open: AsyncDisposableStack) => {
  const folder = open.use(mkdtempDisposableSync(path.join(tmpdir(), 'incidents-'))).path;
  const writer = open.adopt(await openStateWriter(folder), (each) => each.close());
  const history = createHistoryReads(open.adopt(openStateReader(folder), (each) => each.close()));
  const start = -20 * 86_400;
  const status = {
    ...({ id: '7', severity: 'critical', since: second(start), endedAt: null, next: null } as const),
    ...{ clusters: ['x'], nodes: ['x'], news: [] },
  };
  const alert = (id: string) => ({
    ...{ id, ruleId: 'r', rule: 'R', state: 'firing', severity: 'critical', labels: {}, annotations: {} },
    ...{ since: second(start), firedAt: second(start), value: null, limit: null, forMs: 0, incident: '7' },
  });
  const store = async (...events: Event[]): Promise<void> => {
    const { id: eventId, at: last } = (await writer.appendEvents(events)).at(-1) ?? assert.fail();
    await writer.putCheckpoint({ eventId, at: last, projection: await history.projectionAt(last) });
  };
  await store(
    event(start - 1, 'notification.sent', { alerts: ['a'] }),
    event(start, 'incident.opened', { incident: status }),
    event(start, 'alert.firing', { alert: alert('a') }),
    event(start + 1, 'notification.sent', { alerts: ['a'] }),
    event(start + 2, 'incident.owned', { incident: '7', owner: 'li' }),
    event(start + 3, 'annotation', { incident: '7' }),
    event(start + 4, 'annotation', { incident: '6' }),
    event(start + 5, 'alert.resolved', { alert: alert('a') }),
  );
  await store(
    event(start + 6, 'leader.elected'),
    event(start + 7, 'incident.owned', { incident: '7', owner: 'jo' }),
  );
  const incident = { ...status, correction: null, owner: null };
  const { deletedUntil, readEvents } = history;
  setEngine({
    ...idle,
    incidents: { ...idle.incidents, list: async () => ({ open: [incident], count: 7 }) },
    history: { ...idle.history, deletedUntil, readEvents },
  });
  const read = async () => {
    const page = await readIncident('7', { at: null, lang: 'en' });
    const { notifiedAt, acknowledgedAt, isHistoryCut, expiredUntil, haveNotesExpired } = page;
    const notes = page.history.filter(({ kind }) => kind === 'annotation').length;
    return { notifiedAt, acknowledgedAt, notes, isHistoryCut, expiredUntil, haveNotesExpired };
  };
  return { writer, history, start, status, store, read };
};

test('an open incident keeps its notes and first times, until its end expires', async () => {
  await using open = new AsyncDisposableStack();
  const { writer, history, start, status, store, read } = await longIncident(open);
  const kept = {
    notifiedAt: at(start + 1),
    acknowledgedAt: at(start + 2),
    notes: 1,
    haveNotesExpired: false,
  };
  assert.deepEqual(await read(), { ...kept, isHistoryCut: false, expiredUntil: null });
  for (const edge of [start + 5, start + 7]) {
    await writer.retain(second(edge), keptForIncidents);
    assert.deepEqual(await read(), { ...kept, isHistoryCut: true, expiredUntil: at(edge) });
  }
  assert.equal((await history.eventsAfter('0', 100)).length, 4);
  assert.deepEqual((await history.projectionAt(second(start + 6))).incidents, []);
  await store(event(start + 8, 'incident.closed', { incident: status }));
  await writer.retain(second(start + 8), keptForIncidents);
  assert.deepEqual(await history.eventsAfter('0', 100), []);
});

test('an incident whose beginning an earlier release has deleted says so, and has no later times instead', async () => {
  await using open = new AsyncDisposableStack();
  const { writer, start, read } = await longIncident(open);
  await writer.retain(second(start + 5));
  assert.deepEqual(await read(), {
    ...{ notifiedAt: null, acknowledgedAt: null, notes: 0 },
    ...{ isHistoryCut: true, expiredUntil: at(start + 5), haveNotesExpired: true },
  });
});

test('a list reads only as many closed incidents as it needs, and still finds old ones', async (t) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'incidents-'));
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  t.after(async () => {
    await reader.close();
    await writer.close();
    rmSync(folder, { recursive: true });
  });
  const common = { severity: 'critical', since: START, endedAt: START, nodes: [], news: [], next: null };
  await writer.commit({
    events: Array.from({ length: 1200 }, (_, i) =>
      event(i, 'incident.closed', { incident: { ...common, id: String(i), clusters: [`c${i}`] } }),
    ),
  });
  let read = 0;
  const readEvents: Engine['history']['readEvents'] = async (...query) => {
    const found = await reader.readEvents(...query);
    read += found.events.length;
    return found;
  };
  setEngine({ ...idle, history: { ...idle.history, readEvents } });
  const list = async (cursor: number | null, cluster: string | null = null) => {
    const { incidents, next } = await readIncidents({
      lang: 'en',
      at: null,
      state: ['closed'],
      q: null,
      limit: 2,
      cursor,
      cluster,
    });
    return [...incidents.map(({ id }) => id), next];
  };
  assert.deepEqual(await list(null), ['1199', '1198', '2']);
  assert.ok(read < 200, `${read} events`);
  assert.deepEqual(await list(148), ['1051', '1050', '150']);
  assert.deepEqual(await list(149), ['1050', '1049', '151']);
  assert.deepEqual(await list(null, 'c3'), ['3', null]);
});
