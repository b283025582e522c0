import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startWithCanary } from '#lib/alerting/service/testdata/canary.ts';
import { eventually } from '#lib/detection/service/testdata/monitor.ts';

test('the canary is delivered every minute, and leaves no alert, event or message behind', async (t) => {
  const { canary, reader, until } = await startWithCanary(t);
  const first = canary.status().deliveredAt;
  await until('the next canary', () => canary.status().deliveredAt !== first);
  assert.equal(canary.status().stuck, null);
  await eventually('its messages are gone', async () => (await reader.recentOutbox(10)).length === 0);
  assert.deepEqual(await reader.eventsAfter('0', 100), []);
  assert.deepEqual([await reader.alerts(), await reader.groups()], [[], []]);
});

test('the stage that is stuck is named, and the heartbeat stops until it works again', async (t) => {
  const { canary, store, reader, outside, scraping, until, advance } = await startWithCanary(t);
  const stuckAt = async (stage: string): Promise<void> => {
    await until('it is stuck', () => canary.status().stuck !== null);
    assert.equal(canary.status().stuck, stage);
  };
  store.writesSamples = false;
  await stuckAt('store');
  await advance(11_000);
  await eventually('the heartbeat is withheld', async () =>
    (await reader.eventsAfter('0', 100)).some(({ detail }) =>
      /stuck at the stage "store"/.test(String(detail.error)),
    ),
  );
  const sent = outside.received.length;
  await advance(11_000);
  assert.equal(outside.received.length, sent);
  store.writesSamples = true;
  await until('the heartbeat is back', () => outside.received.length > sent);

  t.mock.method(console, 'error', () => undefined);
  store.refuses = ({ outbox = [] }) => outbox.length > 0;
  await stuckAt('outbox');
  scraping.abort();
  await advance(91_000);
  assert.equal(canary.status().stuck, 'scrape');
});
