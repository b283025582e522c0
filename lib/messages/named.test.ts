import assert from 'node:assert/strict';
import { test } from 'node:test';

import type { Text } from '#lib/model/text.ts';

import en from './en.json' with { type: 'json' };
import { LANGS } from './lang.ts';
import { renderText } from './render.ts';
import zh from './zh.json' with { type: 'json' };

const titles = {
  cluster: { shop: 'Shop #1, {EU}', kv: '订单库' },
  node: { '10.0.0.7:80': 'Front' },
  host: { h1: 'Rack A' },
};
const write = (code: string, params: Text['params']): string => renderText({ code, params }, 'en', titles);

test('a message shows titles for the ids in it, as they are', () => {
  assert.equal(
    write('headline.nodes-down', { name: 'shop', count: 2 }),
    '2 nodes in Shop #1, {EU} are down.',
  );
  assert.equal(
    write('next.restart.host', { nodes: '10.0.0.7:80, kv-2', host: 'H1' }),
    'Next: restart Front, kv-2 on Rack A, and look in the log for the reason.',
  );
  assert.equal(write('past.place', { place: 'host h1' }), 'Host Rack A was down.');
  assert.equal(write('alert.firing.of', { rule: 'shop', subject: 'kv' }), 'shop is firing for 订单库.');
  assert.equal(write('cluster.gone', { cluster: 'constructor' }), 'constructor is no longer monitored.');
});

test('what only has the same name as a cluster keeps it', () => {
  assert.equal(write('rule.created', { name: 'shop' }), 'Rule shop created.');
  assert.equal(write('past.place', { place: 'zone h1' }), 'Zone h1 was down.');
  assert.match(write('why.replicas-behind', { nodes: 'kv', names: 'shop' }), /on kv are out of sync: shop\./);
});

test('a sentence follows a change of the title', () => {
  const text = { code: 'cluster.gone', params: { cluster: 'kv' } };
  for (const lang of LANGS)
    for (const title of ['one', 'two', 'kv'])
      assert.match(
        renderText(text, lang, title === 'kv' ? undefined : { ...titles, cluster: { kv: title } }),
        new RegExp(title),
      );
});

test('every verdict marks the name of its cluster, in each language', () => {
  const ofServices = ['headline.requests-fail', 'headline.replicas'];
  for (const catalog of [en, zh])
    for (const [code, text] of Object.entries(catalog))
      if (/^(?:verdict|headline|next|stop|past)\./.test(code) && !ofServices.includes(code))
        assert.ok(!text.includes('{name}'), `${code}: write {name, cluster}`);
});
