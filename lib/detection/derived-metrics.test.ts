import assert from 'node:assert/strict';
import { test } from 'node:test';

import { message } from '#lib/messages/message.ts';

import { createDerivedMetrics } from './derived-metrics.ts';
import { createOutput } from './output.ts';
import { startNode } from './testdata/node.ts';
import { MonitoredNode } from './nodes/monitored-node.ts';

test('marks a node series as stale once when it has no value, and resumes it later', () => {
  const output = createOutput('m', 'b');
  const title = message('node.added', { node: 'n1' });
  output.emitNode('node.added', 'info', 'n1', title, { name: 'n1', labels: { zone: 'a' } });
  const runtime = startNode({ id: 'n1', name: 'n1', host: 'n1', etaMs: 500 });
  const entry = new MonitoredNode(runtime, null);
  const derivedMetrics = createDerivedMetrics('m', output);
  const wrote = (at: number): string => {
    derivedMetrics.writeNode(entry, at);
    const names = (all: readonly { readonly __name__?: string }[]): string =>
      [...new Set(all.map((labels) => labels.__name__?.replace('quorate_node_', '')))].join(' ');
    return output
      .end()
      .series.map(({ values, stale }) =>
        `${names(values.map(({ labels }) => labels))} – ${names(stale)}`.trim(),
      )
      .join('; ');
  };
  assert.equal(wrote(0), 'down_limit_phi state withheld –');
  runtime.heard(1000, null, true);
  runtime.evaluate(1000, false, false);
  const heard = 'suspicion_phi down_limit_phi silent_seconds state withheld time_to_down_seconds –';
  assert.equal(wrote(1000), heard);
  assert.equal(wrote(1500), heard);
  assert.equal(runtime.evaluate(3_600_000, false, false).state, 'down');
  const down = 'suspicion_phi down_limit_phi silent_seconds state withheld –';
  assert.equal(wrote(3_600_000), `${down} time_to_down_seconds`);
  assert.equal(wrote(3_601_000), down);
  runtime.heard(3_602_000, null, true);
  runtime.evaluate(3_602_000, false, false);
  assert.equal(wrote(3_602_000), heard);
  derivedMetrics.endNode('n1');
  assert.equal(output.end().series[0]?.stale.length, 10, 'five states, and one each of the others');
});
