import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after, before, describe, test } from 'node:test';

import { hasPeer, startPeer } from '#bench/comparisons/promql/peer.ts';
import type { Peer } from '#bench/comparisons/promql/peer.ts';
import { answer, eventually, startQuorate } from '#lib/engine/testdata/quorate.ts';
import type { Quorate } from '#lib/engine/testdata/quorate.ts';
import { serveMetrics } from '#lib/engine/testdata/servers.ts';
import type { Served } from '#lib/engine/testdata/servers.ts';

/**
 * Quorate and an installed Prometheus monitor the same target with the same rules, and get the same requests. Clients
 * such as Grafana must find everything in our responses that they find in Prometheus's.
 */

const METRICS = `# HELP temperature How warm it is.
# TYPE temperature gauge
temperature{room="attic"} 31.5
temperature{room="hall"} 20
# HELP opened_total How often a door was opened.
# TYPE opened_total counter
opened_total 7
`;
const RULES = `groups:
  - name: house
    interval: 1s
    rules:
      - { record: "room:temperature:max", expr: max by (room) (temperature) }
      - { alert: Warm, expr: temperature > 30, labels: { severity: page }, annotations: { summary: "{{ $labels.room }}" } }
      - { alert: Hot, expr: temperature > 30, for: 1h }
      - { alert: Cold, expr: temperature < 0 }
`;

/** An hour ago. */
const SECONDS = Math.floor(Date.now() / 60_000) * 60 - 3600;
const STORED = `# TYPE old gauge\nold{who="ann"} 1 ${SECONDS}\nold{who="ann"} 2.5 ${SECONDS + 60}\n# EOF\n`;

/** The type of a value: an object with the types of its keys, a list with that of its first item. */
const shapeOf = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (typeof value !== 'object' || value === null) return typeof value;
  return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, shapeOf(each)]));
};

describe('responses are like those of an installed Prometheus', { skip: !hasPeer() }, () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-peer-'));
  let target: Served;
  let quorate: Quorate;
  let peer: Peer;
  const both = async (line: string): Promise<{ ours: unknown; theirs: unknown }> => {
    const address = `/api/v1/${line}`;
    return { ours: await answer(`GET ${address}`), theirs: await peer.get(address) };
  };

  before(async () => {
    target = await serveMetrics(() => METRICS);
    writeFileSync(path.join(folder, 'rules.yml'), RULES);
    const config = `global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
rule_files: [${folder}/rules.yml]
scrape_configs: [{ job_name: house, static_configs: [{ targets: ["${target.address}"] }] }]
`;
    peer = await startPeer(STORED, config);
    quorate = await startQuorate({
      config,
      history: {
        events: [],
        samples: [1, 2.5].map((value, i) => ({
          at: (SECONDS + i * 60) * 1000,
          values: [{ labels: { __name__: 'old', who: 'ann' }, value }],
          stale: [],
        })),
      },
    });
    await eventually('both have evaluated the rules', async () => {
      const { ours, theirs } = await both('query?query=ALERTS');
      return [ours, theirs].every((each) => JSON.stringify(each).includes('"alertstate":"pending"'));
    });
  });
  after(async () => {
    await quorate.stop();
    await peer.stop();
    await target.stop();
    rmSync(folder, { recursive: true, force: true });
  });

  test('what depends on no clock is equal', async () => {
    const at = SECONDS + 60;
    for (const line of [
      `query?query=old&time=${at}`,
      `query?query=old&time=${new Date(at * 1000).toISOString()}`,
      `query?query=old[2m]&time=${at}.5`,
      `query?query=old+1&time=${at}.25`,
      `query?query=scalar(old)&time=${at}`,
      `query?query="text"&time=${at}`,
      `query?query=nothing&time=${at}`,
      `query_range?query=old&start=${SECONDS}&end=${at}&step=15`,
      `query_range?query=old*2&start=${SECONDS}.5&end=${at}&step=20s`,
      `query_range?query=nothing&start=${SECONDS}&end=${at}&step=15`,
      `series?match[]=old&start=${SECONDS}&end=${at}`,
      `labels?start=${SECONDS}&end=${at}`,
      `label/who/values?start=${SECONDS}&end=${at}`,
      'label/room/values',
      'label/nobody/values',
      'labels?match[]=temperature',
      'series?match[]=temperature',
      'metadata?metric=temperature',
      'metadata?metric=opened_total&limit=1',
      'metadata?metric=nothing',
      'alertmanagers',
      'targets/metadata?metric=temperature',
      'format_query?query=sum(up)by(job)',
    ]) {
      const { ours, theirs } = await both(line);
      assert.deepEqual(ours, theirs, line);
    }
  });

  test('rules, alerts and targets have every field, with the same types', async () => {
    for (const line of [
      'rules',
      'rules?type=alert',
      'rules?type=record',
      'alerts',
      'targets',
      'targets?state=active',
      'metadata',
      'status/buildinfo',
      'status/config',
      'status/runtimeinfo',
      'status/tsdb',
      'status/walreplay',
      'targets/metadata',
      'query?query=ALERTS',
      'query?query=up',
    ]) {
      const { ours, theirs } = await both(line);
      assert.partialDeepStrictEqual(shapeOf(ours), shapeOf(theirs) as object, line);
    }
  });

  interface Rule {
    readonly name: string;
    readonly type: string;
    readonly state?: string;
    readonly duration?: number;
    readonly alerts?: readonly { readonly state: string; readonly value: string; readonly labels: object }[];
  }
  const rulesIn = (response: unknown): object[] => {
    const { body } = response as { body: { data: { groups: { name: string; rules: Rule[] }[] } } }; // the documented shape
    return body.data.groups
      .filter(({ name }) => name === 'house')
      .flatMap(({ rules }) =>
        rules.map(({ name, type, state, duration, alerts }) => ({
          ...{ name, type, state, duration },
          alerts: alerts?.map((alert) => ({ state: alert.state, value: alert.value, labels: alert.labels })),
        })),
      );
  };

  test('every rule has the same state and the same alerts', async () => {
    const { ours, theirs } = await both('rules');
    assert.deepEqual(rulesIn(ours), rulesIn(theirs));
  });

  test('a wrong request gets the same status and type of error', async () => {
    const kindOf = (response: unknown): unknown => {
      const { status, body } = response as { status: number; body: { status: string; errorType?: string } };
      return [status, body.status, body.errorType];
    };
    for (const line of [
      'query',
      'query?query=',
      'query?query=sum(',
      'query?query=up&time=soon',
      'query?query=up&timeout=soon',
      'query?query=temperature*on(job)temperature',
      'query_range?query=up',
      'query_range?query=up&start=2&end=1&step=1',
      'query_range?query=up&start=1&end=2&step=0',
      'query_range?query=up&start=1&end=2&step=-1s',
      'query_range?query=up&start=0&end=99999&step=1',
      'query_range?query=up[1m]&start=1&end=2&step=1',
      'series',
      'series?match[]=',
      'series?match[]={}',
      'series?match[]=up&start=soon',
      'series?match[]=sum(up)',
      'labels?match[]={}',
      'labels?end=soon',
      'metadata?limit=many',
      'rules?type=all',
      'targets?state=nonsense',
      'targets/metadata?limit=many',
      'targets/metadata?match_target={',
    ]) {
      const { ours, theirs } = await both(line);
      assert.deepEqual(kindOf(ours), kindOf(theirs), `${line}: ${JSON.stringify([ours, theirs])}`);
    }
  });
});
