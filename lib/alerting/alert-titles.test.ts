import assert from 'node:assert/strict';
import { test } from 'node:test';

import { titledTemplate } from './alert-titles.ts';

const titles = { cluster: { shop: 'Shop' }, node: {}, host: { '10.0.0.5': 'Database' } };
const named = { naming: { titles, checks: {} }, nodes: new Map() };
const labels = { cluster: 'shop', node: 'n1', instance: '10.0.0.5:9100' };

test('a template prints titles, but its conditions and links keep the ids', () => {
  assert.equal(
    titledTemplate('{{ $labels.node }} of {{$labels.cluster}} on {{ $labels.instance }}', labels, named),
    '{{ $labels.node }} of {{ "Shop" }} on {{ "Database (10.0.0.5:9100)" }}',
  );
  for (const kept of [
    '{{ if eq $labels.cluster "shop" }}!{{ end }}',
    'http://g/d?c={{ $labels.cluster }}',
    '/c/{{ $labels.cluster }}',
  ])
    assert.equal(titledTemplate(kept, labels, named), kept);
});
