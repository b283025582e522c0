import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';
import { setTimeout } from 'node:timers/promises';

import { z } from 'zod';

import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { ReceiverSchema, ReceiversSchema } from '#lib/alerting/receivers/api/schema.ts';
import { RuleSchema } from '#lib/alerting/rules/api/schema.ts';
import { SilenceSchema } from '#lib/alerting/silences/api/schema.ts';
import { NewSnippetSchema } from '#lib/embeds/api/schema.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';
import { TargetsSchema } from '#lib/metrics/api/schema.ts';
import { PageSchema } from '#lib/status-pages/api/schema.ts';
import { HeartbeatTargetsSchema } from '#lib/status/schema.ts';

import { answer, eventually, read, send, startQuorate } from '../testdata/quorate.ts';
import { serve } from '../testdata/servers.ts';

/** Every secret in this test contains this word, so that partial leaks are found too. */
const MARK = 'hush';
const secret = (name: string): string => `${MARK}-${name}-7Tq9`;
const ENCODED = [
  ['hook', 'file-password'],
  ['ops', 'file-basic'],
  ['reader', 'scrape-basic'],
  ['pager', 'password'],
].map(([user, password = '']) => btoa(`${user}:${secret(password)}`));

/** There is no sample cluster, no message with a link, and nobody needs an account. */
const UNAVAILABLE = /^\/(?:login|api\/(?:demo|responses|sessions|users|tokens|orphaned-grants|passkeys))\b/;

/** The part of a text that contains a secret, or null. */
const leakIn = (text: string): string | null => {
  const found = [MARK, ...ENCODED].map((one) => text.indexOf(one)).find((at) => at >= 0);
  return found === undefined ? null : text.slice(Math.max(0, found - 120), found + 60);
};

/** Everything that this process prints, with its threads. */
let output = '';
for (const stream of [process.stdout, process.stderr]) {
  const write = stream.write.bind(stream);
  stream.write = (chunk: string | Uint8Array, ...rest: unknown[]): boolean => {
    output += Buffer.from(chunk).toString();
    return Reflect.apply(write, stream, [chunk, ...rest]);
  };
}

/** Rejects everything and echoes the request, as many error pages do. */
const echo = await serve((request, response) => {
  request.resume();
  const { method = '', url = '', headers } = request;
  const credentials = headers.authorization?.split(' ')[1] ?? '';
  const text = `cannot ${method} ${url} as ${credentials} (${Buffer.from(credentials, 'base64').toString()})`;
  if (url.startsWith('/moved')) response.writeHead(308, { location: `https://localhost${url}` }).end();
  else if (method === 'GET' && url.startsWith('/metrics'))
    response.writeHead(200, { 'content-type': 'text/plain; version=0.0.4' }).end(`${text}\n`);
  else response.writeHead(503).end(text);
});
const quorate = await startQuorate({
  config: `
global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
scrape_configs:
  - job_name: parameters
    params: { token: ["${secret('scrape-token')}"], module: [http_2xx] }
    authorization: { credentials: "${secret('scrape-credentials')}" }
    static_configs: [{ targets: ["${echo.address}"] }]
  - job_name: path
    metrics_path: /metrics?key=${secret('scrape-key')}
    basic_auth: { username: reader, password: "${secret('scrape-basic')}" }
    static_configs: [{ targets: ["${echo.address}"] }]
heartbeats:
  - name: beats
    pull: { path: "/alive?token=${secret('probe-token')}" }
    static_configs: [{ targets: ["${echo.address}"], labels: { node: beat } }]
hub:
  url: "http://${echo.address}/?key=${secret('hub-query')}"
  authorization: { credentials: "${secret('hub-token')}" }
watchdogs: [{ name: job, period: 1h, token: "${secret('ping-token')}" }]
notify:
  route: { receiver: file, group_wait: 0s, group_interval: 1s }
  receivers:
    - name: file
      webhook_configs:
        - url: "http://hook:${secret('file-password')}@${echo.address}/services/${secret('file-path')}?sig=${secret('file-query')}"
        - url: "http://${echo.address}/moved/${secret('file-moved')}"
          http_config: { authorization: { credentials: "${secret('file-credentials')}" } }
        - url: "http://${echo.address}/hook"
          http_config: { basic_auth: { username: ops, password: "${secret('file-basic')}" } }
`,
});
after(async () => {
  await quorate.stop();
  await echo.stop();
});

/** Reads the response of a route. Of a stream, only the first chunk. */
const textOf = async (response: Response): Promise<string> => {
  if (response.headers.get('content-type')?.startsWith('text/event-stream') !== true) return response.text();
  const reader = response.body?.getReader();
  const first = await reader?.read();
  await reader?.cancel();
  return Buffer.from(first?.value ?? []).toString();
};

const SPAN = { traceId: 'ab'.repeat(16), spanId: 'cd'.repeat(8) };
/** Stores a trace, once the thread that does so has started. */
const pushTrace = async (): Promise<void> => {
  const resource = { attributes: [{ key: 'service.name', value: { stringValue: 'kv' } }] };
  const startTimeUnixNano = `${Date.now()}000000`;
  const spans = [{ ...SPAN, name: 'read', kind: 2, startTimeUnixNano, endTimeUnixNano: startTimeUnixNano }];
  const body = { resourceSpans: [{ resource, scopeSpans: [{ spans }] }] };
  while ((await send('POST /v1/traces', { body })).status === 503) await setTimeout(50);
};

/** Sends every GET request that the OpenAPI document lists. @returns the routes that leaked a secret or failed */
const searchRoutes = async (
  ids: Readonly<Record<'rule' | 'silence', string>>,
  at: string | null,
): Promise<string[]> => {
  const { paths } = await read(
    z.object({ paths: z.record(z.string(), z.record(z.string(), z.unknown())) }),
    'GET /api/openapi.json',
  );
  const { id: page, slug } = await read(PageSchema, 'POST /api/status-pages', {
    body: {
      slug: crypto.randomUUID(),
      title: 'x',
      isPublished: true,
      components: [{ cluster: 'beats', name: 'x' }],
    },
  });
  const inPath: Readonly<Record<string, string>> = {
    page,
    slug,
    ...ids,
    cluster: 'beats',
    node: 'beat',
    group: 'mine',
    namespace: 'ui',
    objective: 'beats',
    name: 'instance',
    panel: 'overview',
    trace: SPAN.traceId,
    span: SPAN.spanId,
    service: 'kv',
    receiver: 'file:file/0',
    token: secret('ping-token'),
    signal: '0',
    source: 'x',
  };
  const query = new URLSearchParams({
    query: '{__name__=~".+"}',
    'match[]': '{__name__=~".+"}',
    ...(at === null ? {} : { at }),
  });
  const found: string[] = [];
  for (const [route, methods] of Object.entries(paths)) {
    if (!('get' in methods) || route === '/api/incidents/{incident}') continue;
    const filled = route.replace(/\{(\w+)\}/g, (_all, name: string) =>
      encodeURIComponent(inPath[name] ?? ''),
    );
    const sent = new URLSearchParams(query);
    if (route === '/api/v1/query_range')
      for (const [name, value] of Object.entries({
        start: Date.now() / 1000 - 60,
        end: Date.now() / 1000,
        step: 15,
      }))
        sent.set(name, String(value));
    if (route === '/api/events') sent.set('limit', '500');
    if (route === '/api/v1/scrape_pools/config') sent.set('scrapePool', 'parameters');
    if (route === '/api/v1/targets/relabel_steps') {
      sent.set('scrapePool', 'parameters');
      sent.set('labels', '{}');
    }
    if (route === '/api/v1/search/label_values') sent.set('label', 'instance');
    if (route === '/api/embeds/preview') sent.set('panel', 'overview');
    if (route.startsWith('/api/v3/')) {
      sent.set('query.startTimeMin', new Date(Date.now() - 60_000).toISOString());
      sent.set('query.startTimeMax', new Date().toISOString());
    }
    const zipkin = {
      spans: 'serviceName',
      remoteServices: 'serviceName',
      traceMany: 'traceIds',
      autocompleteValues: 'key',
    };
    for (const [name, parameter] of Object.entries(zipkin))
      if (route.endsWith(`/api/v2/${name}`)) sent.set(parameter, `${SPAN.traceId},1`);
    let address = `${filled}?${sent}`;
    if (route === '/embed/{panel}/data' || route === '/embed/{panel}/image') {
      const body = { panel: 'overview', ...(at === null ? {} : { at }) };
      address = (await read(NewSnippetSchema, 'POST /api/embeds', { body })).path.replace(
        '?',
        `/${route.split('/').at(-1)}?`,
      );
    }
    if (route === '/api/ok-to-stop') address = `${route}?node=beat`;
    if (route === '/embed/cluster/badge') {
      const body = { panel: 'cluster', cluster: 'beats', ...(at === null ? {} : { at }) };
      address = (await read(NewSnippetSchema, 'POST /api/embeds', { body })).path.replace('?', '/badge?');
    }
    const response = await send(`GET ${address}`);
    const text = await textOf(response);
    const leak = leakIn(text);
    if (leak !== null) found.push(`${filled}: ${leak}`);
    if (response.status >= 400 && !UNAVAILABLE.test(route))
      found.push(`${filled} answered ${response.status}: ${text.slice(0, 200)}`);
  }
  return found;
};

test('no route, event, metric or log line shows a secret, now, at a past time or after a rejected configuration', async () => {
  await pushTrace();
  const draft = { name: 'pager', groupWaitMs: 0, groupIntervalMs: 1000 };
  const url = `http://pager:${secret('password')}@${echo.address}/services/${secret('path')}?sig=${secret('query')}`;
  const receiver = await read(ReceiverSchema, 'POST /api/receivers', { body: { ...draft, url } });
  const body = { group: 'mine', name: 'Always', expr: 'vector(1)', labels: { severity: 'critical' } };
  const rule = await read(RuleSchema, 'POST /api/rules', { body });
  const { id: silence } = await read(SilenceSchema, 'POST /api/silences', {
    body: {
      matchers: ['alertname="Never"'],
      endsAt: new Date(Date.now() + 3_600_000).toISOString(),
      createdBy: 'ann',
      comment: 'painting',
      title: 'Paint',
    },
  });
  const created = await read(z.object({ id: z.string() }), 'POST /api/dashboards', {
    body: { name: 'mine' },
  });
  const objective = { name: 'beats', indicator: { kind: 'nodes', cluster: 'beats' }, targetPercent: 99 };
  await read(z.unknown(), 'POST /api/objectives', { body: objective });
  await read(z.unknown(), 'POST /api/sites', { body: { name: 'instance' } });
  const objects = { rule: rule.id, silence, maintenance: silence, dashboard: created.id };
  const failing = await eventually('every receiver failed, and every target', async () => {
    const { receivers } = await read(ReceiversSchema, 'GET /api/receivers');
    const { data } = await read(TargetsSchema, 'GET /api/v1/targets');
    const { targets } = await read(HeartbeatTargetsSchema, 'GET /api/heartbeat-targets');
    const { events } = await read(EventsSchema, 'GET /api/events?kind=notification.failed,scrape.failed');
    return (
      receivers.length === 4 &&
      receivers.every(({ last }) => last !== null && !last.ok) &&
      data.activeTargets.every(({ health }) => health === 'down') &&
      targets.every(({ lastError }) => lastError !== null) &&
      events.length >= 6 &&
      new Date().toISOString()
    );
  });
  const { alerts } = await read(AlertsSchema, 'GET /api/alerts');
  const ids = { ...objects, alert: alerts[0]?.id ?? assert.fail('no alert fires') };
  assert.deepEqual(await searchRoutes(ids, null), []);

  assert.equal((await answer(`DELETE /api/receivers/${receiver.id}`, { version: 1 })).status, 204);
  assert.deepEqual(await searchRoutes(ids, failing), []);

  // A rejected configuration file is reported in the log, in an event and in the status of the monitor.
  const wrong = `clusters: [{ name: kv, seeds: ["root:${secret('seed-password')}@${echo.address}"] }]`;
  await writeFile(path.join(quorate.folder, 'quorate.yml'), wrong);
  await eventually('the rejection is logged', async () => output.includes('configuration rejected'));
  assert.deepEqual(await searchRoutes(ids, null), []);
  assert.equal(leakIn(output), null);
});
