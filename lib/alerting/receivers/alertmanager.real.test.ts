import assert from 'node:assert/strict';
import { test } from 'node:test';

import { hasAlertmanager, startAlertmanager } from '#bench/harness/alertmanager.ts';

import { firing, resolved, startVendor } from './testdata/vendor.ts';

test(
  'an installed Alertmanager has the alerts until they resolve',
  { skip: !hasAlertmanager() },
  async (t) => {
    const { url, stop } = await startAlertmanager({ route: { receiver: 'a' }, receivers: [{ name: 'a' }] });
    t.after(stop);
    const { send } = await startVendor(t);
    const alertsThere = async (): Promise<unknown> =>
      (await fetch(`${url}/api/v2/alerts?filter=instance=kv-1`)).json();
    const acknowledgeURL = 'https://monitor.example/respond/a.b.c';

    assert.equal((await send('alertmanager', { url }, { ...firing, acknowledgeURL })).posted.error, null);
    assert.partialDeepStrictEqual(await alertsThere(), [
      { labels: { alertname: 'NodeDown' }, annotations: { acknowledge_url: acknowledgeURL } },
    ]);
    assert.equal((await send('alertmanager', { url }, resolved)).posted.error, null);
    assert.deepEqual(await alertsThere(), []);
  },
);
