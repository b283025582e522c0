import assert from 'node:assert/strict';
import { test } from 'node:test';

import { startReceiver } from '#bench/harness/receiver.ts';
import { eventually } from '#bench/harness/wait.ts';
import { statusOf } from '#lib/consensus/testdata/judged.ts';
import { isOutage } from '#lib/consensus/verdict/outage.ts';
import { verdictSeries } from '#lib/detection/series/series.ts';
import { configOf, freshFolder, start } from '#lib/detection/service/testdata/monitor.ts';
import { CAUSES, DOUBTS, IMPACTS } from '#lib/model/clusters/finding.ts';
import { REFUSALS } from '#lib/model/clusters/write-refusal.ts';

const FINDINGS = [
  ...Object.entries({ ...IMPACTS, ...CAUSES, ...DOUBTS }).map(([kind, effect]) => ({
    id: kind,
    kind,
    effect,
  })),
  ...Object.keys(REFUSALS).map((reason) => ({
    id: `refusal-${reason}`,
    kind: 'refuses-some-writes',
    effect: 'stops-some-writes',
    reason,
  })),
];

/** The series that a cluster also has with these findings. */
const BESIDES: Record<string, [string, number]> = {
  'no-leader': ['quorate_cluster_has_leader', 0],
  'groups-leaderless': ['quorate_cluster_groups_without_leader', 1],
  'all-groups-leaderless': ['quorate_cluster_groups_without_leader', 3],
};

test('every finding that stops writes reaches the receiver of critical alerts', async (t) => {
  const receiver = await startReceiver();
  t.after(receiver.stop);
  const route = {
    receiver: 'nobody',
    group_by: ['cluster'],
    group_wait: '0s',
    routes: [{ matchers: ['severity=critical'], receiver: 'pager' }],
  };
  const receivers = [{ name: 'nobody' }, { name: 'pager', webhook_configs: [{ url: receiver.url }] }];
  const monitor = await start(freshFolder(), configOf(`notify: ${JSON.stringify({ route, receivers })}\n`));
  t.after(() => monitor.stop());
  for (const { id, ...finding } of FINDINGS) {
    const status = { ...statusOf({ states: 'uuu' }), id, findings: [{ ...finding, subjects: [], since: 0 }] };
    verdictSeries(
      isOutage(status, null, 30_000) ? { ...status, isOutage: true } : status,
      null,
      (name, labels, value) => monitor.sample(name, value, labels),
    );
    const [name, value = 0] = BESIDES[id] ?? [];
    if (name !== undefined) monitor.sample(name, value, { cluster: id });
  }
  await monitor.advance(30_000);
  const expected = FINDINGS.flatMap(({ id, effect }) =>
    effect.startsWith('stops') || id === 'write-unreachable' ? id : [],
  );
  const paged = () => new Set(receiver.received.map(({ body }) => body.commonLabels.cluster));
  await eventually(
    () => `pages about ${expected.filter((id) => !paged().has(id)).join()}`,
    () => paged().size >= expected.length,
    30_000,
  );
  assert.deepEqual(paged(), new Set(expected));
});
