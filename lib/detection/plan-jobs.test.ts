import assert from 'node:assert/strict';
import { test } from 'node:test';

import { ERROR, OK, playJob } from './testdata/job.ts';

const job = (name: string, how = `pull: { path: /${name} }`) =>
  `{ name: ${name}, ${how}, static_configs: [{ targets: ["h:1"] }] }`;
const jobs = (...all: string[]) => `heartbeats: [${all.join()}]\n`;
const checksOf = ({ state }: ReturnType<typeof playJob>) =>
  [...state.probes().values()]
    .filter(({ endpoint }) => endpoint === 'liveness')
    .map(({ node, url }) => `${node} ${url}`)
    .sort();

test('every check of an address runs and has its own state', () => {
  const played = playJob(jobs(job('live'), job('ready'), job('port', 'tcp: {}')));
  assert.deepEqual(checksOf(played), [
    'h:1 http://h:1/live',
    'port.h:1 tcp://h:1',
    'ready.h:1 http://h:1/ready',
  ]);
  assert.equal(played.run(10, OK, ERROR).state, 'up');
  assert.equal(played.node('ready.h:1').state, 'down');
});

test('a check keeps its id when others come before it or leave, also across a restart', () => {
  const played = playJob(jobs(job('ready'), job('live')), playJob(jobs(job('live'))).past());
  assert.deepEqual(checksOf(played), ['h:1 http://h:1/live', 'ready.h:1 http://h:1/ready']);
  played.configure(jobs(job('ready')));
  assert.deepEqual(checksOf(played), ['ready.h:1 http://h:1/ready']);
});

test('a check of a member, and targets or members with the same name, are nodes of their own', () => {
  const played = playJob(`clusters:
  - { name: a, members: [{ address: "h:1" }, { node: n, address: "h:2" }] }
  - { name: b, members: [{ node: n, address: "h:3" }] }
${jobs(job('ready'), '{ name: c, tcp: {}, static_configs: [{ targets: ["h:4", "h:5", "h:5"], labels: { node: n } }] }')}`);
  assert.deepEqual(checksOf(played), [
    'b.n tcp://h:3',
    'c.n tcp://h:4',
    'c.n@h:5 tcp://h:5',
    'h:1 tcp://h:1',
    'n tcp://h:2',
    'ready.h:1 http://h:1/ready',
  ]);
});

test('a node that is checked can also push, under its plain name', () => {
  const played = playJob(jobs(job('live'), job('cron', 'push: {}')));
  assert.equal(played.node('cron.h:1').state, 'unknown');
  played.push('h:1', 'cron');
  assert.deepEqual([played.node('cron.h:1').state, played.node().state], ['up', 'unknown']);
});
