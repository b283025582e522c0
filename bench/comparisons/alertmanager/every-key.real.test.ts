import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import path from 'node:path';
import { test } from 'node:test';

import { parse } from 'yaml';

import { hasAlertmanager, startAlertmanager } from '#bench/harness/alertmanager.ts';
import { textsIn } from '#lib/alerting/config/notify-templates.ts';
import { RECEIVER_TYPES } from '#lib/alerting/receivers/registry.ts';
import { startDestinations } from '#lib/alerting/receivers/testdata/destinations.ts';
import { eventually, send, startQuorate } from '#lib/engine/testdata/quorate.ts';
import { loadConfig } from '#lib/settings/load.ts';

type Destinations = Awaited<ReturnType<typeof startDestinations>>;

const FILE = readFileSync(new URL('every-key.yml', import.meta.url), 'utf8');
const ALERTS = [{ labels: { alertname: 'DiskFull', team: 'dba' }, startsAt: '2026-03-01T10:00:00Z' }];
/** Besides one for each entry: a request for a token, and two that update an alert in Opsgenie. */
const FURTHER_REQUESTS = 3;

const read = (text: string): { readonly receivers: readonly Record<string, object[]>[] } =>
  parse(text, { maxAliasCount: -1 });

const isCurrent = (): boolean => {
  const version = execFileSync('sh', ['-c', 'prometheus-alertmanager --version 2>&1'], { encoding: 'utf8' });
  return Number(/version 0\.(\d+)/.exec(version)?.[1] ?? Infinity) >= 35;
};

const configFor = async ({ folder, http, https, proxy, mailServer }: Destinations): Promise<object> => {
  writeFileSync(path.join(folder, 'secret'), 'hush');
  writeFileSync(path.join(folder, 'team.tmpl'), '{{ define "team" }}{{ .CommonLabels.team }}{{ end }}');
  const values: Readonly<Record<string, string>> = {
    $FOLDER: folder,
    $HTTP: http,
    $HTTPS: https,
    $PROXY: proxy,
    $SMTP: await mailServer({ authMethods: ['PLAIN'] }),
    $PLAIN_SMTP: await mailServer({ authMethods: ['PLAIN'], disabledCommands: ['STARTTLS'] }),
    $CRAM_SMTP: await mailServer({ authMethods: ['CRAM-MD5'] }),
    $TLS_SMTP: await mailServer({ authMethods: ['LOGIN'], secure: true }),
  };
  const text = isCurrent() ? FILE : FILE.replace(/^.*# new\n/gm, '');
  return read(text.replace(/\$[A-Z_]+/g, (name) => values[name] ?? name));
};

/** What the file's templates wrote, and where in a body. Default texts differ between the programs. */
const writtenIn = (body: string): string[] =>
  textsIn(body.startsWith('{') ? JSON.parse(body) : Object.fromEntries(new URLSearchParams(body)), [])
    .filter(([, text]) => text.startsWith('for-dba'))
    .map(([at, text]) => `${at.join('.')}: ${text}`)
    .sort();

/** Waits for a number of messages, and takes who got what, by which way and with which credentials. */
const take = async ({ requests, mails }: Destinations, count: number): Promise<object[]> => {
  await eventually(`${count} messages`, async () => {
    const arrived = [...requests.map(({ line }) => line), ...mails.map(({ to }) => to)];
    assert.ok(arrived.length >= count, arrived.join('\n'));
    return true;
  });
  return [
    ...requests.splice(0).map(({ line, headers, body, ...way }) => ({
      line: line.replace(/alerts\/[^/]+\//, 'alerts/ALIAS/'),
      ...way,
      headers: [headers.authorization, headers['x-team'], headers['x-user-id'], headers['x-auth-token']],
      chat: /"chat_id":"?(\d+)/.exec(body)?.[1],
      written: writtenIn(body),
    })),
    ...mails.splice(0).map(({ data, ...envelope }) => ({
      ...envelope,
      written: data.match(/^(?:(?:Subject: )?for-dba.*|To: shown.*|In-Reply-To)/gm)?.sort(),
    })),
  ].sort((a, b) => JSON.stringify(a).localeCompare(JSON.stringify(b)));
};

test('the file has every setting of its types whose destination can be a local server', () => {
  const [, receiver = {}] = read(FILE).receivers;
  const missing = RECEIVER_TYPES.flatMap(({ config, settings }) =>
    Object.keys(settings.shape).filter((name) => receiver[config.key]?.every((entry) => !(name in entry))),
  );
  // Alertmanager has a fixed address for the first, as for Pushover, and lacks the second for Webex.
  assert.deepEqual(missing, ['service_key', 'bot_token']);
});

test(
  'with the same file, Alertmanager and Quorate notify the same destinations',
  { skip: !hasAlertmanager() && 'needs prometheus-alertmanager' },
  async (t) => {
    const destinations = await startDestinations();
    t.after(destinations.stop);
    const notify = await configFor(destinations);
    const config = JSON.stringify({ self: { canary: [] }, notify });
    const loaded = loadConfig(config, null);
    assert.ok(loaded.ok, JSON.stringify(loaded));
    assert.deepEqual(loaded.warnings, []);
    const count = (loaded.config.notify?.receivers[1]?.integrations.length ?? 0) + FURTHER_REQUESTS;

    const alertmanager = await startAlertmanager(notify);
    t.after(() => alertmanager.stop());
    const headers = { 'content-type': 'application/json' };
    await fetch(`${alertmanager.url}/api/v2/alerts`, {
      method: 'POST',
      headers,
      body: JSON.stringify(ALERTS),
    });
    const expected = await take(destinations, count);

    const quorate = await startQuorate({ config });
    t.after(() => quorate.stop());
    await send('POST /api/v2/alerts', { body: ALERTS });
    assert.deepEqual(await take(destinations, count), expected);
    t.diagnostic(`${count} requests and mails`);
  },
);
