import assert from 'node:assert/strict';
import { test } from 'node:test';

import { enableFeatures } from '#lib/model/series/features.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { runSync } from '#lib/model/task.ts';

import { DEFAULT_EXPOSITION } from '../exposition/settings.ts';
import { scrapeTarget } from '../service/testdata/scrape-target.ts';
import { createHead } from '../tsdb/head.ts';
import { compileMatchers } from '../tsdb/matcher.ts';
import { headSamples } from '../tsdb/testdata/head-samples.ts';
import { createTargetIngest, type ScrapeTarget } from './target.ts';

const AT = 60_000;

/** A target with a store in memory. */
const createTarget = (more: Partial<ScrapeTarget> = {}) => {
  const head = createHead({ now: () => AT, maxSeries: () => 1000 });
  const target = { ...scrapeTarget, ...more };
  const ingest = createTargetIngest(target, head.scrapeAppender(target.exposition.tracksTimestamps));
  return {
    scrape: (body: string, at = AT, status = 200, contentType = 'text/plain; version=0.0.4') =>
      runSync(ingest.accept({ ok: true, status, contentType, body: Buffer.from(body) }, at, 0.25)),
    ingest,
    /** The series with their newest sample, without those about the scrape. */
    series: (name = 'm'): (readonly [Labels, number])[] =>
      [...head.match(compileMatchers([{ name: '__name__', op: '=', value: name }]))]
        .flat()
        .flatMap((info) => {
          const { __name__: _name, ...labels } = info.labels;
          const last = [...headSamples(head, info, 0, 1e12)].at(-1);
          return last === undefined ? [] : [[labels, last.stale ? Number.NaN : last.value] as const];
        }),
  };
};

/** By the rules of `honor_labels` in Prometheus's documentation, section `<scrape_config>`. */
for (const [what, body, target, honorLabels, expected] of [
  ['a label of the target is added', 'm{a="1"} 1', { job: 'j' }, false, [{ a: '1', job: 'j' }]],
  ['a clashing label is renamed', 'm{job="x"} 1', { job: 'j' }, false, [{ job: 'j', exported_job: 'x' }]],
  ['with honor_labels it wins', 'm{job="x"} 1', { job: 'j' }, true, [{ job: 'x' }]],
  ['with honor_labels an empty one removes it', 'm{job=""} 1', { job: 'j' }, true, [{}]],
  ['an empty one does not clash', 'm{job=""} 1', { job: 'j' }, false, [{ job: 'j' }]],
  [
    'a renamed label never replaces another one, as when the page of another Prometheus is scraped',
    'm{job="x",exported_job="y"} 1\nm{job="z",exported_job="y"} 2',
    { job: 'j' },
    false,
    [
      { job: 'j', exported_job: 'y', exported_exported_job: 'x' },
      { job: 'j', exported_job: 'y', exported_exported_job: 'z' },
    ],
  ],
  [
    'shorter names are renamed first',
    'm{job="x",exported_job="y"} 1',
    { exported_job: 'k', job: 'j' },
    false,
    [{ job: 'j', exported_job: 'k', exported_exported_job: 'x', exported_exported_exported_job: 'y' }],
  ],
] as const)
  test(`labels: ${what}`, () => {
    const { scrape, series } = createTarget({ labels: target, honorLabels });
    assert.equal(scrape(body).error, null);
    assert.deepEqual(
      series().map(([labels]) => labels),
      expected,
    );
  });

test('series that differ only in characters that separate labels elsewhere stay apart', () => {
  const { scrape, series } = createTarget();
  assert.equal(scrape('m{a="x\u0002b\u0001y"} 1\nm{a="x",b="y"} 2\n').error, null);
  assert.deepEqual(series(), [
    [{ a: 'x\u0002b\u0001y' }, 1],
    [{ a: 'x', b: 'y' }, 2],
  ]);
});

test('reports about each scrape like Prometheus: what it read, kept and added, and whether it worked', () => {
  const { scrape, series } = createTarget({ labels: { job: 'j' } });
  const report = (): number[] =>
    [
      'up',
      'scrape_duration_seconds',
      'scrape_samples_scraped',
      'scrape_samples_post_metric_relabeling',
      'scrape_series_added',
    ].map((name) => series(name)[0]?.[1] ?? -1);
  scrape('m 1\nm{a="1"} 2\nn 3\n');
  assert.deepEqual(report(), [1, 0.25, 3, 3, 3]);
  scrape('m 1\nm{a="1"} 2\no 1\n', 2 * AT);
  assert.deepEqual(report(), [1, 0.25, 3, 3, 1]);
  const failed = scrape('m 1\n', 3 * AT, 500);
  assert.deepEqual(failed, { error: 'server returned HTTP status 500', samples: 0 });
  assert.deepEqual(report(), [0, 0.25, 0, 0, 0]);
  assert.deepEqual(
    series().map(([, value]) => value),
    [Number.NaN, Number.NaN],
    'both series ended',
  );
});

test('an invalid page names the place of its first error and never quotes the page', () => {
  const { scrape, series } = createTarget();
  scrape('m 1\n');
  const { error } = scrape('m 2\ntoken="hunter2"\n', 2 * AT);
  assert.match(
    error ?? '',
    /^line 2, column 6: unexpected byte in a metric name; the body is text, \d+ bytes$/,
  );
  assert.deepEqual(series(), [[{}, Number.NaN]]);
  scrape('m 1\n', 3 * AT);
  assert.deepEqual(series(), [[{}, 1]], 'an unchanged page after the failure resumes the series');
});

test('everything that a target exposes ends when a scrape fails, also metrics that are named like reports', () => {
  const { scrape, series } = createTarget({ labels: { job: 'j' } });
  scrape('up{disk="a"} 1\nscrape_errors 5\nup 7\n');
  assert.deepEqual(series('up'), [
    [{ job: 'j' }, 1],
    [{ job: 'j', disk: 'a' }, 1],
  ]);
  scrape('', 2 * AT, 500);
  assert.deepEqual(series('up'), [
    [{ job: 'j' }, 0],
    [{ job: 'j', disk: 'a' }, Number.NaN],
  ]);
  assert.deepEqual(series('scrape_errors'), [[{ job: 'j' }, Number.NaN]]);
});

test('lists the metadata of the last good page', () => {
  const { scrape, ingest } = createTarget();
  assert.deepEqual(ingest.metadata(), []);
  scrape('# HELP m What it is\n# TYPE m counter\nm 1\n');
  scrape('not a page', 2 * AT);
  assert.deepEqual(ingest.metadata(), [{ metric: 'm', type: 'counter', help: 'What it is', unit: '' }]);
});

test('with extra_scrape_metrics, the limits of each scrape are reported, too', () => {
  const exposition = { ...DEFAULT_EXPOSITION, reportsLimits: true };
  const limits = { ...scrapeTarget.limits, samples: 7 };
  const { scrape, ingest, series } = createTarget({ exposition, limits, timeoutMs: 1500 });
  const report = (): unknown[] =>
    ['scrape_timeout_seconds', 'scrape_sample_limit', 'scrape_body_size_bytes'].map(
      (name) => series(name)[0]?.[1],
    );
  scrape('m 1\n');
  assert.deepEqual(report(), [1.5, 7, 4]);
  runSync(ingest.accept({ ok: false, error: 'too large', isTooLarge: true }, 2 * AT, 1));
  assert.deepEqual(report(), [1.5, 7, -1]);
  scrape('m 1\n', 3 * AT, 500);
  assert.deepEqual(report(), [1.5, 7, 0]);
});

test('series with timestamps end when they are missing only with track_timestamps_staleness', () => {
  for (const tracksTimestamps of [true, false]) {
    const { scrape, series } = createTarget({ exposition: { ...DEFAULT_EXPOSITION, tracksTimestamps } });
    const isEnded = (): boolean[] => series().map(([, value]) => Number.isNaN(value));
    scrape(`m{a="1"} 1 ${AT}\nm{a="2"} 2 ${AT}\n`);
    assert.deepEqual(isEnded(), [false, false]);
    scrape(`m{a="1"} 1 ${AT + 1}\n`, AT + 10);
    assert.deepEqual(isEnded(), [false, tracksTimestamps]);
    scrape('', AT + 20, 500);
    assert.deepEqual(isEnded(), [tracksTimestamps, tracksTimestamps]);
    scrape(`m{a="1"} 1 ${AT + 30}\n`, AT + 30);
    assert.deepEqual(isEnded(), [false, tracksTimestamps]);
  }
});

test('names with other characters are accepted, unless the job wants those of Prometheus 2', () => {
  const page = '{"http.requests"} 1\n';
  const { scrape, series } = createTarget();
  assert.equal(scrape(page).error, null);
  assert.deepEqual(series('http.requests'), [[{}, 1]]);
  const strict = createTarget({ exposition: { ...DEFAULT_EXPOSITION, hasLegacyNames: true } });
  assert.equal(
    strict.scrape(page).error,
    'the name "http.requests" needs metric_name_validation_scheme: utf8',
  );
  assert.match(strict.scrape('m{"a.b"="1"} 1\n').error ?? '', /^the name "a\.b" needs/);
});

test('a target may change its format, and its series go on', () => {
  const { scrape, series } = createTarget();
  const text = '# TYPE h histogram\nh_bucket{le="1"} 1\n';
  scrape(text);
  scrape(`${text}# EOF\n`, 2 * AT, 200, 'application/openmetrics-text');
  assert.deepEqual(series('h_bucket'), [[{ le: '1.0' }, 1]]);
  assert.deepEqual(scrape(text, 3 * AT, 200, 'application/openmetrics-text'), {
    error: 'line 3, column 1: the body does not end with # EOF; the body is text, 38 bytes',
    samples: 0,
  });
});

test('types and units become labels if that is enabled', (t) => {
  const page =
    '# TYPE m counter\n# UNIT m seconds\nm{a="1"} 1\n# TYPE h histogram\nh_bucket{le="1"} 1\nh_sum 1\nh_count 1\nu 1\n';
  const { scrape, series } = createTarget();
  scrape(page);
  assert.deepEqual(series(), [[{ a: '1' }, 1]]);
  enableFeatures(['type-and-unit-labels']);
  t.after(() => enableFeatures([]));
  const typed = createTarget();
  typed.scrape(page);
  assert.deepEqual(
    ['m', 'h_bucket', 'h_sum', 'u'].map((name) => typed.series(name)[0]?.[0]),
    [
      { a: '1', __type__: 'counter', __unit__: 'seconds' },
      { le: '1.0', __type__: 'histogram' },
      { __type__: 'histogram' },
      {},
    ],
  );
});

test('removing a target ends its series', () => {
  const { scrape, ingest, series } = createTarget();
  scrape('m 1\n');
  ingest.stale(2 * AT);
  assert.deepEqual(series(), [[{}, Number.NaN]]);
});

test('a series whose samples have timestamps only in some pages continues in the others', () => {
  const { scrape, series } = createTarget();
  scrape('m 1\n');
  scrape(`m 1 ${2 * AT}\n`, 2 * AT);
  scrape('m 1\n', 3 * AT);
  assert.deepEqual(
    series().map(([, value]) => value),
    [1, 1],
    'with and without timestamps',
  );
});

const DROP_N = {
  action: 'drop',
  sourceLabels: ['__name__'],
  separator: ';',
  regex: 'n',
  modulus: 0,
  targetLabel: '',
  replacement: '$1',
} as const;

test('metric_relabel_configs drop samples, whose changes cost nothing later', () => {
  const { scrape, series } = createTarget({ metricRelabel: [DROP_N] });
  assert.deepEqual(scrape('m 1\nn 1\n'), { error: null, samples: 2 });
  assert.deepEqual(series('scrape_samples_post_metric_relabeling'), [[{}, 1]]);
  scrape('m 1\nn 2\n', AT + 1);
  scrape('m 2\nn 3\n', AT + 2);
  scrape('m 2\nn 3\no 1\n', AT + 3);
  assert.deepEqual([series('m'), series('n'), series('o')], [[[{}, 2]], [], [[{}, 1]]]);
  scrape('m 3\n', AT + 4);
  scrape('m 4\nn 5\n', AT + 5);
  assert.deepEqual([series('m'), series('n')], [[[{}, 4]], []]);
});

test('metric_relabel_configs can rename samples, and the sample limit counts what is left', () => {
  const rename = {
    ...DROP_N,
    action: 'replace',
    regex: 'old',
    targetLabel: '__name__',
    replacement: 'new',
  } as const;
  const limits = { ...scrapeTarget.limits, samples: 1 };
  const { scrape, series } = createTarget({ metricRelabel: [DROP_N, rename], limits });
  assert.equal(scrape('old 1\nn 1\n').error, null);
  assert.deepEqual(series('new'), [[{}, 1]]);
  assert.match(String(scrape('old 1\nm 1\n', AT + 1).error), /more than sample_limit 1 samples/);
  assert.equal(scrape('old 1\nold 1\n', AT + 2).error, null, 'a repeated sample doesn’t count');
});

/** By `label_limit` and the following settings in Prometheus's documentation: they apply after relabeling. */
for (const [what, body, limits, error] of [
  [
    'every label counts, with the name and those of the target',
    'm{a="1"} 1',
    { labels: 2 },
    /3 labels, more than label_limit 2/,
  ],
  ['as many labels as allowed', 'm{a="1"} 1', { labels: 3 }, null],
  ['a label that relabeling removes doesn’t count', 'm{a="1",long_x="1"} 1', { labels: 3 }, null],
  ['nor does its name', 'm{long_x="1"} 1', { labelName: 8 }, null],
  ['a longer name', 'm{other_name="1"} 1', { labelName: 9 }, /longer than label_name_length_limit 9/],
  ['nor does its value', 'm{long_x="123456789"} 1', { labelValue: 3 }, null],
  [
    'the name of the metric is a value',
    'metric 1',
    { labelValue: 5 },
    /longer than label_value_length_limit 5/,
  ],
  [
    'bytes count, not characters',
    'm{a="中中"} 1',
    { labelValue: 5 },
    /longer than label_value_length_limit 5/,
  ],
  ['as many bytes as allowed', 'm{a="中中"} 1', { labelValue: 6 }, null],
  ['a dropped sample may have any labels', 'n{a="123456789"} 1', { labelValue: 3 }, null],
] as const)
  test(`limits on labels: ${what}`, () => {
    const { scrape } = createTarget({
      labels: { job: 'j' },
      limits: { ...scrapeTarget.limits, ...limits },
      metricRelabel: [DROP_N, { ...DROP_N, action: 'labeldrop', regex: 'long_.*' }],
    });
    const found = scrape(`${body}\n`).error;
    if (error === null) assert.equal(found, null);
    else assert.match(found ?? 'no error', error);
  });

test('a page over its sample_limit still reports how many samples it has', () => {
  const limits = { ...scrapeTarget.limits, samples: 2 };
  const { scrape, series } = createTarget({ limits, metricRelabel: [DROP_N] });
  const counts = () =>
    ['up', 'scrape_samples_scraped', 'scrape_samples_post_metric_relabeling'].map(
      (name) => series(name)[0]?.[1],
    );
  assert.equal(scrape('n 1\na 1\nb 1\n').error, null);
  assert.deepEqual(counts(), [1, 3, 2]);
  assert.deepEqual(scrape('a 1\nb 1\nn 1\nc 1\n# x\nd 1\nn{i="1"} 2\n', 2 * AT), {
    error: 'line 4, column 1: more than sample_limit 2 samples, 4 in total; the body is text, 35 bytes',
    samples: 0,
  });
  assert.deepEqual(counts(), [0, 6, 4]);
  assert.deepEqual(series('c'), [], 'nothing of it is stored');
  assert.equal(scrape('n 1\na 1\nb 1\n', 3 * AT).error, null);
  assert.deepEqual(series('a'), [[{}, 1]]);
});

test('repeated samples count as samples that the target exposes', () => {
  const { scrape, series } = createTarget();
  scrape('m 1\nm 2\nm{a=""} 3\n');
  assert.deepEqual(series(), [[{}, 1]]);
  assert.deepEqual(series('scrape_samples_post_metric_relabeling'), [[{}, 3]]);
});

test('a sample without a name after relabeling fails the scrape, as in Prometheus', () => {
  const { scrape } = createTarget({
    metricRelabel: [{ ...DROP_N, action: 'labeldrop', regex: '__name__' }],
    labels: { job: 'j' },
  });
  assert.match(String(scrape('m 1\n').error), /without __name__/);
});

test('with honor_timestamps: false, samples have the time of the scrape', () => {
  const { scrape, series } = createTarget({ honorTimestamps: false });
  scrape(`m 1 ${AT - 5000}\n`);
  scrape(`m 2 ${AT - 4000}\n`, AT + 1);
  assert.deepEqual(series('m'), [[{}, 2]]);
  scrape('o 1\n', AT + 2);
  assert.deepEqual(series('m'), [[{}, Number.NaN]], 'it ends with the scrape that lacks it');
});
