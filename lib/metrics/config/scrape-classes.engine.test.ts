import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, test } from 'node:test';

import { problemText } from '#lib/config/problem.ts';
import { loadConfig } from '#lib/settings/load.ts';

const folder = mkdtempSync(path.join(tmpdir(), 'quorate-classes-'));
after(() => rmSync(folder, { recursive: true }));
writeFileSync(path.join(folder, 'ca.crt'), 'CA');

const CLASSES = `
scrape_classes:
  - name: mesh
    default: true
    tls_config: { ca_file: ca.crt, cert: CERT, key: KEY, server_name: mesh }
    authorization: { credentials: shared }
    fallback_scrape_protocol: PrometheusText0.0.4
    relabel_configs: [{ target_label: of_class }]
    metric_relabel_configs: [{ target_label: of_class }]
  - name: plain
`;
const jobOf = (text: string) => {
  const loaded = loadConfig(CLASSES + text, path.join(folder, 'q.yml'));
  assert.ok(loaded.ok, loaded.ok ? '' : loaded.problems.map(problemText).join('\n'));
  return loaded.config.scrapes[0] ?? assert.fail();
};
const jobWith = (keys: string) => jobOf(`scrape_configs: [{ job_name: a, ${keys} }]`);

test('a job has the default class unless it names another one', () => {
  const { access, exposition } = jobWith('');
  assert.deepEqual(
    [access.authorization, access.tls?.ca, access.tls?.serverName, exposition.fallbackProtocol],
    ['Bearer shared', 'CA', 'mesh', 'PrometheusText0.0.4'],
  );
  const plain = jobWith('scrape_class: plain');
  assert.deepEqual([plain.access.authorization, plain.access.tls, plain.relabel], [null, null, []]);
});

test('the relabeling of a class comes before that of the job', () => {
  const own = '[{ target_label: own }]';
  const job = jobWith(`relabel_configs: ${own}, metric_relabel_configs: ${own}`);
  for (const rules of [job.relabel, job.metricRelabel])
    assert.deepEqual(
      rules.map(({ targetLabel }) => targetLabel),
      ['of_class', 'own'],
    );
});

test('a job keeps its own settings, and gets the certificates and credentials that they lack', () => {
  const { tls } = jobWith('tls_config: { ca: OWN }').access;
  assert.deepEqual([tls?.ca, tls?.cert, tls?.key, tls?.serverName], ['OWN', 'CERT', 'KEY', null]);
  for (const [keys, expected] of [
    ['authorization: { credentials: own }', 'Bearer own'],
    ['authorization: { type: Token }', 'Token shared'],
    ['basic_auth: { username: u }', `Basic ${btoa('u:')}`],
    ['oauth2: { client_id: c, token_url: "https://id.example" }', null],
  ] as const)
    assert.equal(jobWith(keys).access.authorization, expected);
  const { exposition } = jobWith('fallback_scrape_protocol: PrometheusProto');
  assert.equal(exposition.fallbackProtocol, 'PrometheusProto');
});

test('jobs in other folders get the files of their class', () => {
  mkdirSync(path.join(folder, 'jobs'));
  writeFileSync(path.join(folder, 'jobs/a.yml'), 'scrape_configs: [{ job_name: a, scrape_class: mesh }]');
  assert.equal(jobOf('scrape_config_files: [jobs/*.yml]').access.tls?.ca, 'CA');
});

test('unknown classes, two of one name and two defaults are problems with their line', () => {
  for (const [text, expected] of [
    ['scrape_configs:\n  - job_name: a\n    scrape_class: other', /^13: there is no scrape class other/],
    ['  - name: plain', /^11: scrape class plain is defined twice/],
    ['    default: true', /^11: scrape class mesh is the default already/],
  ] as const) {
    const loaded = loadConfig(CLASSES + text, path.join(folder, 'q.yml'));
    assert.ok(!loaded.ok);
    assert.match(loaded.problems.map(({ line, message }) => `${line}: ${message}`).join('\n'), expected);
  }
});
