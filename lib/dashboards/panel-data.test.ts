import assert from 'node:assert/strict';
import { test } from 'node:test';

import { resolveVariables } from './choices.ts';
import { csvOf } from './csv.ts';
import { DashboardDraftSchema } from './dashboard.ts';
import { importGrafana } from './grafana/import.ts';
import { arrange } from './layout.ts';
import { loadPanel } from './panel-data.ts';
import { axesOf, linesOf, statesOf } from './plot.ts';
import { missingReadingOf, readingsOf } from './readings.ts';
import type { Source } from './source.ts';
import { fillText } from './variables.ts';

const AT = 900_000;
const reader = { lang: 'en', time: String } as const;
/** The expression `3 4` has two series with these values. */
const source: Source = {
  query: async ({ expr, to }) => ({
    warnings: [],
    series: expr
      .split(' ')
      .map((value, i) => ({ labels: { host: `h${i}` }, points: [{ at: to, value: Number(value) }] })),
  }),
  labelValues: async (label) => (label === 'instance' ? ['a:1', 'b:1'] : []),
};
const open = async (json: object, list: object[] = []) => {
  const { panels, variables } = DashboardDraftSchema.parse(
    importGrafana({ panels: [{ type: 'stat', ...json }], templating: { list } })?.draft,
  );
  const [panel] = panels;
  assert.ok(panel);
  const { choices } = await resolveVariables(variables, () => [], { from: 0, to: AT, stepMs: 3000 }, source);
  return {
    panel,
    choices,
    data: await loadPanel(
      panel,
      { at: AT, spanMs: AT, choices, scrapeMs: { fast: 15_000, slow: 60_000 } },
      source,
    ),
  };
};
const override = (options: string, id: string, value: unknown) => ({
  matcher: { id: 'byName', options },
  properties: [{ id, value }],
});
const SEVERAL = { name: 'v', type: 'custom', query: 'a,b,c', multi: true, current: { value: ['a', 'b'] } };

test('imported variables have the values that they have in Grafana', async () => {
  for (const [variable, wanted] of [
    [{ query: 'label_values(none)', includeAll: true, allValue: '.*' }, '.*'],
    [{ query: 'label_values(none)' }, ''],
    [{ query: 'label_values(up, instance)', regex: '/(.+):/', includeAll: true }, '(a|b)'],
    [{ query: 'query_result(1)', regex: '/host="(.+)"/' }, 'h0'],
    [
      { type: 'interval', query: '5m', auto: true, auto_min: '1m', current: { value: '$__auto_interval_v' } },
      '1m',
    ],
    [{ type: 'custom', query: 'sd.+' }, 'sd.+'],
    [SEVERAL, '(a|b)'],
  ] as const) {
    const { data } = await open({ targets: [{ expr: 'x{a=~"$v"}' }] }, [
      { name: 'v', type: 'query', ...variable },
    ]);
    assert.equal(data.answers[0]?.expr, `x{a=~"${wanted}"}`);
  }
});

test('a rate spans four scrapes of its job', async () => {
  const { data } = await open({
    targets: ['{job="fast"}', '{job="slow"}', ''].map((job) => ({ expr: `rate(x${job}[$__rate_interval])` })),
  });
  assert.deepEqual(
    data.answers.map(({ expr }) => expr.slice(-4, -2)),
    ['1m', '4m', '4m'],
  );
});

test('numbers follow units, mappings, overrides and thresholds', async () => {
  for (const [json, wanted] of [
    [{ fieldConfig: { defaults: { unit: 'decmbytes' } } }, '2 GB neutral'],
    [
      { fieldConfig: { defaults: { unit: 'bytes' }, overrides: [override('h0', 'unit', 'bps')] } },
      '2 kb/s neutral',
    ],
    [
      {
        fieldConfig: {
          defaults: { mappings: [{ type: 'value', options: { 2000: { text: 'Leader', color: 'green' } } }] },
        },
      },
      'Leader ok',
    ],
    [{ options: { textMode: 'name' } }, 'h0 neutral'],
    [
      {
        type: 'singlestat',
        format: 'ms',
        colorValue: true,
        thresholds: '1,3000',
        colors: ['green', '#ed8128', 'red'],
      },
      '2 s warning',
    ],
  ] as const) {
    const { panel, data } = await open({ targets: [{ expr: '2000' }], ...json });
    assert.deepEqual(
      readingsOf(panel, data, reader).map(({ text, tone }) => `${text.replace(/\s/, ' ')} ${tone}`),
      [wanted],
    );
  }
});

const special = (match: string, text: string, color: string) => ({
  type: 'special',
  options: { match, result: { text, color } },
});
const steps = (base: string, above: string) => ({ steps: [{ color: base }, { value: 1, color: above }] });

test('without data, a panel keeps its name and the text and the warning that its author chose', async () => {
  for (const type of ['stat', 'gauge', 'bargauge'])
    for (const [defaults, wanted] of [
      [{ mappings: [special('null', 'No backups', 'red')] }, 'No backups critical'],
      [{ mappings: [special('null+nan', '', 'orange')], noValue: 'Gone' }, 'Gone warning'],
      [{ mappings: [special('nan', 'Idle', 'red')] }, 'No data neutral'],
      [{ thresholds: steps('red', 'green'), noValue: 'Down' }, 'Down critical'],
      [{ thresholds: steps('green', 'red') }, 'No data neutral'],
    ] as const) {
      const { panel } = await open({
        type,
        targets: [{ expr: '1', legendFormat: 'WAL' }],
        fieldConfig: { defaults },
      });
      const { name, text, tone } = missingReadingOf(panel, 'No data', reader);
      assert.equal(`${name}: ${text} ${tone}`, `WAL: ${wanted}`);
    }
});

test('warnings come from gradients and fixed colours too, and an override keeps the other mappings', async () => {
  const gradient = { mode: 'continuous-GrYlRd' };
  const thresholds = steps('red', 'green');
  for (const [fieldConfig, wanted] of [
    [{ defaults: { thresholds } }, 'ok ok ok critical'],
    [{ defaults: { thresholds, color: { mode: 'palette-classic' } } }, 'neutral neutral neutral neutral'],
    [{ defaults: { thresholds, color: gradient, unit: 'percent' } }, 'ok warning critical neutral'],
    [{ defaults: { color: gradient, max: 1000 } }, 'ok ok ok neutral'],
    [{ defaults: { color: gradient } }, 'neutral neutral neutral neutral'],
    [
      {
        defaults: { thresholds, color: { mode: 'fixed', fixedColor: 'orange' } },
        overrides: [override('h1', 'color', { mode: 'thresholds' })],
      },
      'warning ok warning warning',
    ],
    [
      {
        defaults: { mappings: [special('nan', 'Idle', 'orange')] },
        overrides: [override('h3', 'mappings', [special('null', 'Gone', 'red')])],
      },
      'neutral neutral neutral warning',
    ],
  ] as const) {
    const { panel, data } = await open({
      targets: [{ expr: '10 50 99 NaN' }],
      options: { reduceOptions: { calcs: ['last'] } },
      fieldConfig,
    });
    assert.equal(
      readingsOf(panel, data, reader)
        .map(({ tone }) => tone)
        .join(' '),
      wanted,
    );
  }
});

test('a stat shows the name of its series if it has no title, or a name of its own', async () => {
  for (const [json, wanted] of [
    [{}, 'both'],
    [{ title: 'Disks' }, undefined],
    [{ title: 'Disks', fieldConfig: { defaults: { displayName: 'Free' } } }, 'both'],
    [{ options: { textMode: 'value' } }, undefined],
  ] as const)
    assert.equal((await open({ targets: [{ expr: '1' }], ...json })).panel.shows, wanted);
});

test('a timeline has a state for infinite values, and for gaps and NaN if they are mapped', async () => {
  for (const [mappings, wanted] of [
    [[], [[], ['+Inf']]],
    [
      [special('null', 'Gone', 'red'), special('nan', 'Idle', 'blue')],
      [
        ['Gone', 'Idle'],
        ['Gone', '+Inf'],
      ],
    ],
  ] as const) {
    const { data } = await open({
      type: 'state-timeline',
      targets: [{ expr: 'NaN Infinity' }],
      fieldConfig: { defaults: { mappings } },
    });
    assert.deepEqual(
      linesOf(data).map((line) => statesOf(line, reader).map(({ text }) => text)),
      wanted,
    );
  }
});

test('a total isn’t stacked on its parts', async () => {
  for (const json of [
    { type: 'graph', stack: true, seriesOverrides: [{ alias: 'h2', stack: false }] },
    {
      type: 'timeseries',
      fieldConfig: {
        defaults: { custom: { stacking: { mode: 'normal' } } },
        overrides: [override('h2', 'custom.stacking', { group: false, mode: 'normal' })],
      },
    },
  ]) {
    const { panel, data } = await open({ targets: [{ expr: '10 15 25' }], ...json });
    assert.deepEqual(
      axesOf(panel, linesOf(data))
        .flat()
        .map(({ high }) => high.at(-1)),
      [10, 25, 25],
    );
    assert.deepEqual(
      linesOf(data).flatMap((line) => statesOf(line, reader).map(({ text }) => text)),
      ['10', '15', '25'],
    );
  }
});

test('tables are combined, calculated, filtered and sorted', async () => {
  for (const first of [{ id: 'merge' }, { id: 'seriesToColumns', options: { byField: 'host' } }]) {
    const { panel, data } = await open({
      type: 'table',
      targets: ['1 6 9', '2 3'].map((expr) => ({ expr, format: 'table', instant: true })),
      transformations: [
        first,
        {
          id: 'calculateField',
          options: {
            mode: 'binary',
            alias: 'q',
            binary: { left: 'Value #A', operator: '/', right: 'Value #B' },
          },
        },
        { id: 'filterByValue', options: { filters: [{ fieldName: 'q', config: { id: 'isNotNull' } }] } },
        { id: 'sortBy', options: { sort: [{ field: 'q', desc: true }] } },
        {
          id: 'organize',
          options: { excludeByName: { Time: true, 'Value #B': true }, renameByName: { 'Value #A': '=a' } },
        },
      ],
    });
    assert.equal(csvOf(panel, data, reader), `\uFEFF"host","'=a","q"\r\n"h1",6,2\r\n"h0",1,0.5\r\n`);
  }
});

test('a repeated panel has one value in each copy', async () => {
  const { panel, choices } = await open({ title: '$v', repeat: 'v', targets: [{ expr: '1' }] }, [SEVERAL]);
  assert.deepEqual(
    arrange([{ key: '0', panel }], choices, () => true).map((tile) => [
      fillText(panel.title, tile.choices),
      tile.x,
    ]),
    [
      ['a', 0],
      ['b', 12],
    ],
  );
});

test('a repeated row has its panels for each value, and each copy folds alone', async () => {
  const { choices } = await open({}, [SEVERAL]);
  const stat = {
    type: 'stat',
    title: 'of $v',
    targets: [{ expr: '1' }],
    gridPos: { x: 0, y: 1, w: 6, h: 4 },
  };
  const row = { type: 'row', title: '$v', repeat: 'v', gridPos: { x: 0, y: 0, w: 24, h: 1 } };
  for (const json of [
    { panels: [row, stat] },
    { panels: [{ ...row, collapsed: true, panels: [stat] }] },
    { rows: [{ title: '$v', repeat: 'v', showTitle: true, panels: [stat] }] },
  ]) {
    const entries = DashboardDraftSchema.parse(
      importGrafana({ ...json, templating: { list: [SEVERAL] } })?.draft,
    ).panels.map((panel, i) => ({ key: String(i), panel }));
    const titlesWithout = (folded: string): string[] =>
      arrange(entries, choices, ({ key }) => key !== folded).map((tile) =>
        fillText(tile.panel.title, tile.choices),
      );
    assert.deepEqual(titlesWithout(''), ['a', 'of a', 'b', 'of b']);
    assert.deepEqual(titlesWithout('0'), ['a', 'b', 'of b']);
    assert.equal(new Set(arrange(entries, choices, () => true).map(({ key }) => key)).size, 4);
    assert.equal(arrange(entries, choices, () => true, 1)[0]?.omitted, 1);
  }
});

test('a log panel has the lines of all its queries, newest first, and says where it is cut', async () => {
  const { panel, choices } = await open(
    { type: 'logs', targets: [{ expr: '{app=~"$v"}' }, { expr: '{app="c"}' }] },
    [SEVERAL],
  );
  const load = (times: Readonly<Record<string, number[]>>) =>
    loadPanel(
      panel,
      { at: AT, spanMs: AT, choices, scrapeMs: {} },
      {
        ...source,
        query: async ({ expr, language, from, to, limit }) => {
          assert.deepEqual([language, from, to], ['logql', 0, AT]);
          const lines = (times[expr] ?? [])
            .slice(0, limit)
            .map((at) => ({ at, labels: {}, line: `at ${at}` }));
          return { warnings: [], series: [], lines };
        },
      },
    );
  const few = await load({ '{app=~"(a|b)"}': [3, 1, 1], '{app="c"}': [2] });
  assert.deepEqual([few.frames[0]?.[1]?.values, few.cutAt], [['at 3', 'at 2', 'at 1', 'at 1'], null]);
  const many = await load({ '{app="c"}': Array.from({ length: 600 }, (_, i) => AT - i) });
  assert.deepEqual([many.frames[0]?.[1]?.values.length, many.cutAt], [500, 500]);
});

test('numbers that could be wrong are withheld, and a long text is only cut', async () => {
  for (const json of [
    { transformations: [{ id: 'merge', options: { novel: 1 } }] },
    { options: { reduceOptions: { calcs: ['p95'] } } },
  ])
    assert.equal((await open({ targets: [{ expr: '1' }], ...json })).panel.gaps?.[0]?.hidesData, true);
  await assert.rejects(open({ type: 'piechart', targets: [{ expr: '1 '.repeat(5001) }] }), {
    reason: 'truncated',
  });
  assert.equal((await open({ type: 'text', content: 'x'.repeat(30_000) })).panel.gaps?.[0]?.what, 'limit');
});
