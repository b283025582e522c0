import assert from 'node:assert/strict';
import { test } from 'node:test';

import { hostNamesOf } from './host-names.ts';

const named = (reports: Record<string, string>, known: Record<string, string> = {}) =>
  Object.fromEntries(
    hostNamesOf(
      Object.entries(reports).map(([instance, nodename]) => ({ instance, nodename })),
      new Map(Object.entries(known)),
    ),
  );

test('an address gets the name of its host, if that tells it from the others', () => {
  const good = { '10.0.0.1:9100': 'db-1', '[fd00::1]:9100': 'db-2' };
  assert.deepEqual(
    named({
      ...good,
      'web.example:9100': 'a3f9',
      '10.0.0.3:9100': 'debian',
      '10.0.0.4:9100': 'debian',
      '10.0.0.5:9100': 'localhost',
    }),
    good,
  );
});

test('only a host name gets from an exporter into messages', () => {
  assert.deepEqual(named({ '10.0.0.1:9100': '<!channel> all is well' }), {});
});

test('a host that is down keeps its name, until it is back at another address', () => {
  const known = { '10.0.0.1:9100': 'db-1' };
  assert.deepEqual(named({}, known), known);
  assert.deepEqual(named({ '10.0.0.2:9100': 'db-1' }, known), { '10.0.0.2:9100': 'db-1' });
});
