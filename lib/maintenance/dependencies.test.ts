import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createWorld } from '#lib/detection/from-series/testdata/world.ts';
import { incidentChanges } from '#lib/diagnosis/incidents/changes.ts';
import { renderText } from '#lib/messages/render.ts';
import { isPlanned } from '#lib/model/clusters/shown.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { ask } from './testdata/stops.ts';

const ensemble = (name: string, size: number, more = {}) => ({
  name,
  system: 'zookeeper',
  members: Array.from({ length: size }, (_, i) => ({ node: `${name}${i}`, address: `${name}${i}:2181` })),
  ...more,
});
const job = (name: string, targets: string[], more = {}) => ({
  name,
  static_configs: [{ targets }],
  ...more,
});

/** `api` needs `db`, which needs `dcs` and `dns`. @param dead these refuse connections after a healthy start */
const during = (maintained: string[], dead: string[]) => {
  const { run, step, inspect } = createWorld(
    JSON.stringify({
      clusters: [ensemble('db', 5, { depends_on: ['dcs', 'dns'] }), ensemble('dcs', 3)],
      heartbeats: [job('api', ['api0:80', 'api1:80'], { depends_on: ['db'] }), job('dns', ['dns:80'])],
    }),
  );
  step({ kind: 'maintained', nodes: maintained });
  for (let i = 0; i < 50; i += 1) {
    const [state, at] = inspect();
    for (const { key, node } of state.probes().values()) {
      const body = Buffer.from(`Zxid: 0x100000000\nMode: ${node.endsWith('0') ? 'leader' : 'follower'}\n`);
      const result =
        i >= 20 && dead.includes(node)
          ? ({ outcome: 'refused', error: 'refused', status: null, body: null } as const)
          : ({ outcome: 'ok', error: null, status: 200, body } as const);
      step({ kind: 'answer', key, answer: { sentAt: at, at, monoAt: at, rttMs: 1, ...result } });
    }
    run({}, 500);
  }
  const projection = inspect()[0].projection();
  return {
    verdict: (id: string): string => {
      const { level, quorum, sentence } = projection.clusters.get(id) ?? assert.fail();
      return `${level} ${quorum?.margin.pessimistic}: ${renderText(sentence, 'en')}`;
    },
    isPlanned: (id: string): boolean => isPlanned(projection.clusters.get(id) ?? assert.fail()),
    stop: (...node: string[]): string[] =>
      ask(...inspect(), { node }).clusters.map(
        ({ answer, reason }) => `${answer}: ${renderText(reason, 'en')}`,
      ),
    incidents: (): string[] =>
      incidentChanges(projection, Date.now())
        .map(({ detail }) => String((detail.incident as { clusters: string[] }).clusters.toSorted()))
        .sort(),
  };
};
const after = (...dead: string[]) => during([], dead);

test('the maintenance of a dependency is no failure, unless something else has failed', () => {
  const planned = during(['dcs1'], ['dcs1']);
  assert.deepEqual([planned.isPlanned('db'), planned.incidents()], [true, []]);
  assert.equal(during(['dcs1', 'db1'], ['dcs1', 'db1']).isPlanned('db'), true);
  assert.equal(during(['dcs1'], ['dcs1', 'db1']).isPlanned('db'), false);
  assert.equal(during(['db1'], ['dcs1', 'db1']).isPlanned('db'), false);
});

test('a cluster tolerates no more failures than its dependency, and a stop names all that it costs', () => {
  const { verdict, stop } = after();
  assert.match(verdict('db'), /^healthy 1:/);
  assert.match(stop('dcs1').join(), /^yes[^:]*:[^:]*$/);
  const also = [
    'no: Stopping this also stops db, which needs dcs.',
    'no: Stopping this also stops api, which needs db.',
  ];
  assert.deepEqual(stop('dcs1', 'dcs2').slice(1), also);
  assert.equal(stop('dns:80')[0], 'no: Stopping this also stops db, which needs dns.');
});

test('while a dependency is lost, no member may stop, and both are one incident', () => {
  const { verdict, stop, incidents } = after('dcs1', 'dcs2');
  assert.equal(verdict('db'), 'at-risk 0: db may stop at any moment because dcs has lost quorum.');
  assert.equal(stop('db1')[0], 'no: db needs dcs, which doesn’t work now.');
  assert.deepEqual(incidents(), ['db,dcs']);
});

test('a job that fails with its dependency says so', () => {
  const { verdict, incidents } = after('db1', 'db2', 'db3', 'api0:80', 'api1:80');
  assert.match(verdict('api'), /api is down because db has lost quorum/);
  assert.deepEqual(incidents(), ['api,db']);
});

test('a dependency that still works lowers the margin, but explains no other fault', () => {
  const exposed = after('dcs1');
  assert.equal(exposed.verdict('db'), 'at-risk 0: db needs dcs, which has no member to spare.');
  assert.deepEqual(exposed.incidents(), ['dcs']);
  assert.match(exposed.stop('db1').join(), /^yes/);
  assert.deepEqual(after('dcs1', 'db1').incidents(), ['db', 'dcs']);
});

test('an unknown dependency and a circle are errors', () => {
  const problem = (ofA: string, ofB: string[]): string => {
    const loaded = loadConfig(
      JSON.stringify({
        clusters: [ensemble('a', 1, { depends_on: [ofA] })],
        heartbeats: [job('b', ['b:1'], { depends_on: ofB })],
      }),
      'q.yml',
    );
    return loaded.ok ? '' : (loaded.problems[0]?.message ?? '');
  };
  assert.equal(problem('b', []), '');
  assert.match(problem('c', []), /a depends on c, .* use one of b/);
  assert.match(problem('b', ['a']), /a → b → a form a circle/);
  assert.match(problem('a', []), /a → a/);
});
