import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { test } from 'node:test';

import { createSamples } from '#lib/metrics/service/samples.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import type { SampleWriter } from '#lib/metrics/storage/writer.ts';
import { enableFeatures } from '#lib/model/series/features.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { runSync } from '#lib/model/task.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';
import type { Scheduler } from '#lib/runtime/scheduler.ts';

import { createQueries } from './queries.ts';
import type { QueryReads, QueryRequest, Shown } from './queries.ts';
import { createQueryRunner } from './query-runner.ts';

enableFeatures(['promql-experimental-functions']);

const T = 1_700_000_000_000;
const SECOND = 1000;

const setUp = (
  t: { after(work: () => void): void },
  maxSamples?: number,
  clockStepMs = 1,
): {
  samples: Samples;
  queries: QueryReads;
  scheduler: Scheduler;
  folder: string;
  writer: SampleWriter;
} => {
  const folder = mkdtempSync(path.join(tmpdir(), 'queries-'));
  const writer = openSampleWriter(folder);
  const samples = createSamples(() => T);
  runSync(samples.open(folder));
  t.after(() => {
    samples.close();
    writer.close();
    rmSync(folder, { recursive: true });
  });
  let mono = 0;
  const clock = { wall: () => T, mono: () => (mono += clockStepMs) };
  const scheduler = createScheduler(clock);
  const queries = createQueries({
    samples,
    runner: createQueryRunner(clock, scheduler, maxSamples),
    assertReady: () => undefined,
    clock,
    externalLabels: () => ({ site: 's' }),
    metadata: () => [
      {
        labels: { job: 'x' },
        metadata: [
          { metric: 'a', type: 'gauge', help: 'one', unit: '' },
          { metric: 'b', type: 'counter', help: '', unit: '' },
        ],
      },
      {
        labels: { job: 'x' },
        metadata: [
          { metric: 'a', type: 'gauge', help: 'one', unit: '' },
          { metric: 'a', type: 'gauge', help: 'two', unit: '' },
        ],
      },
    ],
  });
  return { samples, queries, scheduler, folder, writer };
};

const put = (
  samples: Samples,
  labels: Labels,
  values: readonly (readonly [number, number | 'stale'])[],
): void => {
  for (const [second, value] of values)
    samples.appender().append({
      at: T + second * SECOND,
      values: value === 'stale' ? [] : [{ labels, value }],
      stale: value === 'stale' ? [labels] : [],
    });
};

const settings = { lookbackMs: null, timeoutMs: 60_000 };
const plain: Shown = { limit: 0, stats: 'none' };
const never = new AbortController().signal;

interface Data {
  readonly resultType: string;
  readonly result: readonly { readonly value: [number, string]; readonly values: [number, string][] }[];
  readonly stats?: { readonly timings: Record<string, number>; readonly samples: Record<string, unknown> };
}
/** The JSON of a response, or its error. */
const dataOf = async (queries: QueryReads, request: QueryRequest, shown = plain): Promise<Data | string> => {
  const answer = await queries.query(request, shown, never);
  if (!answer.ok) return `${answer.kind}: ${answer.message}`;
  return JSON.parse(Buffer.concat(answer.json).toString()) as Data; // the documented shape
};
/** The values of an instant query, the timestamps of a range, or the error. */
const query = async (
  queries: QueryReads,
  text: string,
  second: number,
  lookbackMs: number | null = null,
): Promise<string> => {
  const data = await dataOf(queries, { ...settings, lookbackMs, text, at: T + second * SECOND });
  if (typeof data === 'string') return data;
  return data.resultType === 'vector'
    ? data.result.map(({ value }) => value[1]).join(' ')
    : data.result.flatMap(({ values }) => values.map(([at]) => at - T / SECOND)).join(' ');
};

test('excludes the start of a window and includes its end, for ranges and for the lookback', async (t) => {
  const { samples, queries } = setUp(t);
  put(
    samples,
    { __name__: 'm' },
    [0, 15, 30, 45, 60].map((second) => [second, second] as const),
  );
  assert.equal(await query(queries, 'm[1m]', 60), '15 30 45 60');
  assert.equal(await query(queries, 'count_over_time(m[1m])', 60), '4');
  assert.equal(await query(queries, 'count_over_time(m[15s])', 60), '1');
  assert.equal(await query(queries, 'm', 359), '60');
  assert.equal(await query(queries, 'm', 360), '');
  assert.equal(await query(queries, 'm', 70, 10 * SECOND), '');
  assert.equal(await query(queries, 'm', 70, 10 * SECOND + 1), '60');
  assert.equal(await query(queries, 'm offset 1m', 60), '0');
  assert.equal(await query(queries, 'count_over_time(m[1m:15s])', 60.001), '4');
});

test('a series ends at its stale marker, which ranges omit, and continues after it', async (t) => {
  const { samples, queries } = setUp(t);
  put(samples, { __name__: 'm' }, [
    [0, 1],
    [15, 2],
    [30, 'stale'],
    [90, 3],
  ]);
  assert.equal(await query(queries, 'm', 29), '2');
  assert.equal(await query(queries, 'm', 30), '');
  assert.equal(await query(queries, 'm', 89), '');
  assert.equal(await query(queries, 'm', 90), '3');
  assert.equal(await query(queries, 'm[2m]', 90), '0 15 90');
  assert.equal(await query(queries, 'absent(m)', 30), '1');
  const range = { ...settings, text: 'm', from: T, to: T + 90 * SECOND, stepMs: 15 * SECOND };
  const data = await dataOf(queries, range);
  assert.ok(typeof data !== 'string');
  assert.deepEqual(
    data.result.flatMap(({ values }) => values.map(([at, value]) => `${at - T / SECOND} ${value}`)),
    ['0 1', '15 2', '90 3'],
  );
});

test('reports the kind of an error, and ends a query after its timeout', async (t) => {
  const { samples, queries } = setUp(t);
  put(samples, { __name__: 'm', i: '1' }, [[0, 1]]);
  put(samples, { __name__: 'm', i: '2' }, [[0, 1]]);
  assert.equal(await query(queries, 'sum(', 0), 'bad_data: 1:5: parse error: unclosed left parenthesis');
  assert.match(await query(queries, 'm * on () m', 0), /^execution: .*many-to-many matching not allowed/s);
  const late = { text: 'm + m', lookbackMs: null, timeoutMs: 0, at: T };
  assert.deepEqual(await queries.query(late, plain, never), {
    ok: false,
    kind: 'timeout',
    message: 'query timed out in expression evaluation',
  });
});

test('returns sorted names and values, unique metadata, and a federation page without ended series', async (t) => {
  const { samples, queries } = setUp(t);
  put(samples, { __name__: 'b', z: '1' }, [[0, 1]]);
  put(samples, { __name__: 'a', z: '2', y: '3' }, [[0, 2]]);
  put(samples, { __name__: 'gone' }, [
    [0, 2],
    [1, 'stale'],
  ]);
  const all = [Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER] as const;
  assert.deepEqual(await queries.labelNames([], ...all), ['__name__', 'y', 'z']);
  assert.deepEqual(await queries.labelValues('z', [], ...all), ['1', '2']);
  assert.deepEqual(await queries.labelValues('z', [[{ name: 'y', op: '=', value: '3' }]], ...all), ['2']);
  assert.deepEqual(
    queries.metadata('').map(({ metric, help }) => `${metric} ${help}`),
    ['a one', 'b ', 'a two'],
  );
  assert.deepEqual(queries.metadata('b').length, 1);
  assert.equal(
    await queries.federate([[{ name: '__name__', op: '=~', value: '.+' }]], T + 2 * SECOND),
    `# TYPE a untyped\na{y="3",z="2",instance="",site="s"} 2 ${T}\n# TYPE b untyped\nb{z="1",instance="",site="s"} 1 ${T}\n`,
  );
});

test('light queries and rules run beside a heavy query, which ends when it is canceled', async (t) => {
  const { samples, queries, scheduler } = setUp(t);
  for (let i = 0; i < 100; i += 1) put(samples, { __name__: 'm', i: String(i) }, [[0, i]]);
  const client = new AbortController();
  const heavy = {
    text: 'sum(sort(m + m)) + sum(sort(m + m))',
    lookbackMs: null,
    timeoutMs: 1e9,
    from: T,
    to: T + 200 * SECOND,
    stepMs: SECOND,
  };
  const order: string[] = [];
  const request = queries.query(heavy, plain, client.signal).then((answer) => {
    order.push('heavy');
    return answer;
  });
  for (let i = 0; i < 3; i += 1) {
    assert.equal(await query(queries, 'm{i="7"}', 1), '7');
    order.push('light');
    await scheduler.run('rules', selectionOf(samples));
    order.push('rules');
  }
  assert.deepEqual(order, ['light', 'rules', 'light', 'rules', 'light', 'rules']);
  client.abort();
  assert.deepEqual(await request, {
    ok: false,
    kind: 'canceled',
    message: 'query was canceled in expression evaluation',
  });
  const whole = await queries.query(heavy, plain, never);
  assert.ok(whole.ok);
});

const selectionOf = (samples: Samples) =>
  samples.selection.labelSets([], Number.MIN_SAFE_INTEGER, Number.MAX_SAFE_INTEGER);

test('reports query statistics like Prometheus, and per step on request', async (t) => {
  const { samples, queries } = setUp(t);
  for (const i of ['1', '2'])
    put(
      samples,
      { __name__: 'm', i },
      [0, 10, 20, 30].map((second) => [second, second] as const),
    );
  const request = {
    ...settings,
    text: 'sum(rate(m[20s]))',
    from: T,
    to: T + 30 * SECOND,
    stepMs: 10 * SECOND,
  };
  const statsOf = async (stats: Shown['stats'], query: QueryRequest = request) => {
    const data = await dataOf(queries, query, { limit: 0, stats });
    assert.ok(typeof data !== 'string');
    return data.stats;
  };
  assert.equal(await statsOf('none'), undefined);
  const all = await statsOf('steps');
  assert.deepEqual(Object.keys(all?.timings ?? {}), [
    'evalTotalTime',
    'resultSortTime',
    'queryPreparationTime',
    'innerEvalTime',
    'execQueueTime',
    'execTotalTime',
  ]);
  assert.ok(Object.values(all?.timings ?? {}).every((seconds) => seconds > 0));
  const perStep = [2, 4, 4, 4].map((count, i) => [T / SECOND + i * 10, count]);
  assert.deepEqual(all?.samples, {
    totalQueryableSamplesPerStep: perStep,
    totalQueryableSamples: 14,
    samplesReadPerStep: perStep.map(([at]) => [at, 2]),
    samplesRead: 8,
    seriesTouched: 2,
    peakSamples: 8,
  });
  const inner = { ...settings, text: 'max_over_time(m[20s:10s])', at: T + 20 * SECOND };
  assert.deepEqual((await statsOf('totals', inner))?.samples, {
    totalQueryableSamples: 4,
    samplesRead: 4,
    seriesTouched: 2,
    peakSamples: 7,
  });
});

test('counts the bytes of a response towards the shared memory of queries, and releases them', async (t) => {
  const { samples, queries } = setUp(t, 100);
  const text = 'label_replace(m, "x", "$1$1$1$1$1$1$1$1$1$1", "i", "(.*)")';
  for (const i of ['1', '2', '3']) put(samples, { __name__: 'm', i: i.repeat(100) }, [[0, 1]]);
  const tooMany = 'execution: query processing would load too many samples into memory in query execution';
  assert.equal(await query(queries, text, 0), tooMany);
  assert.equal(await query(queries, 'm', 0), '1 1 1');
  // Fewer than a hundred samples, but their JSON takes the memory of as many more.
  const range = { ...settings, text: 'vector(time())', from: T, to: T + 95 * SECOND, stepMs: SECOND };
  assert.equal(await dataOf(queries, range), tooMany);
  assert.equal(await query(queries, 'm', 0), '1 1 1');
});

test('reads of labels and federation pages end after their timeout', async (t) => {
  const { samples, queries } = setUp(t, undefined, 3000);
  for (let i = 0; i < 3000; i += 1) put(samples, { __name__: 'm', i: String(i) }, [[0, 1]]);
  const late = { code: 'deadline', message: 'query timed out in expression evaluation' };
  await assert.rejects(queries.labelNames([], T, T), late);
  await assert.rejects(queries.federate([[{ name: '__name__', op: '=', value: 'm' }]], T), late);
});

test('federates a series once, even if several selectors match it', async (t) => {
  const { samples, queries } = setUp(t);
  put(samples, { __name__: 'm' }, [[0, 1]]);
  const selector = [{ name: '__name__', op: '=', value: 'm' }] as const;
  const text = await queries.federate([selector, selector, selector], T);
  assert.equal(text.split('\n').filter((line) => line.startsWith('m{')).length, 1);
});

test('handles labels named like members of every JavaScript object', async (t) => {
  const { samples, queries } = setUp(t);
  const odd: Labels = Object.fromEntries([
    ['__name__', 'up'],
    ['__proto__', 'p'],
    ['constructor', 'c'],
  ]);
  put(samples, { __name__: 'up', job: 'a' }, [[0, 1]]);
  put(samples, odd, [[0, 2]]);
  for (const [query, values] of [
    ['up{constructor=""}', ['1']],
    ['up{constructor="c"}', ['2']],
    ['up{__proto__="p"}', ['2']],
    ['up{toString!=""}', []],
    ['sum by (valueOf) (up)', ['3']],
    ['sum by (constructor) (up) + 0', ['1', '2']],
    ['up * on (hasOwnProperty, job, constructor) group_left (isPrototypeOf) up', ['1', '4']],
    ['label_replace(up, "a", "$1", "toString", "(.+)")', ['1', '2']],
    ['sort_by_label(up, "toString", "constructor")', ['1', '2']],
  ] as const) {
    const data = await dataOf(queries, { ...settings, text: query, at: T });
    assert.ok(typeof data === 'object', `${query}: ${JSON.stringify(data)}`);
    assert.deepEqual(data.result.map(({ value }) => value[1]).toSorted(), values, query);
  }
  const labelled = await dataOf(queries, {
    ...settings,
    text: 'label_join(up{job="a"}, "joined", ",", "toString", "job")',
    at: T,
  });
  assert.match(JSON.stringify(labelled), /"joined":",a"/);
  assert.deepEqual(await queries.labelValues('toString', [], T, T), []);
  assert.deepEqual(await queries.labelValues('constructor', [], T, T), ['c']);
});

test('returns at most as many elements as requested, and says whether there are more', async (t) => {
  const { samples, queries } = setUp(t);
  for (const i of ['1', '2', '3']) put(samples, { __name__: 'm', i }, [[0, 1]]);
  const instant = (text: string): QueryRequest => ({ ...settings, text, at: T });
  const range = { ...settings, text: 'm', from: T, to: T, stepMs: SECOND };
  for (const [request, limit, count, isTruncated] of [
    [instant('m'), 2, 2, true],
    [instant('m'), 3, 3, false],
    [instant('m'), 0, 3, false],
    [instant('m[1m]'), 1, 1, true],
    [range, 2, 2, true],
    [range, 4, 3, false],
  ] as const) {
    const answer = await queries.query(request, { limit, stats: 'none' }, never);
    assert.ok(answer.ok);
    const { result }: Data = JSON.parse(Buffer.concat(answer.json).toString()); // the documented shape
    assert.deepEqual(
      [result.length, answer.isTruncated],
      [count, isTruncated],
      `${request.text} up to ${limit}`,
    );
  }
  const scalar = await queries.query(instant('1'), { limit: 1, stats: 'none' }, never);
  assert.ok(scalar.ok && !scalar.isTruncated);
});

test('a chart has the first series in natural order, and the number of all', async (t) => {
  const { samples, queries } = setUp(t);
  for (const node of ['n10', 'n2', 'n1', 'n33'])
    put(samples, { __name__: 'm', node }, [
      [0, 1],
      [10, 2],
    ]);
  const request = { ...settings, text: 'm', from: T, to: T + 10 * SECOND, stepMs: 10 * SECOND };
  const points = [
    { at: T, value: 1 },
    { at: T + 10 * SECOND, value: 2 },
  ];
  assert.deepEqual(await queries.chart(request, 3, never), {
    ok: true,
    series: ['n1', 'n2', 'n10'].map((node) => ({ labels: { __name__: 'm', node }, points })),
    total: 4,
    warnings: [],
  });
  assert.deepEqual(await queries.chart({ ...request, text: 'm{' }, 3, never), {
    ok: false,
    kind: 'bad_data',
    message: '1:3: parse error: unexpected end of input inside braces',
  });
});

test('a range query needs a number or a value per series at each step', async (t) => {
  const { queries } = setUp(t);
  for (const [text, type] of [
    ['"text"', 'string'],
    ['m[1m]', 'range vector'],
  ] as const)
    assert.equal(
      await dataOf(queries, { ...settings, text, from: T, to: T, stepMs: SECOND }),
      `bad_data: invalid expression type "${type}" for range query, must be Scalar or instant Vector`,
    );
});

test('federates the newest sample of each series from the last five minutes', async (t) => {
  const { samples, queries } = setUp(t);
  const put1 = (name: string, ...seconds: readonly number[]): void =>
    put(
      samples,
      { __name__: name, instance: 'i' },
      seconds.map((second) => [second, second] as const),
    );
  put1('older', -301);
  put1('old', -310, -299);
  put1('fresh', -20, -10, 5);
  const text = await queries.federate([[{ name: 'instance', op: '=', value: 'i' }]], T);
  assert.deepEqual(
    text.split('\n').filter((line) => line !== '' && !line.startsWith('#')),
    [
      `fresh{instance="i",site="s"} -10 ${T - 10 * SECOND}`,
      `old{instance="i",site="s"} -299 ${T - 299 * SECOND}`,
    ],
  );
});

test('a damaged block costs its own samples, and the result says so', async (t) => {
  const { samples, queries, folder, writer } = setUp(t);
  const disk = {
    journal: async (record: Parameters<SampleWriter['journal']>[0]) => writer.journal(record),
    seal: writer.seal,
    end: async (...ended: Parameters<SampleWriter['end']>) => writer.end(...ended),
  };
  put(samples, { __name__: 'm' }, [[0, 1]]);
  await samples.sealWhenDue(disk, T + 3600 * SECOND);
  put(samples, { __name__: 'm' }, [[3700, 2]]);
  const name = path.join(folder, `blk-${Math.floor(T / 7_200_000) * 7_200_000}.db`);
  const file = new DatabaseSync(name);
  file.exec('UPDATE page SET data = substr(data, 1, length(data) - 1)');
  file.close();
  const answer = await queries.query({ ...settings, text: 'm[2h]', at: T + 3700 * SECOND }, plain, never);
  assert.ok(answer.ok);
  assert.match(answer.warnings.join(), /^page 0 of block \d+ is damaged: unexpected end of file$/);
  assert.equal(await query(queries, 'count_over_time(m[2h])', 3700), '1');
  for (const [damage, warning] of [
    [() => writeFileSync(name, 'x'.repeat(20_000)), /^blk-\d+\.db can’t be read: file is not a database$/],
    [() => rmSync(name), /^blk-\d+\.db can’t be read: unable to open database file$/],
  ] as const) {
    for (const suffix of ['-wal', '-shm']) rmSync(name + suffix, { force: true });
    damage();
    const without = await queries.query({ ...settings, text: 'm[2h]', at: T + 3700 * SECOND }, plain, never);
    assert.match(without.ok ? without.warnings.join() : without.message, warning);
    assert.deepEqual(queries.blocks(), []);
    assert.equal(await query(queries, 'count_over_time(m[2h])', 3700), '1');
    assert.deepEqual(await queries.labelValues('__name__', [], T, T + 3700 * SECOND), ['m']);
  }
});
