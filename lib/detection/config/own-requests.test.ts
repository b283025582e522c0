import assert from 'node:assert/strict';
import { test } from 'node:test';

import { assignmentOf } from '#lib/observers/assignment.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { hasReadCheck } from '../plan-clients.ts';
import { jobWith, playJob } from '../testdata/job.ts';

const clusterWith = (keys: string, system = 'vault'): string =>
  `clusters: [{ name: c, system: ${system}, members: [{ address: "h:1" }], ${keys} }]`;

test('read_check applies to every system that has a read, at both paces and after a reload', () => {
  const others = SYSTEMS.filter((system) => !hasReadCheck(system)).map(({ id }) => id);
  assert.deepEqual(others.toSorted(), ['clickhouse-keeper']);
  for (const { id } of SYSTEMS.filter(hasReadCheck)) {
    const { state, configure } = playJob(clusterWith('read_check: true', id));
    const paces = () =>
      [...state.probes().values()]
        .filter(({ endpoint }) => endpoint === 'client')
        .map(({ intervalMs, calmMs }) => [intervalMs, calmMs]);
    const before = paces();
    configure(clusterWith('read_check: { interval: 5m }', id));
    assert.deepEqual(
      paces(),
      before.map(() => [300_000, undefined]),
      id,
    );
    configure(clusterWith('read_check: off', id));
    assert.deepEqual(paces(), [], id);
  }
});

test('observers get the read setting and the login of a check', () => {
  const job = jobWith('via: o, tcp: { basic_auth: { username: u } }');
  const loaded = loadConfig(`${clusterWith('observers: [o], read_check: false')}\n${job}`, 'q.yml');
  assert.ok(loaded.ok);
  assert.partialDeepStrictEqual(assignmentOf('o', loaded.config, new Map(), () => ({})).config, {
    clusters: [{ readIntervalMs: 0 }],
    heartbeats: [{ pull: { mysql: { authorization: `Basic ${btoa('u:')}` } } }],
  });
});

test('a read setting or a login that couldn’t act gets one error', () => {
  for (const [text, error] of [
    [clusterWith('read_check: { interval: 1s }'), /from 10s to 1d/],
    [clusterWith('read_check: { interval: 30d }'), /from 10s to 1d/],
    [clusterWith('read_check: 5m'), /such as \{ interval: 5m \}/],
    [clusterWith('read_check: false', 'clickhouse-keeper'), /remove read_check/],
    [jobWith('tcp: { tls: true }'), /add basic_auth/],
    [jobWith('tcp: { basic_auth: { password: p } }'), /give username/],
  ] as const) {
    const loaded = loadConfig(text, 'q.yml');
    assert.ok(!loaded.ok && loaded.problems.length === 1, text);
    assert.match(loaded.problems[0]?.message ?? '', error);
  }
});
