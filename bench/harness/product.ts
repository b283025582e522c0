import { spawn } from 'node:child_process';
import type { ChildProcess, SpawnOptions } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { writeHistory } from '#lib/engine/testdata/history.ts';
import type { History } from '#lib/engine/testdata/history.ts';

import { freePort } from './ports.ts';
import { eventually } from './wait.ts';

const root = path.join(import.meta.dirname, '../..');
/** The command of an installed package can stand in for the checkout's build. */
const BUILT = process.env['QUORATE'] ?? 'bin/quorate.ts';

export interface Product {
  readonly url: string;
  readonly dataDir: string;
  readonly process: ChildProcess;
  readonly output: () => string;
  get<T>(path: string): Promise<T>;
  /**
   * Sends a change that must be accepted.
   * @param line method and path, as in `POST /api/rules`
   * @param version the version that it changes; by default any
   */
  change<T>(line: string, body?: object, version?: number): Promise<T>;
  /** Stops the process as a user would, and waits until it has exited. */
  stop(signal?: NodeJS.Signals): Promise<number | null>;
}

export interface ProductOptions {
  readonly demo?: boolean;
  /** Text of a `quorate.yml`. */
  readonly config?: string;
  /** Puts that file beside the data folder instead of into it. */
  readonly isConfigApart?: boolean;
  /** Text of an `alertmanager.yml`. */
  readonly alertmanagerConfig?: string;
  /** An existing data folder. By default, a new one is created and removed at the end. */
  readonly dataDir?: string;
  /** What an earlier run has stored in the data folder. */
  readonly history?: History;
  readonly env?: Readonly<Record<string, string>>;
  readonly port?: number;
  /** Node's arguments before the options; absent: the production build. */
  readonly command?: readonly string[];
  /** Runs an installed package, which must find `dataDir` by itself. */
  readonly installed?: {
    readonly node: string;
    readonly spawn: Pick<SpawnOptions, 'cwd' | 'uid' | 'gid' | 'env'>;
  };
}

/** Starts the product as a user would, on a free loopback port, and waits until it is ready. */
export const startProduct = async (options: ProductOptions = {}): Promise<Product> => {
  const dataDir = options.dataDir ?? (await mkdtemp(path.join(tmpdir(), 'quorate-')));
  const port = options.port ?? (await freePort());
  const { command = [BUILT, 'serve'] } = options;
  const args = [...command, '--listen', `127.0.0.1:${port}`];
  if (options.installed === undefined) args.push('--data', dataDir);
  if (options.demo === true) args.push('--demo');
  const file = options.isConfigApart === true ? `${dataDir}.yml` : path.join(dataDir, 'quorate.yml');
  if (options.config !== undefined) {
    await writeFile(file, options.config);
    args.push('--config', file);
  }
  if (options.alertmanagerConfig !== undefined) {
    const imported = path.join(dataDir, 'alertmanager.yml');
    await writeFile(imported, options.alertmanagerConfig);
    args.push('--alertmanager.config.file', imported);
  }
  if (options.history !== undefined) await writeHistory(dataDir, options.history);
  const child = spawn(options.installed?.node ?? process.execPath, args, {
    cwd: root,
    ...options.installed?.spawn,
    stdio: ['ignore', 'pipe', 'pipe'],
    env: {
      ...(options.installed?.spawn.env ?? process.env),
      QUORATE_DEFAULT_CANARIES: 'off',
      ...options.env,
    },
  });
  let output = '';
  child.stdout.on('data', (chunk: Buffer) => (output += chunk.toString()));
  child.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
  const url = `http://127.0.0.1:${port}`;
  const exited = new Promise<number | null>((resolve) => child.once('exit', (code) => resolve(code)));
  const stop = async (signal: NodeJS.Signals = 'SIGTERM'): Promise<number | null> => {
    if (child.exitCode === null && child.signalCode === null) child.kill(signal);
    const code = await exited;
    if (options.dataDir === undefined) await rm(dataDir, { recursive: true, force: true, maxRetries: 5 });
    if (options.isConfigApart === true) await rm(file, { force: true });
    return code;
  };
  try {
    await eventually(`ready at ${url}`, async () => {
      if (child.exitCode !== null) throw new Error(`it exited with ${child.exitCode}`);
      return (await fetch(`${url}/-/ready`)).ok;
    });
  } catch (cause) {
    await stop('SIGKILL');
    throw new Error(`the product did not become ready:\n${output}`, { cause });
  }
  const send = async <T>(line: string, options: RequestInit): Promise<T> => {
    const [method = '', address = ''] = line.split(' ', 2);
    const response = await fetch(`${url}${address}`, { method, ...options });
    const text = await response.text();
    if (!response.ok) throw new Error(`${line}: ${response.status} ${text}`);
    return (text === '' ? null : JSON.parse(text)) as T; // the caller provides the response type
  };
  return {
    url,
    dataDir,
    process: child,
    output: () => output,
    // On a kept-alive connection, the request could race with the server closing it.
    get: (address) => send(`GET ${address}`, { headers: { connection: 'close' } }),
    change: (line, body = {}, version) =>
      send(line, {
        headers: {
          'content-type': 'application/json',
          'if-match': version === undefined ? '*' : `"${version}"`,
        },
        body: JSON.stringify(body),
      }),
    stop,
  };
};
