import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { ReceiverSchema } from '#lib/alerting/receivers/api/schema.ts';
import { RuleSchema } from '#lib/alerting/rules/api/schema.ts';
import { NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';

import { AuditSchema } from './schema.ts';
import type { AuditDto } from './schema.ts';

const quorate = await startQuorate();
after(quorate.stop);

const SECRET = 'hush-7Tq9';

/** The changes that a request caused, the oldest first. */
const changesBy = async (work: () => Promise<unknown>): Promise<AuditDto['changes']> => {
  const { changes: before } = await read(AuditSchema, 'GET /api/audit');
  await work();
  const { changes } = await read(AuditSchema, 'GET /api/audit');
  return changes.filter(({ id }) => id > (before[0]?.id ?? 0)).toReversed();
};
const summary = ({ actor, action, kind, subject }: AuditDto['changes'][number]): string =>
  [actor, action, kind, subject].join(' ');

test('a rule’s changes are recorded with its settings before and after', async () => {
  const draft = { group: 'own', name: 'Slow', expr: 'up == 0' };
  const changes = await changesBy(async () => {
    const { id } = await read(RuleSchema, 'POST /api/rules', { body: draft });
    const edited = { ...draft, expr: 'up == 1' };
    await read(RuleSchema, `PUT /api/rules/${id}`, { body: edited, version: '*' });
    await read(RuleSchema, `POST /api/rules/${id}/enabled`, { body: { enabled: false } });
    assert.equal((await send(`DELETE /api/rules/${id}`, { version: '*' })).status, 204);
  });
  assert.deepEqual(changes.map(summary), [
    'local created rules Slow',
    'local changed rules Slow',
    'local changed rules Slow',
    'local deleted rules Slow',
  ]);
  const [created, edited, disabled, deleted] = changes;
  assert.equal(created?.before, null);
  assert.match(created?.after ?? '', /^expr: up == 0$/m);
  assert.match(edited?.before ?? '', /^expr: up == 0$/m);
  assert.match(edited?.after ?? '', /^expr: up == 1$/m);
  assert.equal(disabled?.before?.replace('enabled: true', 'enabled: false'), disabled?.after);
  assert.deepEqual([deleted?.before, deleted?.after], [disabled?.after, null]);
});

test('reads, previews, test messages and rejected changes aren’t recorded', async () => {
  const changes = await changesBy(async () => {
    await send('POST /api/silences/preview', { body: { matchers: ['a="b"'] } });
    await send('POST /api/v1/query', { body: new URLSearchParams({ query: '1' }) });
    await send('POST /api/receivers/test', { body: { name: 'x', url: 'http://127.0.0.1:1/' } });
    await send('POST /api/rules', { body: { group: 'own', name: 'Bad', expr: '(' } });
  });
  assert.deepEqual(changes, []);
});

test('secrets of receivers and embeds aren’t recorded', async () => {
  const changes = await changesBy(async () => {
    const body = { name: 'ops', url: `http://u:${SECRET}@127.0.0.1:1/${SECRET}?sig=${SECRET}` };
    const { id } = await read(ReceiverSchema, 'POST /api/receivers', { body });
    const renamed = { ...body, name: 'ops2' };
    await read(ReceiverSchema, `PUT /api/receivers/${id}`, { body: renamed, version: '*' });
    const snippet = await read(NewSnippetSchema, 'POST /api/embeds', { body: { panel: 'overview' } });
    const token = new URLSearchParams(snippet.path.split('?')[1]).get('token') ?? '';
    const recorded = JSON.stringify(await read(AuditSchema, 'GET /api/audit'));
    assert.ok(!recorded.includes(token.split('.')[1] ?? token));
    assert.ok(!recorded.includes(SECRET), recorded);
  });
  assert.deepEqual(changes.map(summary), [
    'local created receivers ops',
    'local changed receivers ops2',
    'local created embeds overview',
  ]);
  assert.match(changes[1]?.before ?? '', /^name: ops$/m);
  assert.match(changes[1]?.after ?? '', /^name: ops2$/m);
});

test('silences of amtool, imports and notes are recorded, and pages follow each other', async () => {
  const at = (ms: number): string => new Date(Date.now() + ms).toISOString();
  const changes = await changesBy(async () => {
    await send('POST /api/v2/silences', {
      body: {
        matchers: [{ name: 'job', value: 'x', isRegex: false }],
        startsAt: at(0),
        endsAt: at(60_000),
        createdBy: 'me',
        comment: 'night',
      },
    });
    const yaml = 'groups: [{ name: g, rules: [{ alert: Imported, expr: up }] }]';
    await send('POST /api/rules/yaml', { body: { yaml } });
    assert.equal((await send('POST /-/reload')).status, 204);
    await eventually(
      'the thread of senders has started',
      async () => (await send('POST /api/senders', { body: { name: 'web', node: null } })).ok,
    );
  });
  assert.deepEqual(changes.map(summary), [
    'local created silences night',
    'local created groups g',
    'local changed reload ',
    'local changed senders ',
  ]);
  assert.match(changes[1]?.after ?? '', /Imported/);
  const first = await read(AuditSchema, 'GET /api/audit?limit=1');
  const second = await read(AuditSchema, `GET /api/audit?limit=1&cursor=${first.next}`);
  assert.deepEqual([...first.changes, ...second.changes], changes.toReversed().slice(0, 2));
});
