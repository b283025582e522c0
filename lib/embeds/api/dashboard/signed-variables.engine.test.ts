import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { z } from 'zod';

import { NewSnippetSchema, SnippetsSchema } from '#lib/embeds/api/schema.ts';
import { live } from '#lib/embeds/api/services.ts';
import { embedContent } from '#lib/embeds/api/token.ts';
import { answer, eventually, read, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

let exposed = 'orders{customer="acme"} 1\norders{customer="globex"} 2\nvisits{customer="globex"} 3\n';
const target = await serveMetrics(() => exposed);
const quorate = await startQuorate({
  config: `global: { scrape_interval: 1s, scrape_timeout: 1s }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ['${target.address}'] }] }]\n`,
});
after(async () => {
  await quorate.stop();
  await target.stop();
});

const textAt = async (path: string) => JSON.stringify((await answer(`GET ${path}`)).body);
const scraped = (metric: string) =>
  eventually('acme was scraped', async () =>
    (await textAt(`/api/v1/query?query=${metric}`)).includes('acme'),
  );
await scraped('orders');

const customer = { name: 'customer', from: { label: 'customer', selector: 'orders' } };
const listed = { name: 'customer', options: ['globex', 'acme'] };
const draft = (variables: object[], expr = 'orders{customer=~"$customer"}') => ({
  name: 'Orders',
  variables,
  panels: [
    { kind: 'value', title: '', width: 6, queries: [{ expr }] },
    { kind: 'alerts', title: '', width: 6, cluster: '$customer' },
  ],
});
const create = async (body: object) =>
  (await read(z.object({ id: z.string() }), 'POST /api/dashboards', { body })).id;
const edit = (id: string, body: object) =>
  read(z.object({}).loose(), `PUT /api/dashboards/${id}`, { body, version: 1 });

const readerOf = (id: string, path: string) => ({
  text: (tile: string | number = '') => textAt(`${path.replace('?', '/data?')}&tile=${tile}`),
  outdated: async () =>
    (await read(SnippetsSchema, 'GET /api/embeds')).embeds.find((each) => each.id === id)?.outdatedVariables,
});
const sign = async (dashboard: string, variables?: string) => {
  const body = { panel: 'dashboard', dashboard, variables };
  const { id, path } = await read(NewSnippetSchema, 'POST /api/embeds', { body });
  return readerOf(id, path);
};
/** Version 0.4.0 signed no defaults. */
const signWithoutValues = async (dashboard: string) => {
  const { embed, token } = await live().embeds.create(
    embedContent('dashboard', new URLSearchParams({ dashboard })),
  );
  return readerOf(embed.id, `/embed/dashboard?dashboard=${dashboard}&token=${token}`);
};
const customersIn = (text: string) => [...text.matchAll(/"customer":"(\w+)"/g)].map(([, name]) => name);

test('a token keeps the preselected value when another one comes first', async () => {
  const body = draft([{ name: 'customer', from: { label: 'customer', selector: 'visits' } }]);
  const id = await create(body);
  const snippet = await sign(id);
  exposed += 'visits{customer="acme"} 4\n';
  await scraped('visits');
  await edit(id, body); // values are cached for each version
  assert.deepEqual(customersIn(await snippet.text(0)), ['globex']);
  assert.doesNotMatch(await snippet.text(), /acme/);
  assert.deepEqual(await snippet.outdated(), []);
});

for (const [change, body] of Object.entries({
  renamed: draft([{ ...customer, name: 'tenant' }], 'orders{customer="$tenant"}'),
  removed: draft([], 'orders'),
}))
  test(`a token opens nothing once its variable is ${change}`, async () => {
    const id = await create(draft([customer]));
    const snippet = await sign(id, 'var-customer=globex');
    await edit(id, body);
    for (const tile of ['', 0])
      assert.match(await snippet.text(tile), /"invalid-token".*no longer has \$customer.*new snippet/);
    assert.ok((await snippet.outdated())?.includes('customer'));
  });

test('a variable that is added later gets no value', async () => {
  const id = await create(draft([]));
  const snippet = await sign(id);
  await edit(id, draft([listed]));
  assert.match(await snippet.text(0), /\$customer: .*new snippet/);
  assert.deepEqual(await snippet.outdated(), ['customer']);
});

test('a value that is gone shows nothing, and says why', async () => {
  for (const variable of [
    { ...listed, options: ['acme'] },
    { ...customer, regex: 'acme' },
  ]) {
    const id = await create(draft([customer]));
    const snippet = await sign(id, 'var-customer=globex');
    await edit(id, draft([variable]));
    for (const tile of ['', 0, 1]) {
      assert.match(await snippet.text(tile), /\$customer: .*isn’t among its values.*globex/);
      assert.doesNotMatch(await snippet.text(tile), /acme/);
    }
  }
});

test('the other values, all values and typed text keep working', async () => {
  for (const [variable, asked, expected] of [
    [{ ...customer, isMulti: true }, 'var-customer=globex&var-customer=initech', ['globex']],
    [{ ...customer, hasAll: true }, '', ['acme', 'globex']],
    [{ name: 'customer', isText: true }, 'var-customer=globex', ['globex']],
  ] as const) {
    const snippet = await sign(await create(draft([variable])), asked);
    assert.deepEqual(customersIn(await snippet.text(0)).toSorted(), expected);
  }
});

test('a variable without a value gets none later, and doesn’t stand for all clusters', async () => {
  const id = await create(draft([{ ...customer, regex: 'nobody' }]));
  const snippet = await sign(id);
  assert.match(await snippet.text(1), /The value of \$customer isn’t known/);
  await edit(id, draft([customer]));
  assert.doesNotMatch(await snippet.text(0), /acme|globex/);
});

test('a misspelled variable is refused, since the default would be signed', async () => {
  const dashboard = await create(draft([customer]));
  for (const variables of ['var-custmer=globex', 'customer=globex']) {
    const { status, body } = await answer('POST /api/embeds', {
      body: { panel: 'dashboard', dashboard, variables },
    });
    assert.equal(status, 400);
    assert.match(JSON.stringify(body), /var-customer/);
  }
});

test('an earlier token keeps a default that is certain, also after its panels were edited', async () => {
  for (const variable of [listed, { ...customer, value: 'globex' }]) {
    const id = await create(draft([variable]));
    const snippet = await signWithoutValues(id);
    await edit(id, draft([variable], '2 * orders{customer="$customer"}'));
    assert.deepEqual(customersIn(await snippet.text(0)), ['globex']);
    assert.deepEqual(await snippet.outdated(), []);
  }
});

test('an earlier token asks for a new snippet if its default depends on the data', async () => {
  for (const variable of [customer, { ...customer, hasAll: true, preferred: ['initech'] }]) {
    const snippet = await signWithoutValues(await create(draft([variable])));
    for (const tile of ['', 0, 1]) {
      assert.match(await snippet.text(tile), /new snippet/);
      assert.doesNotMatch(await snippet.text(tile), /acme|globex/);
    }
    assert.deepEqual(await snippet.outdated(), ['customer']);
  }
});

test('an earlier token gets no edited default, even from the cache of a later one', async () => {
  const id = await create(draft([listed]));
  const earlier = await signWithoutValues(id);
  const signedAt = Date.now();
  await eventually('the clock has moved', async () => Date.now() > signedAt);
  await edit(id, draft([{ ...listed, value: 'acme' }]));
  assert.deepEqual(customersIn(await (await signWithoutValues(id)).text(0)), ['acme']);
  assert.match(await earlier.text(0), /new snippet/);
});

test('a panel of the only cluster is signed for that cluster', async () => {
  const { path } = await read(NewSnippetSchema, 'POST /api/embeds', { body: { panel: 'cluster' } });
  assert.match(path, /cluster=app&/);
});
