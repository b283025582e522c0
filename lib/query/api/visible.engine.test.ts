import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { NewTokenSchema } from '#lib/accounts/api/schema.ts';
import {
  answer,
  assertRejected,
  eventually,
  read,
  send,
  startQuorate,
} from '#lib/engine/testdata/quorate.ts';

const quorate = await startQuorate({ config: 'auth: { accounts: true }\n' });
after(quorate.stop);

const { engineOrNull } = await import('#lib/engine/handle.ts');
const { users } = engineOrNull()?.accounts ?? assert.fail('no engine');
const accepted = await send('POST /api/invitations/accept', {
  body: { secret: users.firstInvitation(), name: 'Anna', password: 'correct horse battery' },
});
const cookie = accepted.headers.getSetCookie()[0]?.split(';')[0] ?? '';

/** A gauge of two clusters, and one without a cluster. */
const points = ['a', 'b', null].map((cluster) => ({
  asDouble: 1,
  timeUnixNano: `${Date.now()}000000`,
  attributes: cluster === null ? [] : [{ key: 'cluster', value: { stringValue: cluster } }],
}));
const metrics = [{ name: 'load', gauge: { dataPoints: points } }];
await send('POST /v1/metrics', {
  headers: { cookie },
  body: { resourceMetrics: [{ resource: {}, scopeMetrics: [{ metrics }] }] },
});

const body = { name: 'team a', scope: 'read', cluster: 'a', days: 1 };
const { token } = await read(NewTokenSchema, 'POST /api/tokens', { headers: { cookie }, body });
const headers = { authorization: `Bearer ${token}` };

const textOf = async (line: string, given: Readonly<Record<string, string>>): Promise<string> =>
  JSON.stringify((await answer(line, { headers: given })).body);

test('a token for one cluster reads the series of this cluster only, whatever it asks for', async () => {
  const everything = 'GET /api/v1/query?query=load';
  await eventually(
    'all series',
    async () => (await textOf(everything, { cookie })).split('"load"').length === 4,
  );
  const asked = ['load', '{__name__=~".+"}', 'load{cluster="b"} or load', 'load or on() load{cluster!="a"}'];
  for (const query of asked) {
    const text = await textOf(`GET /api/v1/query?query=${encodeURIComponent(query)}`, headers);
    assert.match(text, /"cluster":"a"/, query);
    assert.doesNotMatch(text, /"cluster":"b"/, query);
    assert.equal(text.split('"load"').length, 2, text);
  }
  const none = await textOf('GET /api/v1/query?query=load{cluster="b"}', headers);
  assert.match(none, /"result":\[\]/);
  for (const [line, expected] of [
    ['GET /api/v1/label/cluster/values', ['a']],
    ['GET /api/v1/series?match[]=load', [{ __name__: 'load', cluster: 'a' }]],
  ] as const) {
    const { body: found } = await answer(line, { headers });
    assert.deepEqual(found, { status: 'success', data: expected });
  }
});

test('it can’t read anything else, and says so', () =>
  assertRejected([
    ['GET /api/nodes', 403, 'forbidden', 'may only read the cluster a', { headers }],
    ['GET /api/nodes?cluster=b', 403, 'forbidden', 'may only read the cluster a', { headers }],
    ['GET /api/nodes?cluster=b&cluster=a', 403, 'forbidden', 'may only', { headers }],
    ['GET /api/clusters/b', 403, 'forbidden', 'may only read the cluster a', { headers }],
    ['GET /api/clusters/a', 404, 'not-found', 'no cluster', { headers }],
    [
      'POST /api/tokens',
      400,
      'bad-request',
      'only tokens to read',
      { headers: { cookie }, body: { ...body, name: 'x', scope: 'write' } },
    ],
  ]));
