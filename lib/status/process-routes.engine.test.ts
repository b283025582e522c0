import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';
import { after, test } from 'node:test';

import { answer, eventually, read, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { EventsSchema } from '#lib/events/api/schema.ts';
import type { EventDto } from '#lib/events/api/schema.ts';

import { ClustersSchema, StatusSchema } from './schema.ts';
import type { StatusDto } from './schema.ts';

const configOf = (...clusters: readonly string[]): string =>
  `clusters: [${clusters.map((name) => `{ name: ${name}, system: raft, members: [{ address: "127.0.0.1:1" }] }`).join(', ')}]\n`;
const quorate = await startQuorate({ config: configOf('first') });
after(quorate.stop);

const readStatus = (lang = 'en'): Promise<StatusDto> => read(StatusSchema, `GET /api/status?lang=${lang}`);
const namesOf = async (): Promise<string> =>
  (await read(ClustersSchema, 'GET /api/clusters')).clusters.map(({ name }) => name).join(' ');
const reload = async (text: string): Promise<{ status: number; body: unknown }> => {
  await writeFile(path.join(quorate.folder, 'quorate.yml'), text);
  return answer('POST /-/reload');
};
const eventOf = (kind: string): Promise<EventDto> =>
  eventually(kind, async () => (await read(EventsSchema, `GET /api/events?kind=${kind}&limit=1`)).events[0]);

test('a configuration with a mistake is refused with its line, and everything goes on as before', async () => {
  await eventually('the cluster is there', async () => (await namesOf()) === 'first');
  const { status, body } = await reload(`${configOf('first', 'second')}scrape_config: []\n`);
  assert.equal(status, 500, 'as in Prometheus');
  assert.match(
    String((body as { message: string }).message),
    /quorate\.yml:2:1: unknown key scrape_config; remove it/,
  );
  const shown = await eventually('the status says so', async () => {
    const now = await readStatus();
    return now.config.error !== null && now;
  });
  assert.match(shown.config.error?.text ?? '', /quorate\.yml:2:1: unknown key scrape_config/);
  assert.match((await readStatus('zh')).config.error?.text ?? '', /\p{Script=Han}.*quorate\.yml:2:1/su);
  assert.equal((await eventOf('config.rejected')).severity, 'warning');
  assert.equal(await namesOf(), 'first');
});

test('the corrected configuration takes effect, and the mistake is forgotten', async () => {
  assert.equal((await reload(configOf('first', 'second'))).status, 204);
  await eventually('both clusters are there', async () => (await namesOf()) === 'first second');
  await eventOf('config.loaded');
  await eventually('no error is left', async () => (await readStatus()).config.error === null);
  assert.equal((await reload(configOf('second'))).status, 204);
  await eventually('the first cluster is gone', async () => (await namesOf()) === 'second');
});

test('the configuration is not reloaded if the command line disables it', async (t) => {
  process.env.QUORATE_LIFECYCLE = '0';
  t.after(() => delete process.env.QUORATE_LIFECYCLE);
  assert.deepEqual(await reload(configOf('first')), {
    status: 403,
    body: { code: 'not-enabled', message: 'Lifecycle API is not enabled.' },
  });
  assert.equal(await namesOf(), 'second');
});

test('probes of an orchestrator get a plain answer, and Prometheus gets our own metrics', async () => {
  for (const [line, text] of [
    ['GET /-/healthy', 'Quorate is healthy.\n'],
    ['GET /-/ready', 'Quorate is ready.\n'],
  ] as const) {
    const response = await send(line);
    assert.deepEqual([response.status, await response.text()], [200, text]);
  }
  const metrics = await (await send('GET /metrics')).text();
  for (const line of metrics.split('\n').filter(Boolean))
    assert.match(line, /^# (?:HELP|TYPE) \w+ |^[a-zA-Z_:][\w:]*(?:\{.*\})? (?:[-+.\de]+|NaN|\+Inf|Nan)$/);
  const names = [...metrics.matchAll(/^# TYPE (\S+)/gm)].map(([, name]) => name);
  assert.equal(new Set(names).size, names.length, 'Prometheus refuses a metric that is described twice');
});

test('a way to block a thread exists only in tests', async () => {
  assert.deepEqual((await answer('POST /-/stall?ms=1')).status, 404);
});
