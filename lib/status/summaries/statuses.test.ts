import assert from 'node:assert/strict';
import { test } from 'node:test';

import { istioMetrics } from '#lib/infrastructure/testdata/istio.ts';
import { known } from '#lib/infrastructure/testdata/known.ts';
import { renderText } from '#lib/messages/render.ts';
import type { Translate } from '#lib/messages/translator.ts';

import type { Headline } from './headline.ts';
import { nodesHeadline } from './node.ts';
import { servicesHeadline } from './services.ts';

const translate: Translate = (text) => renderText(text, 'en');
const said = ({ mark, title }: Headline): string => `${mark}: ${translate(title)}`;

test('a host counts a node that is cut off or critical apart from those that are up', () => {
  assert.equal(said(nodesHeadline({ up: 2 }, 'h')), 'up: h: 2 of 2 nodes up.');
  assert.equal(said(nodesHeadline({ up: 1, 'cut-off': 1 }, 'h')), 'cut-off: h: 1 of 2 nodes up, 1 cut off.');
  assert.equal(said(nodesHeadline({ up: 2, critical: 1 })), 'critical: 2 of 3 nodes are up, 1 is critical.');
});

test('the map of services doesn’t say that all is well above calls that failed', () => {
  const call = { from: 'web.shop', to: 'cart.shop', service: 'cart.shop' };
  /** @param failed how many of one request a second have failed after some seconds */
  const shown = (failed: (s: number) => number): string[] => {
    const metrics = (s: number): string =>
      istioMetrics([
        { ...call, requests: s - failed(s) },
        { ...call, code: '503', requests: failed(s) },
      ]);
    const { calls, workloads, counts } = known({ 'istio/web': metrics }, { minutes: 4 });
    const dto = calls.map((each) => ({ ...each, counted: null }));
    const headline = servicesHeadline({ counts, calls: dto, workloads: [...workloads] }, [], translate);
    return [said(headline), ...workloads.map(({ name, status }) => `${name} ${status}`)];
  };
  assert.deepEqual(
    shown(() => 0),
    ['up: No service has problems.', 'cart healthy', 'web healthy'],
  );
  assert.deepEqual(
    shown((s) => Math.min(s, 120)),
    ['recovering: Some calls failed in the last few minutes.', 'cart recovering', 'web healthy'],
  );
  assert.deepEqual(shown((s) => s).slice(1), ['cart degraded', 'web healthy']);
});
