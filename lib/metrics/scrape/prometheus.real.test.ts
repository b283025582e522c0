import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { test } from 'node:test';
import { setTimeout } from 'node:timers/promises';

import { startPrometheus, versionOf } from '#bench/harness/prometheus.ts';
import { formatValue } from '#lib/model/series/format-value.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { runSync } from '#lib/model/task.ts';
import { printLabels } from '#lib/query/promql/label-set.ts';
import { loadConfig } from '#lib/settings/load.ts';

import { federationText } from '../exposition/format.ts';
import { targetsOf } from '../service/targets.ts';
import { createHead } from '../tsdb/head.ts';
import { compileMatchers } from '../tsdb/matcher.ts';
import { headSamples } from '../tsdb/testdata/head-samples.ts';
import { createTargetIngest } from './target.ts';
import type { ScrapeTarget } from './target.ts';

const OPEN_METRICS = 'application/openmetrics-text; version=1.0.0; charset=utf-8';

/** Pages, the settings of the job that scrapes them, and their type. */
const PAGES: readonly (readonly [page: string, settings?: string, type?: string])[] = [
  [''],
  ['\n\n'],
  ['m 1'],
  ['m 1\nm 2\nm 2\n'],
  ['m{a="1",b="2"} 1\nm{b="2",a="1"} 2\n'],
  ['m{a="b"}1\n'],
  ['m{a=""} 1\nm 2\n'],
  ['m{a="1",} 1\n'],
  ['m{} 1\n'],
  ['m{a="}{"} 1\n'],
  ['m { a = "1" , b = "2" } 1\n'],
  ['m{a="\\x\\t\\\\\\"\\n"} 1\n'],
  ['m\t1\t\n'],
  ['m:a 1\n:b 2\n'],
  ['m +1\nn .5\no 5.\np 1E5\n'],
  ['m nan\nn infinity\no -Inf\n'],
  ['# TYPE m counter\n# TYPE m gauge\nm 1\n'],
  ['# TYPE\n# HELP\n#TYPE m what\n# HELP m\nm 1\n'],
  ['m one\n'],
  ['m -NaN\n'],
  ['m 1_000\n'],
  ['m 1 1.5\n'],
  ['m{,} 1\n'],
  ['m{a="1",,b="1"} 1\n'],
  ['m{a="1",a="1"} 1\n'],
  ['m{a:b="1"} 1\n'],
  ['m{__name__="x"} 1\n'],
  ['m 1 # {a="1"} 1\n'],
  ['# TYPE m what\nm 1\n'],
  ['# TYPE m\nm 1\n'],
  ['m{job="x",instance=""} 1\n', 'honor_labels: true'],
  ['m{job="x",instance="",exported_job="y"} 1\n'],
  ['m{a="1"} 1\n', 'label_limit: 5'],
  ['m{a="1"} 1\n', 'label_limit: 4'],
  ['m{abcdefgh="1"} 1\n', 'label_name_length_limit: 8'],
  ['m{abcdefghi="1"} 1\n', 'label_name_length_limit: 8'],
  [
    `m{a="${'x'.repeat(50)}"} 1\nn 1\n`,
    'label_value_length_limit: 40, metric_relabel_configs: [{ action: labeldrop, regex: a }]',
  ],
  [
    `m{a="${'x'.repeat(50)}"} 1\nn 1\n`,
    'label_value_length_limit: 40, metric_relabel_configs: [{ action: drop, source_labels: [a], regex: x+ }]',
  ],
  ['m 1\nn 1\no 1\np 1\n', 'sample_limit: 2'],
  ...(versionOf('prometheus') < 3 ? [] : [['m 1\nm 1\nm 1\nn 1\n', 'sample_limit: 2'] as const]), // version 2 counts repetitions
  [
    'm 1\nn 1\no 1\np 1\n',
    'sample_limit: 2, metric_relabel_configs: [{ action: drop, source_labels: [__name__], regex: "[mn]" }]',
  ],
  ['m{a="1"} 1\nm{a="2"} 2\n', 'metric_relabel_configs: [{ action: labeldrop, regex: a }]'],
  ['m{a="1"} 1\n', 'metric_relabel_configs: [{ action: labeldrop, regex: __name__ }]'],
  ['m{a="1"} 1\n', 'metric_relabel_configs: [{ action: drop }]'],
  ['m{b="2",a="1"} 1\n', 'metric_relabel_configs: [{ action: labelmap, regex: "a|b", replacement: new }]'],
  [
    'm{a="2"} 1\n',
    'metric_relabel_configs: [{ action: hashmod, source_labels: [a, job], modulus: 7, target_label: h }]',
  ],
  [
    'm{a="Straße"} 1\n',
    'metric_relabel_configs: [{ action: uppercase, source_labels: [a], target_label: a }]',
  ],
];

/** Pages in OpenMetrics. */
const OPEN: readonly string[] = [
  '# EOF\n',
  '# EOF',
  'm 1\n# EOF\n',
  'm 1\n',
  'm 1',
  '# EOF\nm 1\n',
  'm 1\n# EOF\n\n',
  'm 1\n\n# EOF\n',
  '# a comment\nm 1\n# EOF\n',
  '# TYPE m counter\n# HELP m What\nm_total{a="1"} 5 # {trace_id="abc"} 0.5 1.5\n# EOF\n',
  'm_total{a="1"} 5 # {} 0.5\n# EOF\n',
  'm_total 5 # {trace_id="abc"}\n# EOF\n',
  'm_total 5 # {trace_id="abc"} x\n# EOF\n',
  'm_total 5 # {trace_id="abc} 1\n# EOF\n',
  'm_total 5 # {trace_id} 1\n# EOF\n',
  '# TYPE m_seconds gauge\n# UNIT m_seconds seconds\nm_seconds 1\n# EOF\n',
  '# UNIT m seconds\nm 1\n# EOF\n',
  '# TYPE m info\nm_info{a="1"} 1\n# TYPE n stateset\nn{n="a"} 1\n# TYPE o gaugehistogram\no_bucket{le="+Inf"} 1\no_gcount 1\no_gsum 1\n# EOF\n',
  '# TYPE m untyped\nm 1\n# EOF\n',
  '# TYPE m unknown\nm 1\n# EOF\n',
  '# TYPE m gauge\nm_created 1\n# EOF\n',
  'm{a="1",b="2"} 1\nm{b="2",a="1"} 2\n# EOF\n',
];
const ALL = [...PAGES, ...OPEN.map((page) => [page, '', OPEN_METRICS] as const)];

/** Settings that choose the URL and the labels of a target. */
const TARGETS: readonly string[] = [
  'params: { module: [a, b], z: [] }',
  'params: { module: [a, b] }, relabel_configs: [{ target_label: __param_module, replacement: c }]',
  'params: { module: [a, b] }, relabel_configs: [{ action: labeldrop, regex: __param_module }]',
  'metrics_path: m',
  'relabel_configs: [{ target_label: __metrics_path__, replacement: "" }]',
  'relabel_configs: [{ target_label: instance, replacement: "" }]',
  'relabel_configs: [{ target_label: job, replacement: "" }]',
  'relabel_configs: [{ action: labelmap, regex: __(scheme|scrape_interval|scrape_timeout)__ }]',
  'relabel_configs: [{ target_label: __tmp, replacement: x }, { source_labels: [__tmp], target_label: y }]',
  'relabel_configs: [{ target_label: __scrape_timeout__, replacement: 500ms }]',
  'relabel_configs: [{ action: keepequal, source_labels: [job], target_label: instance }]',
];

/** Their samples and labels as text. The labels `c` and `job` tell the jobs apart. */
const shown = (labels: Labels, value: number): string => `${printLabels(labels)} ${formatValue(value)}`;
/** Of an invalid page, Prometheus counts the samples up to the error. */
const isCompared = ({ __name__: name = '', job = '' }: Labels): boolean =>
  !['scrape_duration_seconds', 'scrape_series_added', 'scrape_samples_scraped'].includes(name) &&
  !(name === 'scrape_samples_post_metric_relabeling' && Number(job.slice(5)) >= PAGES.length);

const ourSamples = (
  target: ScrapeTarget,
  [page, , contentType = 'text/plain']: (typeof ALL)[number],
): string[] => {
  const head = createHead({ now: () => 1000, maxSeries: () => 1000 });
  const ingest = createTargetIngest(target, head.scrapeAppender());
  const answer = { ok: true, status: 200, contentType, body: Buffer.from(page) } as const;
  runSync(ingest.accept(answer, 1000, 0));
  return [...head.match(compileMatchers([]))].flat().flatMap((info) => {
    if (!isCompared(info.labels)) return [];
    return Array.from(headSamples(head, info, 0, 1000), ({ value }) => shown(info.labels, value));
  });
};

interface Answer {
  readonly data: {
    readonly result: readonly { readonly metric: Labels; readonly value: readonly [number, string] }[];
    readonly activeTargets: readonly { readonly scrapeUrl: string; readonly labels: Labels }[];
  };
}

test(
  'stores pages and finds targets like an installed Prometheus',
  { skip: versionOf('prometheus') === 0 && 'no prometheus on the path' },
  async (t) => {
    const server = createServer((request, response) => {
      const [page = '', , type = 'text/plain; version=0.0.4'] =
        ALL[Number(/\d+/.exec(request.url ?? '')?.[0] ?? -1)] ?? [];
      response.writeHead(200, { 'content-type': type }).end(page);
    }).listen(0, '127.0.0.1');
    await once(server, 'listening');
    t.after(() => {
      server.closeAllConnections();
      server.close();
    });
    const address = server.address();
    const port = typeof address === 'object' && address !== null ? address.port : 0;
    const jobOf = (name: string, settings: string): string =>
      `  - { job_name: ${name}, static_configs: [{ targets: ["127.0.0.1:${port}"], labels: { c: ${name} } }], ${settings} }\n`;
    const yaml = [
      'global: { scrape_interval: 1s, scrape_timeout: 1s }\nscrape_configs:\n',
      ...ALL.map(([, settings = ''], i) => jobOf(`page-${i}`, `metrics_path: /${i}, ${settings}`)),
      ...TARGETS.map((settings, i) => jobOf(`target-${i}`, settings)),
    ].join('');
    const loaded = loadConfig(yaml, 'prometheus.yml');
    assert.ok(loaded.ok, JSON.stringify(loaded));
    const { active } = targetsOf(loaded.config, new Map());
    const ours = {
      samples: active
        .filter(({ job }) => job.startsWith('page'))
        .flatMap((target) => ourSamples(target, ALL[Number(target.job.slice(5))] ?? ['']))
        .sort(),
      targets: active.map(({ url, labels }) => `${url} ${printLabels(labels)}`).sort(),
    };
    const base = await startPrometheus(t, yaml);
    const ask = async (path: string): Promise<Answer['data']> => {
      // The API documentation guarantees this shape.
      const answer: Answer = JSON.parse(await (await fetch(`${base}/api/v1/${path}`)).text());
      return answer.data;
    };
    const read = async (): Promise<typeof ours> => {
      const { result } = await ask(`query?query=${encodeURIComponent('{c=~"page.*"}')}`);
      const { activeTargets } = await ask('targets?state=active');
      return {
        samples: result
          .filter(({ metric }) => isCompared(metric))
          .map(({ metric, value: [, value] }) => shown(metric, Number(value.replace('Inf', 'Infinity'))))
          .sort(),
        targets: activeTargets
          .map(({ scrapeUrl, labels }) => `${new URL(scrapeUrl).href} ${printLabels(labels)}`)
          .sort(),
      };
    };
    // Its first scrapes are spread over a second, and may time out on a busy machine.
    const isEqual = async (): Promise<boolean> => JSON.stringify(await read()) === JSON.stringify(ours);
    for (const end = performance.now() + 20_000; performance.now() < end && !(await isEqual());)
      await setTimeout(100);
    assert.deepEqual(await read(), ours);

    // A federation page of the same samples, whose timestamps differ.
    const untimed = (page: string): string[] =>
      page
        .split('\n')
        .map((line) => (line.startsWith('#') ? line : line.replace(/ \d+$/, '')))
        .sort();
    // Without those that the next scrape changes.
    const matching = encodeURIComponent('{c=~"page.*",__name__!~"scrape_(?:duration_seconds|series_added)"}');
    const { result } = await ask(`query?query=${matching}`);
    const samples = result.map(({ metric, value: [, value] }) => ({
      labels: metric,
      at: 1,
      value: Number(value.replace('Inf', 'Infinity')),
    }));
    const theirs = await (await fetch(`${base}/federate?match[]=${matching}`)).text();
    assert.deepEqual(untimed(runSync(federationText(samples, {}))), untimed(theirs));
  },
);
