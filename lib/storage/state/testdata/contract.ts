import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { describe, test } from 'node:test';

import type { NewEvent } from '#lib/model/event.ts';
import { emptyProjection, projectionToJson } from '#lib/events/projection.ts';
import type { NotificationLogEntry } from '#lib/alerting/notify/notification-log.ts';
import type { Alert, RuleDraft } from '#lib/alerting/rules/rule.ts';

import type { AuditStore, ObjectStore } from '../object-store.ts';
import type { OpenReader } from '../reads.ts';
import type { OutboxRow, StateWriter, VersionChange } from '../state-store.ts';

export const event = (seq: number, at: number, more: Partial<NewEvent> = {}): NewEvent => ({
  key: `boot-${seq}`,
  at,
  kind: 'node.up',
  severity: 'info',
  monitor: 'm',
  actor: null,
  cluster: null,
  node: 'n1',
  title: { code: 'node.up', params: { node: 'n1' } },
  detail: { state: 'up' },
  ...more,
});
export const everything = { from: null, to: null, kinds: [], cluster: null, node: null };

/** What every state store must do. Run against each implementation. */
export const contract = (
  name: string,
  open: () => Promise<{ writer: StateWriter; reader: OpenReader }>,
): void => {
  void describe(name, () => {
    void test('assigns increasing ids in order, and stores a repeated key once', async () => {
      const { writer, reader } = await open();
      const first = await writer.appendEvents([event(1, 100), event(2, 100)]);
      const repeated = await writer.appendEvents([event(2, 999), event(3, 300)]);
      const ids = [...first, ...repeated].map((stored) => Number(stored.id));
      assert.ok((ids[0] ?? 0) < (ids[1] ?? 0) && ids[1] === ids[2] && (ids[2] ?? 0) < (ids[3] ?? 0));
      assert.equal(repeated[0]?.at, 100, 'the stored one comes back');
      assert.equal((await reader.readEvents(everything, 10, null)).events.length, 3);
      assert.deepEqual(first[0], { ...event(1, 100), id: first[0]?.id });
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('ends a page early if its events are large, and continues with the next one', async () => {
      const { writer, reader } = await open();
      const detail = { alerts: ['a'.repeat(1024 * 1024)] };
      await writer.appendEvents(Array.from({ length: 10 }, (_, seq) => event(seq, seq, { detail })));
      const read: number[] = [];
      const sizes: number[] = [];
      for (let cursor: string | null = null; ;) {
        const page = await reader.readEvents(everything, 100, cursor);
        read.push(...page.events.map(({ at }) => at));
        sizes.push(page.events.length);
        cursor = page.next;
        if (cursor === null) break;
      }
      assert.deepEqual(read, [9, 8, 7, 6, 5, 4, 3, 2, 1, 0]);
      assert.deepEqual(sizes, [3, 3, 3, 1]);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('filters events by time, kind, cluster and node, newest first, and pages by cursor', async () => {
      const { writer, reader } = await open();
      await writer.appendEvents(
        Array.from({ length: 1200 }, (_, seq) =>
          event(seq, seq, seq % 2 === 0 ? { kind: 'leader.lost', cluster: 'kv', node: null } : {}),
        ),
      );
      const page = await reader.readEvents({ ...everything, cluster: 'kv', from: 10, to: 1000 }, 100, null);
      assert.equal(page.events[0]?.at, 1000);
      const second = await reader.readEvents(
        { ...everything, cluster: 'kv', from: 10, to: 1000 },
        1000,
        page.next,
      );
      assert.equal(page.events.length + second.events.length, 496);
      assert.equal(second.next, null);
      assert.equal(
        (await reader.readEvents({ ...everything, kinds: ['node.up'], node: 'n1' }, 5000, null)).events
          .length,
        600,
      );
      assert.equal((await reader.eventsAfter(await reader.lastEventId(), 10)).length, 0);
      assert.equal((await reader.eventsUntil('0', 99)).length, 100);
      assert.equal((await reader.eventsUntil('0', 99, ['leader.lost'])).length, 50);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('finds the events of a cluster’s nodes, unless they name another cluster', async () => {
      const { writer, reader } = await open();
      await writer.appendEvents([
        event(1, 1, { cluster: 'kv', node: null }),
        event(2, 2, { cluster: 'kv', node: 'n1' }),
        event(3, 3, { node: 'n1' }),
        event(4, 4, { node: 'n2' }),
        event(5, 5, { cluster: 'other', node: 'n1' }),
      ]);
      const find = async (more: object): Promise<number[]> =>
        (await reader.readEvents({ ...everything, ...more }, 10, null)).events.map(({ at }) => at);
      assert.deepEqual(await find({ cluster: 'kv' }), [2, 1]);
      assert.deepEqual(await find({ cluster: 'kv', clusterNodes: ['n1'] }), [3, 2, 1]);
      assert.deepEqual(await find({ cluster: 'kv', clusterNodes: ['n1'], node: 'n1' }), [3, 2]);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('counts events by step and severity, and reads the oldest first on request', async () => {
      const { writer, reader } = await open();
      await writer.appendEvents([
        event(1, 999),
        event(2, 1000),
        event(3, 1099, { severity: 'critical' }),
        event(4, 1100, { severity: 'warning' }),
        event(5, 1199, { severity: 'warning' }),
        event(6, 1200),
      ]);
      const none = { info: 0, warning: 0, critical: 0 };
      assert.deepEqual(await reader.eventDensity(1000, 1200, 2), [
        { ...none, info: 1, critical: 1 },
        { ...none, warning: 2 },
      ]);
      assert.deepEqual(await reader.eventDensity(5000, 5003, 3), [none, none, none]);
      const first = await reader.readEvents({ ...everything, from: 1000 }, 2, null, 'oldest');
      assert.deepEqual(
        first.events.map((stored) => stored.at),
        [1000, 1099],
      );
      const rest = await reader.readEvents({ ...everything, from: 1000 }, 9, first.next, 'oldest');
      assert.deepEqual(
        rest.events.map((stored) => stored.at),
        [1100, 1199, 1200],
      );
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('counts how often alerts fired, and how many resolved after firing', async () => {
      const { writer, reader } = await open();
      const about = (
        seq: number,
        kind: 'alert.firing' | 'alert.resolved',
        id: string,
        firedAt: number | null,
      ) => ({
        ...event(seq, seq * 10),
        kind,
        detail: { alert: { id, firedAt } },
      });
      await writer.appendEvents([
        about(1, 'alert.firing', 'a', 10),
        about(2, 'alert.resolved', 'a', 10),
        about(3, 'alert.firing', 'a', 30),
        about(4, 'alert.firing', 'b', 40),
        about(5, 'alert.resolved', 'was pending', null),
        about(6, 'alert.firing', 'a', 60),
        about(7, 'alert.resolved', 'b', 40),
      ]);
      assert.deepEqual(await reader.alertCounts(20, 60, ['a', 'a', 'c']), {
        fired: new Map([['a', 2]]),
        resolved: 1,
      });
      assert.deepEqual(await reader.alertCounts(0, 70, []), { fired: new Map(), resolved: 2 });
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('reads pools and checkpoints back, and keeps events after the retained checkpoint', async () => {
      const { writer, reader } = await open();
      await writer.putPools({ kv: 'x' });
      assert.deepEqual(await reader.pools(), { kv: 'x' });
      const stored = await writer.appendEvents(Array.from({ length: 10 }, (_, seq) => event(seq, seq * 10)));
      const projection = projectionToJson(emptyProjection);
      await writer.putCheckpoint({ eventId: stored[4]?.id ?? '', at: 40, projection });
      assert.equal(await reader.checkpointBefore(39), null);
      assert.deepEqual(await reader.checkpointBefore(45), { eventId: stored[4]?.id, at: 40, projection });
      await writer.retain(60);
      assert.deepEqual(
        (await reader.readEvents(everything, 20, null)).events.map((kept) => kept.at),
        [90, 80, 70, 60, 50],
      );
      const [note, last] = await writer.appendEvents([{ ...event(10, 100), kind: 'annotation' }, event(11, 110)]);
      await writer.putCheckpoint({ eventId: last?.id ?? '', at: 110, projection });
      await writer.retain(110, async (log) =>
        (await log.readEvents({ ...everything, kinds: ['annotation'] }, 1, null)).events.map(({ id }) => ({ id, detail: { isKept: true } })),
      );
      assert.deepEqual(await reader.eventsAfter('0', 20), [{ ...note, detail: { isKept: true } }]);
      assert.equal(await reader.deletedUntil(), 110);
      await Promise.all([writer.close(), reader.close()]);
    });
  });
};

const alert = (id: string, state: Alert['state']): Alert => ({
  id,
  ruleId: 'r',
  labels: { alertname: 'NodeDown', node: id },
  annotations: {},
  state,
  activeAt: 1,
  firedAt: state === 'pending' ? null : 2,
  resolvedAt: null,
  keptSince: null,
  value: 1,
});
const group: NotificationLogEntry = {
  id: 'g',
  receiver: 'file:ops',
  webhook: 0,
  key: '{}:{alertname="NodeDown"}',
  labels: { alertname: 'NodeDown' },
  nextFlushAt: 5,
  lastDelivery: { at: 4, firing: ['a'], resolved: [] },
  inFlight: [],
};
export const message = (key: string, createdAt: number): OutboxRow => ({
  key,
  receiver: 'file:ops',
  webhook: 0,
  groupId: 'g',
  payload: Uint8Array.of(1, 2),
  alerts: ['a'],
  state: 'waiting',
  attempts: 0,
  nextAt: createdAt,
  createdAt,
  settledAt: null,
  lastError: null,
});
const draft: RuleDraft = {
  group: 'g',
  kind: 'alert',
  name: 'R',
  expr: 'up == 0',
  forMs: 0,
  keepFiringForMs: 0,
  labels: {},
  annotations: {},
  enabled: true,
};

const ODD_TEXTS = {
  'control characters and escapes': 'a\0b\u0001\u0001\u0002 \\u0000 \\x "\' {节,😀}',
  'lone surrogates': 'a\uD83D b\uDE00',
  'long texts': randomBytes(20_000).toString('base64'),
};

export const contractOfChanges = (
  name: string,
  open: () => Promise<{ writer: StateWriter; reader: OpenReader }>,
): void => {
  void describe(`${name}, changes of state`, () => {
    void test('stores all parts of a change together, and ignores a repeated change', async () => {
      const { writer, reader } = await open();
      const change = {
        events: [event(1, 100)],
        alerts: { put: [alert('a', 'firing'), alert('b', 'pending')], remove: [] },
        groups: { put: [group], remove: [] },
        outbox: [message('k1', 10), message('k2', 20)],
      };
      const first = await writer.commit(change);
      const [sent] = await reader.outbox('waiting', 1);
      assert.equal(sent?.key, 'k1', 'the oldest goes first');
      const attempt = {
        key: 'k1',
        state: 'sent',
        attempts: 1,
        nextAt: 10,
        settledAt: 11,
        lastError: null,
      } as const;
      await writer.commit({ attempts: [attempt] });
      assert.deepEqual(await writer.commit(change), first, 'the events come back as they were stored');
      assert.deepEqual(await reader.alerts(), change.alerts.put);
      assert.deepEqual(await reader.groups(), [group]);
      assert.deepEqual(
        (await reader.recentOutbox(10)).map((row) => [row.key, row.state, row.attempts, row.payload.length]),
        [
          ['k2', 'waiting', 0, 2],
          ['k1', 'sent', 1, 0],
        ],
        'the body of a message goes when it is settled',
      );
      assert.deepEqual((await reader.outbox('waiting', 10))[0], message('k2', 20));
      await writer.commit({ alerts: { put: [], remove: ['a'] }, groups: { put: [], remove: ['g'] } });
      assert.deepEqual(
        (await reader.alerts()).map(({ id }) => id),
        ['b'],
      );
      assert.deepEqual(await reader.groups(), []);
      const waitedAt = async (at: number) => (await reader.waitingAt(at)).map(({ count }) => count);
      assert.deepEqual(
        [await waitedAt(10), await waitedAt(11), await waitedAt(20)],
        [[1], [], [1]],
        'a message waits from when it is made until it is settled',
      );
      await writer.retain(12);
      assert.deepEqual(
        (await reader.recentOutbox(10)).map(({ key }) => key),
        ['k2'],
        'a settled message goes with its age',
      );
      await Promise.all([writer.close(), reader.close()]);
    });

    for (const [what, text] of Object.entries(ODD_TEXTS))
      void test(`keeps and finds ${what}, also in keys`, async () => {
        const { writer, reader } = await open();
        const key = text.toWellFormed(); // only JSON keeps half a character
        const firing = alert(key, 'firing');
        const detail = { alert: { id: key, labels: { text } } };
        const rule = {
          id: key,
          version: 1,
          change: 'created',
          draft: { ...draft, name: text },
          at: 1,
          actor: text,
        } as const;
        const change = {
          events: [
            event(1, 1, { key, kind: 'alert.firing', cluster: key, node: key, detail }),
            event(2, 2, { detail: { alerts: ['b', key] } }),
            event(3, 3, { detail: { other: key } }),
          ],
          alerts: { put: [alert(key, 'pending'), firing], remove: [] },
          groups: { put: [{ ...group, id: key }], remove: [] },
          outbox: [{ ...message(key, 1), lastError: key }],
          rules: [rule],
        };
        const stored = await writer.commit(change);
        assert.deepEqual(await writer.commit(change), stored);
        await writer.putPools({ [key]: key });
        const find = async (more: object) =>
          (await reader.readEvents({ ...everything, ...more }, 9, null, 'oldest')).events;
        assert.deepEqual(await find({ cluster: key, node: key }), [
          { ...change.events[0], id: stored[0]?.id },
        ]);
        assert.deepEqual(await find({ alert: key }), stored.slice(0, 2));
        assert.deepEqual((await reader.alertCounts(0, 9, [key])).fired, new Map([[key, 1]]));
        assert.deepEqual(await reader.alerts(), [firing]);
        assert.deepEqual(await reader.groups(), change.groups.put);
        assert.deepEqual(await reader.message(key), change.outbox[0]);
        assert.deepEqual(await reader.versions('rules', key), [{ ...rule, actor: key }]);
        assert.deepEqual(await reader.pools(), { [key]: key });
        await Promise.all([writer.close(), reader.close()]);
      });

    void test('sorts by bytes, keeps simultaneous messages in order, and takes any number as a time', async () => {
      const { writer, reader } = await open();
      const ids = ['b', 'a-b', 'B', 'é', 'ab', '_', 'a\0', 'a\u0001'];
      const times = [1_800_000_000_000.5, Number.MAX_SAFE_INTEGER];
      await writer.commit({
        events: times.map((at, i) => event(i, at)),
        alerts: { put: ids.map((id) => alert(id, 'firing')), remove: [] },
        outbox: ids.map((id) => message(id, 1)),
      });
      await writer.commit({ attempts: [{ ...message('b', 1), attempts: 1, nextAt: 5 }] });
      assert.deepEqual(
        (await reader.alerts()).map(({ id }) => id),
        ids.toSorted(),
      );
      assert.deepEqual(
        (await reader.outbox('waiting', 9)).map(({ key }) => key),
        ids,
      );
      assert.deepEqual(
        (await reader.eventsUntil('0', Infinity)).map(({ at }) => at),
        times,
      );
      assert.deepEqual(await reader.eventsAfter('9'.repeat(30), 1), []);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('erases events, and rewrites the later checkpoints', async () => {
      const { writer, reader } = await open();
      const [first, second] = await writer.appendEvents([event(1, 1), event(2, 2)]);
      assert.ok(first && second);
      const projection = projectionToJson(emptyProjection);
      const rewritten = { ...projection, isRewritten: true };
      await writer.putCheckpoint({ eventId: second.id, at: 2, projection });
      await writer.erase({ eventIds: [first.id], from: 1, rewrite: () => rewritten, change: {} });
      assert.deepEqual([await writer.hasEvents([first]), await writer.hasEvents([second])], [false, true]);
      assert.deepEqual((await reader.checkpointBefore(2))?.projection, rewritten);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('retries a failed message with the same key', async () => {
      const { writer, reader } = await open();
      await writer.commit({ outbox: [message('k', 10)] });
      const failed = { key: 'k', state: 'failed', attempts: 1, nextAt: 11, settledAt: 11 } as const;
      await writer.commit({ attempts: [{ ...failed, lastError: 'answered 404' }] });
      await writer.commit({ outbox: [message('k', 20)] });
      assert.deepEqual(await reader.outbox('waiting', 10), [message('k', 20)]);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('stores nothing of a change that fails', async () => {
      const { writer, reader } = await open();
      const broken = { ...message('k', 1), payload: undefined as unknown as Uint8Array };
      await assert.rejects(
        writer.commit({
          events: [event(1, 1)],
          alerts: { put: [alert('a', 'firing')], remove: [] },
          outbox: [broken],
        }),
      );
      assert.deepEqual(await reader.alerts(), []);
      assert.deepEqual((await reader.readEvents(everything, 10, null)).events, []);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('refuses a version that another change has stored, with everything that belongs to it', async () => {
      const { writer, reader } = await open();
      const version = (number: number, expr: string) => ({
        id: 'a',
        version: number,
        change: 'edited' as const,
        draft: { ...draft, expr },
        at: number,
        actor: null,
      });
      const change = { events: [event(1, 1)], rules: [version(1, 'up')] };
      const stored = await writer.commit(change);
      await writer.commit({ rules: [version(2, 'up == 0')] });
      assert.deepEqual(await writer.commit(change), stored, 'a repeated change is no conflict');
      await assert.rejects(writer.commit({ events: [event(2, 2)], rules: [version(1, 'down')] }), {
        code: 'version-mismatch',
        message: /at version 2 now/,
      });
      assert.deepEqual(await reader.latest('rules'), [version(2, 'up == 0')]);
      assert.deepEqual((await reader.readEvents(everything, 10, null)).events, stored);
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('reads rules, groups and files as of a past time', async () => {
      const { writer, reader } = await open();
      const settings = (intervalMs: number) => ({ intervalMs, limit: 0, queryOffsetMs: 0, labels: {} });
      const version = <Draft>(number: number, change: VersionChange, kept: Draft) => ({
        id: 'a',
        version: number,
        change,
        draft: kept,
        at: number * 10,
        actor: null,
      });
      const rules = [version(1, 'created', draft), version(2, 'deleted', draft)];
      const ruleGroups = [version(1, 'created', settings(1)), version(2, 'edited', settings(2))];
      const ruleFiles = [version(1, 'created', { groups: [] }), version(2, 'deleted', { groups: [] })];
      await writer.commit({ rules, ruleGroups, ruleFiles });
      assert.deepEqual(
        [await reader.latest('rules', 9), await reader.latest('rules', 10), await reader.latest('rules', 20)],
        [[], [rules[0]], [rules[1]]],
      );
      assert.deepEqual(
        [
          await reader.latest('ruleGroups', 9),
          await reader.latest('ruleGroups', 19),
          await reader.latest('ruleGroups'),
        ],
        [[], [ruleGroups[0]], [ruleGroups[1]]],
      );
      assert.deepEqual(await reader.versions('ruleGroups', 'a'), ruleGroups.toReversed());
      assert.deepEqual(
        [await reader.latest('ruleFiles', 19), await reader.latest('ruleFiles')],
        [[ruleFiles[0]], [ruleFiles[1]]],
        'a missing one is recorded, too',
      );
      await Promise.all([writer.close(), reader.close()]);
    });

    void test('reads the latest version of each object, and all versions of one', async () => {
      const { writer, reader } = await open();
      const version = (id: string, number: number, change: VersionChange, more: Partial<RuleDraft> = {}) => ({
        id,
        version: number,
        change,
        draft: { ...draft, ...more },
        at: number,
        actor: null,
      });
      await writer.commit({ rules: [version('a', 1, 'created'), version('b', 1, 'created')] });
      await writer.commit({ rules: [version('a', 2, 'edited', { expr: 'up' })] });
      await writer.commit({ rules: [version('b', 2, 'deleted')] });
      assert.deepEqual(await reader.latest('rules'), [
        version('a', 2, 'edited', { expr: 'up' }),
        version('b', 2, 'deleted'),
      ]);
      assert.deepEqual(
        (await reader.versions('rules', 'b')).map(({ change }) => change),
        ['deleted', 'created'],
      );
      await writer.commit({
        receivers: [
          { id: 'c', version: 1, change: 'created', draft: { url: 'http://x' }, at: 1, actor: 'ann' },
        ],
      });
      assert.deepEqual(
        (await reader.latest('receivers')).map((receiver) => [receiver.draft, receiver.actor]),
        [[{ url: 'http://x' }, 'ann']],
      );
      await writer.commit({
        receivers: [
          { id: 'c', version: 2, change: 'deleted', draft: { url: 'http://x' }, at: 9, actor: 'ann' },
        ],
      });
      const changesAt = async (at?: number) =>
        (await reader.latest('receivers', at)).map(({ change }) => change);
      assert.deepEqual(
        [await changesAt(0), await changesAt(8), await changesAt()],
        [[], ['created'], ['deleted']],
      );
      await Promise.all([writer.close(), reader.close()]);
    });
  });
};

export const contractOfObjects = (
  name: string,
  open: () => Promise<{ objects: ObjectStore; audit: AuditStore }>,
): void => {
  void describe(`${name}: objects and audit`, () => {
    const row = (id: string, value: string | null, kind = 'user') => ({ kind, id, value });

    void test('keeps objects by kind in the order of their creation, also if a commit is repeated', async () => {
      const { objects } = await open();
      assert.deepEqual(await objects.load(), []);
      await objects.commit([row('c', '1'), row('b', '2'), row('a', '"节"'), row('b', '4', 'token')]);
      for (const _attempt of [1, 2]) await objects.commit([row('c', '5'), row('b', null)]);
      const { user, token } = Object.groupBy(await objects.load(), ({ kind }) => kind);
      assert.deepEqual([user, token], [[row('c', '5'), row('a', '"节"')], [row('b', '4', 'token')]]);
    });

    void test('keeps any text', async () => {
      const { objects } = await open();
      await objects.load();
      const rows = Object.values(ODD_TEXTS).map((text) => row(text.toWellFormed(), JSON.stringify(text)));
      await objects.commit(rows);
      assert.deepEqual(await objects.load(), rows);
    });

    void test('stores nothing of a commit that fails', async () => {
      const { objects } = await open();
      await objects.load();
      await objects.commit([row('a', '1')]);
      await assert.rejects(objects.commit([row('a', null), row('b', '2', 'in\0valid')]));
      assert.deepEqual(await objects.load(), [row('a', '1')]);
    });

    void test('keeps the newest rows of the audit log, and pages through them', async () => {
      const { audit } = await open();
      const change = {
        actor: 'a',
        by: 'user',
        action: 'created',
        kind: 'rules',
        subject: '',
        before: null,
        after: null,
      };
      await audit.append(
        [1, 2, 3].map((at) => ({ ...change, at })),
        2,
      );
      const read = async (limit: number, before: number | null) =>
        (await audit.read(limit, before)) as { id: number; at: number }[];
      const [newest] = await read(1, null);
      const older = await read(9, newest?.id ?? null);
      assert.deepEqual([newest?.at, older.map(({ at }) => at)], [3, [2]]);
      await audit.close();
    });
  });
};
