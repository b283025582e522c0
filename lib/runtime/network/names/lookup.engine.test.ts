import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TestContext } from 'node:test';

import { eventually } from '#lib/engine/testdata/quorate.ts';

import { serveNames } from '../testdata/name-server.ts';
import type { Reply } from '../testdata/name-server.ts';
import { createLookup } from './lookup.ts';
import type { Machine } from './machine.ts';
import { createQuery } from './servers.ts';
import { parseHosts } from './settings.ts';
import { createSystemLookup } from './system-lookup.ts';
import type { LookUp } from './system-lookup.ts';

const OF_SYSTEM = [{ address: '127.0.0.9', family: 4 }];
const hang: LookUp = () => Promise.withResolvers<never>().promise;

/** @param zone by name, or by type and name; names with `hang` get no answer */
const setUp = async (
  t: TestContext,
  zone: Record<string, Reply>,
  settings: Partial<Machine> = {},
  system = hang,
) => {
  const asked: string[] = [];
  const server = await serveNames((name, type) => {
    asked.push(name);
    return name.includes('hang') ? 'drop' : (zone[`${type} ${name}`] ?? zone[name] ?? 'unknown');
  });
  t.after(server.stop);
  const machine: Machine = {
    hosts: new Map(),
    search: { domains: [], ndots: 1 },
    systemTurn: 'never',
    hasIpv6: false,
    query: createQuery([server.address]),
    ...settings,
  };
  const lookUp = createLookup(() => machine, system);
  const find = (name: string, family = 0): Promise<string> =>
    lookUp(name, family).then(
      (found) => found.map(({ address }) => address).join(' '),
      ({ message }: Error) => message,
    );
  return { asked, find };
};

test('names that hang hold up no other, stay out of the system’s resolver, and are reported as DNS', async (t) => {
  const system = t.mock.fn(hang);
  const { find } = await setUp(t, { 'a.test': ['127.0.0.1'] }, { systemTurn: 'after' }, system);
  const hanging = Array.from({ length: 100 }, (_, i) => find(`hang${i}.test`));
  assert.equal(await Promise.race([...hanging, find('a.test')]), '127.0.0.1');
  assert.equal(await hanging[0], 'the DNS lookup of hang0.test timed out (EAI_AGAIN)');
  assert.equal(system.mock.callCount(), 0);
});

test('callers share a lookup, and a removed record is noticed whatever its TTL', async (t) => {
  const zone: Record<string, Reply> = { 'a.test': ['127.0.0.1'] };
  const { find, asked } = await setUp(t, zone);
  await Promise.all([find('a.test'), find('A.test')]);
  assert.deepEqual(asked, ['a.test']);
  zone['a.test'] = 'unknown';
  await eventually('it is gone', async () => (await find('a.test')).includes('ENOTFOUND'));
});

test('the hosts file comes first, then each search domain', async (t) => {
  const { find } = await setUp(
    t,
    { db: ['127.0.0.1'], 'db.one': 'fail', 'db.two': ['127.0.0.2'], listed: ['127.0.0.1'], 'x.one': 'fail' },
    {
      hosts: parseHosts('127.0.0.3 other Listed # db\r\nnonsense db'),
      search: { domains: ['one', 'two'], ndots: 1 },
    },
  );
  assert.equal(await find('listed'), '127.0.0.3');
  assert.equal(await find('localhost'), '::1 127.0.0.1');
  assert.equal(await find('localhost', 4), '127.0.0.1');
  assert.equal(await find('db'), '127.0.0.2');
  assert.equal(await find('db.'), '127.0.0.1');
  assert.equal(await find('x'), 'the DNS lookup of x failed: ESERVFAIL (EAI_AGAIN)');
});

for (const hasIpv6 of [false, true])
  test(`IP versions on a machine ${hasIpv6 ? 'with' : 'without'} IPv6`, async (t) => {
    const four = ['127.0.0.1'];
    const { find } = await setUp(
      t,
      { both: ['::1', ...four], six: ['::1'], four, 'AAAA four': 'drop', 'AAAA none': 'drop' },
      { hasIpv6 },
    );
    assert.equal(await find('both'), hasIpv6 ? '::1 127.0.0.1' : '127.0.0.1');
    assert.equal(await find('both', 6), '::1');
    assert.equal(await find('six'), '::1');
    assert.equal(await find('four'), '127.0.0.1');
    assert.equal(await find('six', 4), 'DNS has no IPv4 address for six (ENOTFOUND)');
    assert.match(await find('none'), /ENOTFOUND/);
  });

for (const systemTurn of ['before', 'after'] as const)
  test(`the system’s resolver is asked ${systemTurn} DNS`, async (t) => {
    const { find } = await setUp(
      t,
      { 'a.test': ['127.0.0.1'], 'stuck.test': ['127.0.0.1'] },
      { systemTurn },
      async (name) => (name === 'stuck.test' ? hang(name, 0) : OF_SYSTEM),
    );
    assert.equal(await find('a.test'), systemTurn === 'before' ? '127.0.0.9' : '127.0.0.1');
    assert.equal(await find('directory.test'), '127.0.0.9');
    assert.equal(await find('hang.local'), '127.0.0.9');
    assert.equal(await find('stuck.test'), '127.0.0.1');
  });

test('while the system’s resolver hangs, names keep their results, and failed ones take turns', async (t) => {
  const lookUp = t.mock.fn<LookUp>(async (name) => (name === 'good' ? OF_SYSTEM : assert.fail()));
  const system = createSystemLookup(lookUp);
  const findAll = () => Promise.all(['x', 'y', 'good'].map((name) => system.find(name, 0)));
  await findAll();
  lookUp.mock.resetCalls();
  lookUp.mock.mockImplementation(hang);
  await findAll();
  assert.deepEqual(await findAll(), [[], [], OF_SYSTEM]);
  assert.deepEqual(lookUp.mock.calls.map((call) => call.arguments[0]).sort(), ['good', 'x']);
});

test('the next server answers for one that fails, but the first stays preferred', async (t) => {
  const zone: Record<string, Reply> = { hang: 'drop', broken: 'fail' };
  const servers = [
    await serveNames((name) => zone[name] ?? ['127.0.0.1']),
    await serveNames(() => ['127.0.0.2']),
  ];
  t.after(() => servers.forEach(({ stop }) => stop()));
  const query = createQuery(servers.map(({ address }) => address));
  assert.deepEqual(await query('broken', 4), ['127.0.0.2']);
  assert.deepEqual(await query('other', 4), ['127.0.0.1']);
  assert.deepEqual(await query('hang', 4), ['127.0.0.2']);
});

test('a slow answer counts after quick ones, even if the query was repeated meanwhile', async (t) => {
  const late = Promise.withResolvers<Reply>();
  let count = 0;
  const server = await serveNames((name) => {
    if (name === 'quick') return ['127.0.0.1'];
    count += 1;
    if (count === 3) late.resolve(['127.0.0.2']);
    return count === 2 ? late.promise : 'drop';
  });
  t.after(server.stop);
  const query = createQuery([server.address]);
  for (let i = 0; i < 5; i += 1) await query('quick', 4);
  assert.deepEqual(await query('slow', 4), ['127.0.0.2']);
});
