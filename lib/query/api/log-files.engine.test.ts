import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';

import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';

const quorate = await startQuorate({
  config: `global:
  scrape_interval: 1s
  scrape_timeout: 1s
  query_log_file: queries.log
  scrape_failure_log_file: scrapes.log
  rule_query_offset: 90s
rule_files: [rules.yml]
scrape_configs: [{ job_name: gone, static_configs: [{ targets: ["127.0.0.1:1"] }] }]
`,
  files: {
    'rules.yml':
      'groups:\n  - { name: late, interval: 1s, rules: [{ record: a, expr: time() }] }\n  - { name: prompt, interval: 1s, query_offset: 0s, rules: [{ record: b, expr: time() }] }\n',
  },
});
after(quorate.stop);

interface Entry {
  readonly msg: string;
  readonly level: string;
  readonly [name: string]: unknown;
}
const entriesOf = async (name: string): Promise<Entry[]> => {
  const text = await readFile(path.join(quorate.folder, name), 'utf8');
  return text
    .trim()
    .split('\n')
    .map((line): Entry => JSON.parse(line)); // written by the engine
};

test('each query is a line in the query log, with its rule group if it has one', async () => {
  await answer('GET /api/v1/query?query=up&time=1700000000');
  const entries = await eventually('both kinds are there', async () => {
    const found = await entriesOf('queries.log');
    return (
      found.some(({ ruleGroup }) => ruleGroup !== undefined) &&
      found.some(({ stats }) => stats !== undefined) &&
      found
    );
  });
  const own = entries.find(({ params }) => JSON.stringify(params).includes('"query":"up"'));
  const at = '2023-11-14T22:13:20.000Z';
  assert.deepEqual([own?.level, own?.msg], ['INFO', 'promql query logged']);
  assert.deepEqual(own?.params, { end: at, query: 'up', start: at, step: 0 });
});

test('each failed scrape is a line in the log of its job', async () => {
  const [first] = await eventually('a scrape has failed', () => entriesOf('scrapes.log'));
  assert.deepEqual(
    [first?.level, first?.job_name, first?.target],
    ['ERROR', 'gone', 'http://127.0.0.1:1/metrics'],
  );
  assert.match(first?.msg ?? '', /ECONNREFUSED/);
});

test('rule groups are evaluated with the offset of the configuration, unless they set their own', async () => {
  const lateBy = async (name: string): Promise<number> => {
    const { body } = await answer(`GET /api/v1/query?query=last_over_time(${name}[5m])`);
    const { data } = body as { data: { result: { value: [number, string] }[] } }; // documented
    const [found] = data.result;
    assert.ok(found !== undefined, name);
    return Date.now() / 1000 - Number(found.value[1]);
  };
  assert.ok((await eventually('a', () => lateBy('a'))) >= 90);
  assert.ok((await eventually('b', () => lateBy('b'))) < 90);
});
