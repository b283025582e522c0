import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { generateKeyPairSync } from 'node:crypto';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:net';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after } from 'node:test';
import { setTimeout as pause } from 'node:timers/promises';

const isInstalled = (program: string): boolean => spawnSync('which', [program]).status === 0;

/** Why a test that needs these programs is skipped; false: it isn't. */
export const skipWithout = (...programs: string[]): string | false => {
  const missing = programs.filter((program) => !isInstalled(program));
  return missing.length > 0 && `not installed: ${missing.join(', ')}`;
};

const freePort = async (): Promise<number> => {
  const server = createServer().listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  server.close();
  return port;
};

export const eventually = async <T>(what: string, check: () => Promise<T | null> | T | null): Promise<T> => {
  const end = performance.now() + 90_000;
  for (;;) {
    const found = await check();
    if (found !== null) return found;
    if (performance.now() > end) assert.fail(`not seen: ${what}`);
    await pause(50);
  }
};

export const TOKEN = 'a-token';

/** A real API server with its own etcd, but no nodes: the tests create the objects that kubelets would. */
export const startApi = async () => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-kubernetes-'));
  const [client, peer, secure] = [await freePort(), await freePort(), await freePort()];
  const { privateKey } = generateKeyPairSync('rsa', {
    modulusLength: 2048,
    privateKeyEncoding: { type: 'pkcs1', format: 'pem' },
    publicKeyEncoding: { type: 'spki', format: 'pem' },
  });
  const at = (name: string): string => path.join(folder, name);
  writeFileSync(at('key'), privateKey);
  writeFileSync(at('tokens'), `${TOKEN},admin,admin,system:masters\n`);
  const started = [
    spawn('etcd', [
      ...['--data-dir', at('etcd'), '--listen-client-urls', `http://127.0.0.1:${client}`],
      ...['--advertise-client-urls', `http://127.0.0.1:${client}`],
      ...['--listen-peer-urls', `http://127.0.0.1:${peer}`],
      ...['--initial-advertise-peer-urls', `http://127.0.0.1:${peer}`],
      ...['--initial-cluster', `default=http://127.0.0.1:${peer}`],
    ], { stdio: 'ignore' }),
    spawn('kube-apiserver', [
      ...['--etcd-servers', `http://127.0.0.1:${client}`, '--cert-dir', at('certificates')],
      ...['--secure-port', String(secure), '--bind-address', '127.0.0.1', '--token-auth-file', at('tokens')],
      ...[
        '--service-account-issuer',
        'https://kubernetes.default.svc',
        '--service-account-key-file',
        at('key'),
      ],
      ...['--service-account-signing-key-file', at('key'), '--authorization-mode', 'RBAC'],
      // Otherwise it needs a default route, and publishes this machine's address.
      ...['--advertise-address', '192.0.2.1'],
      ...['--service-cluster-ip-range', '10.0.0.0/24', '--disable-admission-plugins', 'ServiceAccount'],
    ], { stdio: 'ignore' }),
  ];
  after(async () => {
    for (const child of started) child.kill('SIGKILL');
    await Promise.all(started.map((child) => child.exitCode ?? child.signalCode ?? once(child, 'exit')));
    rmSync(folder, { recursive: true, force: true });
  });
  return `https://127.0.0.1:${secure}`;
};
