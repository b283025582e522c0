import assert from 'node:assert/strict';
import { mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { after, test } from 'node:test';

import { startReceiver } from '#bench/harness/receiver.ts';
import { ClustersSchema } from '#lib/status/schema.ts';

import { eventually, read, send, startQuorate } from './testdata/quorate.ts';
import { serve } from './testdata/servers.ts';

const receiver = await startReceiver();
const refusing = await serve(
  (request, response) => void request.resume().on('end', () => response.writeHead(401).end()),
);
const rules = (name: string, expr: string) =>
  `groups: [{ name: ${name}, rules: [{ alert: ${name}, expr: '${expr}' }] }]`;
const config = `
rule_files: [good.yml, bad.yml]
remote_write:
  - { name: refusing, url: 'http://${refusing.address}/' }
  - { name: closed, url: 'http://127.0.0.1:1/' }
alerting: { alertmanagers: [{ static_configs: [{ targets: ['127.0.0.1:1'] }] }] }
clusters: [{ name: kv, system: etcd, http_sd_configs: [{ url: 'http://${refusing.address}/' }] }]
heartbeats: [{ name: web, static_configs: [{ targets: ['${refusing.address}'] }] }]
notify:
  route: { receiver: ops, group_by: ['...'], group_wait: 0s }
  receivers: [{ name: ops, webhook_configs: [{ url: '${receiver.url}' }] }]
`;
const quorate = await startQuorate({
  config,
  files: { 'good.yml': rules('Good', 'vector(1)'), 'bad.yml': rules('Bad', 'work >') },
});
after(async () => {
  await quorate.stop();
  await Promise.all([receiver.stop(), refusing.stop()]);
});

const sent = () =>
  receiver.received.map(({ body: { commonLabels } }) => `${commonLabels.alertname} ${commonLabels.subject}`);
const notified = (text: string) =>
  eventually(
    () => `${text} among ${sent().join()}`,
    () => sent().some((each) => each.includes(text)),
  );

test('a rejected rule file reaches a person and fails a reload, while the others work', async () => {
  await Promise.all([notified('Good'), notified('MonitorTaskFailing reading the rule file')]);
  const rejected = await send('POST /-/reload');
  assert.equal(rejected.status, 500);
  assert.match(await rejected.text(), /bad\.yml:1/);
  writeFileSync(`${quorate.folder}/bad.yml`, rules('Mended', 'work > 1'));
  assert.equal((await send('POST /-/reload')).status, 204);
  assert.match(await (await send('GET /api/rules')).text(), /Mended/);
});

test('a configuration behind a symbolic link is reloaded', async () => {
  const target = `${quorate.folder}/elsewhere/real.yml`;
  mkdirSync(`${quorate.folder}/elsewhere`);
  const label = (site: string) =>
    writeFileSync(target, `${config}global: { external_labels: { site: ${site} } }`);
  const loaded = (site: string) =>
    eventually(site, async () => (await (await send('GET /api/v1/status/config')).text()).includes(site));
  label('first-site');
  rmSync(`${quorate.folder}/quorate.yml`);
  symlinkSync(target, `${quorate.folder}/quorate.yml`);
  await loaded('first-site');
  label('second-site');
  await loaded('second-site');
});

test('servers that keep failing reach a person, and a cluster without members isn’t called lost', async () => {
  const tasks = [
    'remote_write to refusing',
    'remote_write to closed',
    'sending alerts to Alertmanager',
    'discovering the targets of kv',
  ];
  await Promise.all(tasks.map((task) => notified(`MonitorTaskFailing ${task}`)));
  assert.doesNotMatch(sent().join(), /QuorumLost|NoLeader/);
  const { clusters } = await read(ClustersSchema, 'GET /api/clusters');
  assert.partialDeepStrictEqual(
    clusters.find(({ id }) => id === 'kv'),
    { verdict: { level: 'unknown' }, quorum: null },
  );
});

test('a sender that may push to no job can’t tell which nodes exist', async () => {
  const answerFor = async (node: string) =>
    (await (await send(`POST /api/heartbeats/${node}`, { body: {} })).text()).replaceAll(node, '');
  assert.equal(await answerFor(refusing.address), await answerFor('nobody'));
});
