import assert from 'node:assert/strict';
import { test } from 'node:test';

import { changesBetween, differencesAmong, withoutSecretValues } from './settings.ts';

const settings = (read: Record<string, string>) => withoutSecretValues(read, (secret) => secret.length);

test('a change has both values, unless one of them is a secret', () => {
  const before = settings({ maxmemory: '1gb', requirepass: 'old', masterauth: '', gone: 'x' });
  const now = settings({ maxmemory: '1mb', requirepass: 'newer', masterauth: 'set' });
  const told = (isUpgraded: boolean) =>
    changesBetween(before, now, 0, isUpgraded).map(({ name, from, to }) => `${name} ${from} ${to}`);
  assert.deepEqual(told(false), [
    'maxmemory 1gb 1mb',
    'requirepass null null',
    'masterauth null null',
    'gone x ',
  ]);
  assert.equal(told(true).length, 3, 'an upgrade has removed that setting');
});

test('members may differ in their names, files and roles', () => {
  const member = (id: string, more: object) =>
    [id, settings({ server_id: id, log: `/${id}`, read_only: id === 'a' ? 'OFF' : 'ON', ...more })] as const;
  const members = new Map([
    member('a', { max_connections: '500', secret: 'x' }),
    member('b', { max_connections: '100', secret: 'x', newer: '1' }),
    member('c', { max_connections: '100', secret: 'yy' }),
  ]);
  assert.deepEqual(differencesAmong(members), [
    {
      name: 'max_connections',
      values: [
        { value: '100', nodes: ['b', 'c'] },
        { value: '500', nodes: ['a'] },
      ],
    },
    {
      name: 'secret',
      values: [
        { value: null, nodes: ['a', 'b'] },
        { value: null, nodes: ['c'] },
      ],
    },
  ]);
});
