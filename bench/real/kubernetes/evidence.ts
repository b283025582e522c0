import assert from 'node:assert/strict';
import type { TestContext } from 'node:test';

import { NAMESPACE } from '#bench/harness/kubernetes/chart.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { IncidentPageDto, IncidentsDto } from '#lib/incidents/api/schema.ts';

import { startWatching } from './watching.ts';

/** A rollout gives Redis a directive that it doesn't know, which only the log of its container tells. */
export const evidenceStory = async (t: TestContext): Promise<void> => {
  const { cluster, quorate, notify, paged, takeMessages } = await startWatching(t);
  const mayReadLogs = (): Promise<boolean> =>
    cluster
      .kubectl(
        'auth',
        'can-i',
        'get',
        'pods',
        '--subresource=log',
        `--as=system:serviceaccount:${NAMESPACE}:quorate`,
      )
      .then(
        () => true,
        () => false,
      );
  assert.equal(await mayReadLogs(), false);
  await quorate.upgrade({ rbac: { readLogs: true } });
  await notify({ return_within: '30s' });
  assert.equal(await mayReadLogs(), true);

  const path = '/spec/template/spec/containers/0/command';
  const value = ['redis-server', '--zq-directive', 'on'];
  await cluster.kubectl(
    'patch',
    'statefulset/cache',
    '--type=json',
    `--patch=${JSON.stringify([{ op: 'replace', path, value }])}`,
  );
  await paged('NodeDown', /cache-2/);
  const quotes = await eventually('its incident names the cause', async () => {
    const { incidents } = await quorate.send<IncidentsDto>('GET /api/incidents?cluster=default.cache');
    const { summary, evidence } = await quorate.send<IncidentPageDto>(
      `GET /api/incidents/${incidents[0]?.id}`,
    );
    assert.match(summary.cause.map(({ code }) => code).join(), /why\.setting-rejected/);
    return evidence.flatMap((each) => each.quotes).filter(({ fault }) => fault === 'setting-rejected');
  });
  assert.partialDeepStrictEqual(quotes, [{ node: 'default.cache-2', source: 'kubernetes' }]);
  assert.doesNotMatch(takeMessages().join(), /zq-|FATAL CONFIG/);
};
