import assert from 'node:assert/strict';
import { execSync, spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { Agent, fetch } from 'undici';

import { eventually } from '#bench/harness/wait.ts';
import { NewReporterSchema } from '#lib/accounts/api/schema.ts';
import { AlertsSchema } from '#lib/alerting/api/schema.ts';
import { ROOT } from '#lib/runtime/installation.ts';
import { SitesSchema } from '#lib/sites/api/schema.ts';

import { HUB_ADDRESSES } from './link.ts';
import type { Link } from './link.ts';

/** Starts the built product without targets, with TLS and accounts, at the far end of a link. */
export const startHub = async ({ namespace }: Link) => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-hub-'));
  const file = (name: string): string => path.join(folder, name);
  const { wan, admin } = HUB_ADDRESSES;
  execSync(
    `openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout hub.key -out hub.pem -subj /CN=hub -addext subjectAltName=IP:${wan},IP:${admin}`,
    { cwd: folder, stdio: 'pipe' },
  );
  const token = randomUUID();
  writeFileSync(file('token'), token);
  writeFileSync(file('web.yml'), 'tls_server_config: { cert_file: hub.pem, key_file: hub.key }');
  writeFileSync(file('hub.yml'), 'auth: { tokens: [{ name: bench, token_file: token, scope: administer }] }');
  const dispatcher = new Agent({ connect: { ca: readFileSync(file('hub.pem')) } });
  const ask = async (address: string, body?: object) => {
    const response = await fetch(`https://${admin}:9320${address}`, {
      dispatcher,
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/json' },
      ...(body === undefined ? {} : { method: 'POST', body: JSON.stringify(body) }),
    });
    const text = await response.text();
    assert.ok(response.ok, text);
    return text;
  };
  const start = async (): Promise<ChildProcess> => {
    const command = [process.execPath, path.join(ROOT, 'bin/quorate.ts'), 'serve'];
    const options = [
      '--listen',
      '0.0.0.0:9320',
      '--data',
      file('data'),
      '--config',
      file('hub.yml'),
      '--web.config.file',
      file('web.yml'),
    ];
    const started = spawn('nsenter', [`--net=${namespace}`, ...command, ...options], {
      stdio: 'ignore',
      env: { ...process.env, QUORATE_DEFAULT_CANARIES: 'off' },
    });
    await eventually('the hub is ready', () => ask('/-/ready'));
    return started;
  };
  let child = await start();
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL');
    await once(child, 'exit');
  };
  return {
    pid: (): number => child.pid ?? 0,
    /** @returns the block for the site's configuration */
    addSite: async (name: string): Promise<string> => {
      const added = NewReporterSchema.parse(JSON.parse(await ask('/api/sites', { name })));
      return `hub: { url: "https://${wan}:9320", authorization: { credentials: ${added.token} }, tls_config: { ca_file: ${file('hub.pem')} } }\n`;
    },
    sites: async () => SitesSchema.parse(JSON.parse(await ask('/api/sites?limit=20'))),
    /** The states of all alerts about sites that have fired. */
    alerts: async (): Promise<string[]> =>
      AlertsSchema.parse(JSON.parse(await ask('/api/alerts?state=firing,resolved')))
        .alerts.filter(({ rule }) => rule.startsWith('Site'))
        .map(({ rule, state }) => `${rule} ${state}`),
    restart: async (): Promise<void> => {
      await kill();
      child = await start();
    },
    stop: async (): Promise<void> => {
      await kill();
      rmSync(folder, { recursive: true });
    },
  };
};

/** Prints how long it takes until something is true. @returns seconds */
export const timeUntil = async (what: string, check: () => Promise<boolean> | boolean): Promise<number> => {
  const began = performance.now();
  await eventually(what, check);
  const seconds = (performance.now() - began) / 1000;
  console.log(`${what}: after ${seconds.toFixed(1)} s`);
  return seconds;
};
