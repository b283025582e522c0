import assert from 'node:assert/strict';
import { after, test } from 'node:test';

import { engine as idle } from '#lib/engine/testdata/engine.ts';
import type { LiveNode } from '#lib/detection/live.ts';
import { setEngine } from '#lib/engine/handle.ts';
import type { Engine } from '#lib/engine/handle.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Ms } from '#lib/model/time.ts';

import { readEmbed } from './embed.ts';
import type { EmbedDto, EmbedOf, EmbedPanelName } from './schema.ts';

after(() => setEngine(idle));

const live = await idle.detection.changesSince(0);
const [node, cluster] = [live.nodes[0], live.clusters[0]];
assert.ok(node !== undefined && cluster !== undefined);
const AT = live.at;
const MINUTE = 60_000;

let boots = 0;
/** Runs a monitor with these nodes and clusters. */
const serve = (
  { nodes = [node], clusters = [cluster] }: Partial<typeof live> = {},
  parts: Partial<Engine> = {},
): void => {
  boots += 1;
  const changes = { ...live, boot: `embed-${boots}`, nodes, clusters };
  setEngine({ ...idle, detection: { ...idle.detection, changesSince: async () => changes }, ...parts });
};
const isOf = <Name extends EmbedPanelName>(shown: EmbedDto, panel: Name): shown is EmbedOf<Name> =>
  shown.panel === panel;
const show = async <Name extends EmbedPanelName>(panel: Name, query = ''): Promise<EmbedOf<Name>> => {
  const shown = await readEmbed(panel, new URLSearchParams(query), 'en');
  return isOf(shown, panel) ? shown : assert.fail(shown.panel);
};
const named = (id: string, phi: number | null = 0): LiveNode => ({
  ...node,
  status: { ...node.status, id, name: id },
  phi,
});

test('the cluster may be left out of the URL while there is only one', async () => {
  serve();
  assert.equal((await show('cluster')).cluster.id, 'x');
  serve({ clusters: [cluster, { ...cluster, status: { ...cluster.status, id: 'y', name: 'y' } }] });
  await assert.rejects(show('cluster'), {
    code: 'bad-request',
    field: 'cluster',
    message: /^Choose a cluster/,
  });
  assert.equal((await show('cluster', 'cluster=y')).cluster.id, 'y');
  serve({ clusters: [] });
  await assert.rejects(show('leader'), { code: 'bad-request' });
});

test('strips cover the range of the panel, without what is no level', async () => {
  serve(
    {},
    {
      history: {
        ...idle.history,
        timeline: async ({ from, to }) => ({
          truncated: false,
          lanes: [
            {
              kind: 'level',
              subject: 'x',
              segments: [
                { from, to: from + 1000, value: 'haunted', detail: {} },
                { from: from + 1000, to, value: 'lost', detail: {} },
              ],
            },
            { kind: 'level', subject: 'gone', segments: [{ from, to, value: 'healthy', detail: {} }] },
          ],
        }),
      },
    },
  );
  const { rangeMs, clusters } = await show('overview', 'range=1h');
  const iso = (at: Ms): string => new Date(at).toISOString();
  assert.deepEqual(
    [rangeMs, clusters.map(({ summary }) => summary.strip)],
    [60 * MINUTE, [[{ from: iso(AT - 60 * MINUTE + 1000), to: iso(AT), level: 'lost' }]]],
  );
});

test('a cluster counts as available only while the monitor observes it', async () => {
  const levelWhen = async (observedUntil: Ms): Promise<unknown> => {
    const lane = { kind: 'level', subject: 'x' } as const;
    const timeline: Engine['history']['timeline'] = async ({ from }) => ({
      truncated: false,
      lanes: [{ ...lane, segments: [{ from, to: observedUntil, value: 'healthy', detail: {} }] }],
    });
    serve({}, { history: { ...idle.history, timeline } });
    return (await show('uptime')).clusters.map(({ level, uptime }) => [level, uptime]);
  };
  assert.deepEqual(await levelWhen(AT), [[cluster.status.level, 1]]);
  assert.deepEqual(await levelWhen(AT - MINUTE), [['unknown', 1]], 'the monitor is offline');
});

test('every panel says that the monitor has no network', async () => {
  serve();
  assert.equal((await show('overview')).isolated, null);
  const monitor = { ...live.monitor, isolatedSince: AT - MINUTE };
  const changes = { ...live, boot: 'isolated', monitor };
  setEngine({ ...idle, detection: { ...idle.detection, changesSince: async () => changes } });
  assert.equal((await show('overview')).isolated?.code, 'monitor.isolated');
});

test('the most suspect nodes come first, twelve at most, and unknown ones last', async () => {
  const phis = [null, ...Array.from({ length: 13 }, (_, i) => i / 2)];
  serve({ nodes: phis.map((phi, i) => named(`n-${i}`, phi)) });
  const { nodes, counts } = await show('suspicion');
  assert.deepEqual(
    nodes.map(({ phi }) => phi),
    phis.slice(2).toReversed(),
  );
  assert.equal(counts.up, 14, 'all nodes are counted');
});

test('a node is found in a fleet of any size', async () => {
  const nodes = Array.from({ length: 10_001 }, (_, i) => named(`n-${i}`, i === 0 ? 0 : 1));
  const changes = { ...live, boot: 'fleet', nodes };
  setEngine({
    ...idle,
    detection: {
      ...idle.detection,
      changesSince: async () => changes,
      node: () => idle.detection.node('x'),
    },
  });
  assert.equal((await show('suspicion', 'node=n-0')).nodes[0]?.id, 'n-0');
  assert.equal((await show('topology', 'cluster=x')).nodes.length, 10_001);
});

/** The history of φ over a range, given what is stored. */
const historyOf = async (
  range: string,
  stored: readonly (readonly [secondsBefore: number, phi: number | null])[],
) => {
  serve(
    {},
    {
      past: {
        ...idle.past,
        phi: async (_node, from, to) =>
          stored
            .map(([before, phi]) => ({ at: AT - before * 1000, phi }))
            .filter(({ at }) => at >= from && at <= to),
      },
    },
  );
  const { node: shown } = await show('suspicion', `node=x&range=${range}`);
  return shown?.history ?? [];
};

test('a long curve of φ has the highest value of each step, the newest included, and gaps', async () => {
  const history = await historyOf('10m', [
    [600, 1],
    [571, 4],
    [569, 2],
    [300, null],
    [45, 3],
    [31, 5],
    [0, 8],
  ]);
  assert.equal(history.length, 20, 'φ is stored every 15 s, so a step of 30 s has at least one value');
  const known = history.flatMap(({ phi }, i) => (phi === null ? [] : [[i, phi]]));
  assert.deepEqual(known, [
    [0, 4],
    [1, 2],
    [18, 5],
    [19, 8],
  ]);
  assert.deepEqual(
    history.slice(0, 2).map(({ at }) => AT - Date.parse(at)),
    [585_000, 555_000],
  );
  assert.equal((await historyOf('31d', [])).length, 300);
});

test('a chart has one value per step of a fixed grid, and a gap for each value that JSON can’t express', async (t) => {
  t.mock.timers.enable({ apis: ['Date'], now: AT + 1234 });
  const asked: unknown[] = [];
  const chart: Engine['queries']['chart'] = async (request, limit) => {
    asked.push(request, limit);
    assert.ok('from' in request);
    const { from, stepMs } = request;
    const points = [1, Number.NaN, Infinity, -0.5].map((value, i) => ({ at: from + i * stepMs, value }));
    return { ok: true, series: [{ labels: { job: 'a' }, points }], total: 40, warnings: ['slow'] };
  };
  serve({}, { queries: { ...idle.queries, chart } });
  const shown = await show('chart', 'query=up&range=30m');
  assert.partialDeepStrictEqual(asked, [
    { text: 'up', from: AT - 30 * MINUTE, to: AT, stepMs: 6000, lookbackMs: null },
    12,
  ]);
  assert.deepEqual(
    [shown.stepMs, shown.instants.length, shown.total, shown.warnings],
    [6000, 301, 40, ['slow']],
  );
  const [series] = shown.series;
  assert.deepEqual([series?.values.length, series?.values.slice(0, 5)], [301, [1, null, null, -0.5, null]]);
  const past = await show('chart', 'query=up&range=1m&at=2026-01-30T00:00:00.700Z');
  assert.deepEqual(
    [past.at, past.past, past.instants[0], past.instants.at(-1)],
    ['2026-01-30T00:00:00.700Z', true, '2026-01-29T23:59:00.000Z', '2026-01-30T00:00:00.000Z'],
  );
});

test('what goes wrong is said in the language of the reader', async () => {
  const failing = (cause: Error): void =>
    serve({}, { queries: { ...idle.queries, chart: () => Promise.reject(cause) } });
  const errorIn = (lang: 'en' | 'zh', panel = 'chart'): Promise<unknown> =>
    readEmbed(panel, new URLSearchParams('query=up'), lang).then(
      () => assert.fail('no error'),
      (cause: unknown) => (cause instanceof Error && 'code' in cause ? [cause.code, cause.message] : cause),
    );
  failing(refusal('thread-dead', 'data ended with 1'));
  assert.deepEqual(await errorIn('en'), ['unavailable', 'Quorate cannot read its data right now.']);
  assert.match(
    String(await errorIn('zh')),
    /^unavailable,\p{Script=Han}|^unavailable,Quorate.*\p{Script=Han}/u,
  );
  failing(new Error('out of memory'));
  assert.deepEqual(await errorIn('en'), ['internal', 'Couldn’t load this panel. out of memory']);
  assert.deepEqual(await errorIn('en', 'weather'), [
    'not-found',
    'Unknown panel “weather”. Available panels: overview, status, uptime, incidents, cluster, topology, suspicion, leader, alerts, chart, timeline, fleet, services, risks, dashboard.',
  ]);
});
