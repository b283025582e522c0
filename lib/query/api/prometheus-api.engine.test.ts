import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { answer, eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';

/**
 * The responses that clients of Prometheus rely on (Prometheus documentation, "HTTP API"), over scraped samples and
 * over stored ones with exact times.
 */

const MINUTE = 60_000;
const PAST = Math.floor(Date.now() / MINUTE) * MINUTE - 60 * MINUTE;
const seconds = (ms: number): number => ms / 1000;

let isAlive = true;
let scrapes = 0;
const target = await serveMetrics(() => {
  if (!isAlive) return null;
  scrapes += 1;
  const wide = Array.from({ length: 60 }, (_, i) => `wide{n="${i}"} ${i}\n`).join('');
  return `# HELP requests_total Requests\\nanswered.\n# TYPE requests_total counter\nrequests_total{code="200"} ${scrapes * 10}\n# TYPE temperature gauge\ntemperature 21.5\n${wide}`;
});
const quorate = await startQuorate({
  config: `
global: { scrape_interval: 1s, scrape_timeout: 1s, external_labels: { site: lab } }
scrape_configs: [{ job_name: app, static_configs: [{ targets: ["${target.address}"], labels: { instance: app-1 } }] }]
rule_files: [rules.yml]
`,
  files: {
    'rules.yml': `
groups:
  - name: fast
    interval: 1s
    labels: { team: a }
    rules:
      - { record: "job:temperature:max", expr: max by (job) (temperature) }
      - { alert: Warm, expr: temperature > 20, labels: { severity: info }, annotations: { summary: "{{ $value }} °C" } }
`,
  },
  history: {
    events: [],
    samples: Array.from({ length: 10 }, (_, i) => ({
      at: PAST + i * MINUTE,
      values: [{ labels: { __name__: 'old', who: 'ann' }, value: i === 9 ? 0.1 + 0.2 : i }],
      stale: [],
    })),
  },
});
after(async () => {
  await quorate.stop();
  await target.stop();
});

interface Envelope {
  readonly status: string;
  readonly data?: unknown;
  readonly errorType?: string;
  readonly error?: string;
  readonly warnings?: readonly string[];
}
interface Vector {
  readonly resultType: string;
  readonly result: readonly { readonly metric: Record<string, string>; readonly value: [number, string] }[];
}

const get = async (path: string): Promise<Envelope> => {
  const { status, body } = await answer(`GET /api/v1/${path}`);
  assert.equal(status, 200, `${path}: ${JSON.stringify(body)}`);
  return body as Envelope; // the documented shape
};
const post = async (path: string, parameters: readonly (readonly [string, string])[]): Promise<Envelope> => {
  const form = new URLSearchParams(parameters.map(([name, value]) => [name, value]));
  const { status, body } = await answer(`POST /api/v1/${path}`, { body: form });
  assert.equal(status, 200, `${path}: ${JSON.stringify(body)}`);
  return body as Envelope;
};
const vector = async (query: string): Promise<Vector['result']> =>
  ((await get(`query?query=${encodeURIComponent(query)}`)).data as Vector).result;

await eventually('three scrapes are stored', async () => {
  const [sample] = await vector('count_over_time(up[1m])');
  return Number(sample?.value[1]) >= 3;
});

test('an instant query has the same response by GET and by form, which takes precedence over the URL', async () => {
  const byForm = await post('query?query=ignored', [['query', 'temperature']]);
  for (const body of [await get('query?query=temperature'), byForm]) {
    const { result } = body.data as Vector;
    assert.deepEqual(body, {
      status: 'success',
      data: {
        resultType: 'vector',
        result: [
          {
            metric: { __name__: 'temperature', instance: 'app-1', job: 'app' },
            value: [result[0]?.value[0], '21.5'],
          },
        ],
      },
    });
  }
});

test('values and times are written as Prometheus writes them, byte for byte', async () => {
  const at = PAST + 9 * MINUTE;
  for (const [query, data] of [
    [
      'query=vector(1e-7)&time=1.5',
      '{"resultType":"vector","result":[{"metric":{},"value":[1.500,"1e-07"]}]}',
    ],
    ['query=-0&time=1970-01-01T00:00:02Z', '{"resultType":"scalar","result":[2,"-0"]}'],
    ['query="a"&time=2', '{"resultType":"string","result":[2,"a"]}'],
    ['query=1/0&time=2', '{"resultType":"scalar","result":[2,"+Inf"]}'],
    [
      `query=old&time=${seconds(at)}`,
      `{"resultType":"vector","result":[{"metric":{"__name__":"old","who":"ann"},"value":[${seconds(at)},"0.30000000000000004"]}]}`,
    ],
    [
      `query=old[1m]&time=${seconds(PAST + MINUTE)}`,
      `{"resultType":"matrix","result":[{"metric":{"__name__":"old","who":"ann"},"values":[[${seconds(PAST + MINUTE)},"1"]]}]}`,
    ],
  ])
    assert.equal(
      await (await send(`GET /api/v1/query?${query}`)).text(),
      `{"status":"success","data":${data}}`,
      query,
    );
});

test('a range query has a point for each step, with the newest sample of the five minutes before', async () => {
  const range = (query: string, from: number, to: number, step: string) =>
    post('query_range', [
      ['query', query],
      ['start', String(seconds(from))],
      ['end', new Date(to).toISOString()],
      ['step', step],
    ]);
  const pointsOf = ({ data }: Envelope) =>
    (data as { result: { values: [number, string][] }[] }).result[0]?.values;
  assert.deepEqual(pointsOf(await range('old', PAST, PAST + 3 * MINUTE, '90s')), [
    [seconds(PAST), '0'],
    [seconds(PAST) + 90, '1'],
    [seconds(PAST) + 180, '3'],
  ]);
  const ended = pointsOf(await range('old', PAST + 9 * MINUTE, PAST + 20 * MINUTE, '60'));
  assert.deepEqual(
    ended?.map(([at]) => at - seconds(PAST) - 540),
    [0, 60, 120, 180, 240],
    'none is older than 5 min',
  );
});

test('each invalid request gets the error of Prometheus', async () => {
  const matching = 'match[] must contain at least one non-empty matcher';
  for (const [path, status, errorType, error] of [
    [
      'query_range?query=1&start=2&end=1&step=1',
      400,
      'bad_data',
      'invalid parameter "end": end timestamp must not be before start time',
    ],
    [
      'query_range?query=1&end=1&step=1',
      400,
      'bad_data',
      'invalid parameter "start": cannot parse "" to a valid timestamp',
    ],
    [
      'query_range?query=1&start=1&end=2&step=0',
      400,
      'bad_data',
      'invalid parameter "step": zero or negative query resolution step widths are not accepted. Try a positive integer',
    ],
    [
      'query_range?query=1&start=0&end=20000&step=1',
      400,
      'bad_data',
      'exceeded maximum resolution of 11,000 points per timeseries. Try decreasing the query resolution (?step=XX)',
    ],
    [
      'query_range?query=up[1m]&start=0&end=1&step=1',
      400,
      'bad_data',
      'invalid parameter "query": invalid expression type "range vector" for range query, must be Scalar or instant Vector',
    ],
    [
      'query?query=sum(',
      400,
      'bad_data',
      'invalid parameter "query": 1:5: parse error: unclosed left parenthesis',
    ],
    [
      'query?query=1&time=x',
      400,
      'bad_data',
      `invalid parameter "time": invalid time value for 'time': cannot parse "x" to a valid timestamp`,
    ],
    [
      'query?query=1&timeout=x',
      400,
      'bad_data',
      'invalid parameter "timeout": cannot parse "x" to a valid duration',
    ],
    [
      'query?query=1&timeout=0',
      400,
      'bad_data',
      'invalid parameter "timeout": timeout must be positive, got 0s',
    ],
    [
      'query?query=',
      400,
      'bad_data',
      'invalid parameter "query": unknown position: parse error: no expression found in input',
    ],
    [
      'query?query=1&limit=x',
      400,
      'bad_data',
      'invalid parameter "limit": strconv.Atoi: parsing "x": invalid syntax',
    ],
    ['series', 400, 'bad_data', 'no match[] parameter provided'],
    ['series?match[]={}', 400, 'bad_data', `invalid parameter "match[]": ${matching}`],
    ['labels?match[]={}', 400, 'bad_data', matching],
    ['label/U__/values', 400, 'bad_data', 'invalid label name: "U__"'],
    ['metadata?limit=x', 400, 'bad_data', 'limit must be a number'],
    ['rules?type=x', 400, 'bad_data', 'invalid parameter "type": not supported value "x"'],
    [
      'rules?group_next_token=x',
      400,
      'bad_data',
      'invalid parameter "group_next_token": group_limit needs to be present in order to paginate over the groups',
    ],
  ] as const)
    assert.deepEqual(
      await answer(`GET /api/v1/${path}`),
      { status, body: { status: 'error', errorType, error } },
      path,
    );
  const { status, body } = await answer('GET /api/v1/query?query=wide*on(job)wide');
  assert.equal(status, 422);
  assert.partialDeepStrictEqual(body, { errorType: 'execution' });
  assert.match((body as Envelope).error ?? '', /many-to-many matching not allowed/);
});

test('series, labels and their values are listed by selector and time, with a warning if there are more', async () => {
  const series = await post('series', [
    ['match[]', 'temperature'],
    ['match[]', '{__name__="up"}'],
  ]);
  assert.deepEqual(series.data, [
    { __name__: 'temperature', instance: 'app-1', job: 'app' },
    { __name__: 'up', instance: 'app-1', job: 'app' },
  ]);
  const past = `start=${seconds(PAST)}&end=${seconds(PAST + MINUTE)}`;
  for (const [path, data] of [
    ['labels?match[]=requests_total', ['__name__', 'code', 'instance', 'job']],
    ['label/__name__/values?match[]={job="app",__name__=~"re.*|te.*"}', ['requests_total', 'temperature']],
    ['label/constructor/values', []],
    ['labels?match[]=up&start=1&end=2', []],
    [`label/__name__/values?${past}`, ['old']],
    [`series?match[]=old&${past}`, [{ __name__: 'old', who: 'ann' }]],
  ] as const)
    assert.deepEqual((await get(path)).data, data, path);
  const warnings = ['results truncated due to limit'];
  assert.deepEqual(await get('label/U__n/values?limit=2'), { status: 'success', data: ['0', '1'], warnings });
  const limited = await get('query?query=wide&limit=3');
  assert.deepEqual([(limited.data as Vector).result.length, limited.warnings], [3, warnings]);
});

test('metadata comes from the targets', async () => {
  const requests = [{ type: 'counter', help: 'Requests\nanswered.', unit: '' }];
  assert.deepEqual((await get('metadata?metric=requests_total')).data, { requests_total: requests });
  assert.deepEqual(Object.keys((await get('metadata')).data as object).toSorted(), [
    'requests_total',
    'temperature',
  ]);
  assert.equal(Object.keys((await get('metadata?limit=1')).data as object).length, 1);
  const { data: build } = await get('status/buildinfo');
  assert.partialDeepStrictEqual(build, { version: '3.16.0' });
  assert.deepEqual((await answer('GET /version')).body, build);
  assert.equal((await get('format_query?query=sum(up)by(job)')).data, 'sum by (job) (up)');
  assert.partialDeepStrictEqual((await post('parse_query', [['query', 'up']])).data, {
    type: 'vectorSelector',
    name: 'up',
  });
});

interface RuleGroups {
  readonly groups: readonly {
    readonly name: string;
    readonly lastEvaluation: string;
    readonly rules: readonly Record<string, unknown>[];
  }[];
}
const readGroup = async (query = ''): Promise<RuleGroups['groups'][number] | undefined> =>
  ((await get(`rules?rule_group[]=fast${query}`)).data as RuleGroups).groups[0];

test('rules and alerts have the fields that Prometheus documents', async () => {
  const group = await eventually('the alert fires', async () => {
    const now = await readGroup();
    return now?.rules.some(({ state }) => state === 'firing') && now;
  });
  assert.partialDeepStrictEqual(group, { file: `${quorate.folder}/rules.yml`, interval: 1, limit: 0 });
  const [recording, alerting] = group.rules;
  assert.partialDeepStrictEqual(recording, {
    ...{ type: 'recording', name: 'job:temperature:max', query: 'max by (job) (temperature)', health: 'ok' },
    labels: { team: 'a' },
  });
  const labels = { alertname: 'Warm', instance: 'app-1', job: 'app', severity: 'info', team: 'a' };
  const alert = { labels, annotations: { summary: '21.5 °C' }, state: 'firing', value: '2.15e+01' };
  assert.partialDeepStrictEqual(alerting, {
    ...{
      type: 'alerting',
      name: 'Warm',
      query: 'temperature > 20',
      duration: 0,
      keepFiringFor: 0,
      state: 'firing',
    },
    labels: { severity: 'info', team: 'a' },
    alerts: [alert],
  });
  const { alerts } = (await get('alerts')).data as { alerts: { activeAt: string }[] };
  const [only] = alerts;
  assert.deepEqual(alerts, [{ ...alert, activeAt: only?.activeAt }]);
  assert.ok(Math.abs(Date.parse(only?.activeAt ?? '') - Date.now()) < 60_000);
  assert.equal((await readGroup('&type=record'))?.rules.length, 1);
  assert.deepEqual(
    (await vector('job:temperature:max')).map(({ metric, value }) => [metric.team, value[1]]),
    [['a', '21.5']],
  );
});

test('federation has the newest samples with the external labels of this monitor', async () => {
  const response = await send('GET /federate?match[]=temperature&match[]=requests_total');
  assert.equal(
    response.headers.get('content-type'),
    'text/plain; version=0.0.4; charset=utf-8; escaping=underscores',
  );
  assert.match(
    await response.text(),
    /^# TYPE requests_total untyped\nrequests_total\{code="200",instance="app-1",job="app",site="lab"\} \S+ \d{13}\n# TYPE temperature untyped\ntemperature\{instance="app-1",job="app",site="lab"\} 21.5 \d{13}\n$/,
  );
  assert.equal((await send('GET /federate?match[]=up%2B')).status, 400);
});

test('statistics are returned on request', async () => {
  const at = seconds(PAST);
  const { data } = await get(`query_range?query=vector(1)%2Bold&start=${at}&end=${at + 2}&step=1&stats=all`);
  assert.partialDeepStrictEqual(data, {
    stats: {
      samples: {
        totalQueryableSamples: 3,
        totalQueryableSamplesPerStep: [0, 1, 2].map((later) => [at + later, 1]),
      },
    },
  });
  assert.match(String((await get('query?query=1&stats=yes')).warnings), /^value "yes" for parameter "stats"/);
});

/** Tens of millions of operations: more than any client would wait for. */
const heavyForm = (timeout = '2m'): URLSearchParams => {
  const now = Math.floor(Date.now() / 1000);
  const query = Array.from({ length: 100 }, () => `wide @ ${now - 1}`).join(' + ');
  return new URLSearchParams({ query, start: String(now - 10_000), end: String(now), step: '1', timeout });
};

test('a query that exceeds its timeout, or makes huge labels, ends with an error', async () => {
  assert.deepEqual(await answer('POST /api/v1/query_range', { body: heavyForm('0.2') }), {
    status: 503,
    body: { status: 'error', errorType: 'timeout', error: 'query timed out in expression evaluation' },
  });
  const doubled = Array.from({ length: 25 }).reduce<string>(
    (inner) => `label_join(${inner}, "x", "", "x", "x")`,
    'label_replace(vector(1), "x", "0123456789", "", "")',
  );
  assert.deepEqual(await answer('POST /api/v1/query', { body: new URLSearchParams({ query: doubled }) }), {
    status: 422,
    body: {
      status: 'error',
      errorType: 'execution',
      error: 'label_join() would make a label value of more than 16384 characters',
    },
  });
});

test('during heavy queries, rules are evaluated on time and light queries get a response; a query ends with its client', async () => {
  const running = async (): Promise<number> =>
    Number(
      /^quorate_queries\{state="running"\} (\d+)$/m.exec(await (await send('GET /metrics')).text())?.[1],
    );
  const clients = Array.from({ length: 3 }, () => new AbortController());
  const heavy = clients.map(({ signal }) => send('POST /api/v1/query_range', { body: heavyForm(), signal }));
  await eventually('all three run', async () => (await running()) === 3);
  const evaluations = new Set<string>();
  await eventually('the rules go on', async () => {
    evaluations.add((await readGroup())?.lastEvaluation ?? '');
    assert.equal((await vector('temperature')).length, 1);
    return evaluations.size > 3;
  });
  const offsets = new Set([...evaluations].map((text) => Date.parse(text) % 1000));
  assert.equal(offsets.size, 1, 'every evaluation was at a regular time of its group');
  assert.equal(await running(), 3);
  for (const client of clients) client.abort();
  await eventually('all three ended', async () => (await running()) === 0);
  assert.deepEqual(
    (await Promise.all(heavy)).map(({ status }) => status),
    [499, 499, 499],
  );
});

test('the series of a failing target end at once, while up is still recorded', async () => {
  isAlive = false;
  await eventually('the series is gone', async () => (await vector('temperature')).length === 0);
  assert.equal((await vector('up'))[0]?.value[1], '0');
  assert.equal(await (await send('GET /federate?match[]=temperature')).text(), '');
  isAlive = true;
  await eventually('the series is back', async () => (await vector('temperature'))[0]?.value[1] === '21.5');
});
