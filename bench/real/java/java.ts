import { spawn } from 'node:child_process';
import { EventEmitter, once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import type { Socket } from 'node:net';
import path from 'node:path';
import { createInterface } from 'node:readline';

import type { Secrets } from '#bench/harness/cluster/secrets.ts';
import { run } from '#bench/harness/cluster/secured-system.ts';
import { JAVA, SMALL_JVM } from '#bench/harness/java.ts';

const JAVAC = '/usr/bin/javac';
export const NEEDS_JAVA = { [JAVA]: 'default-jdk-headless', [JAVAC]: 'default-jdk-headless' };
/** The jars from Maven have no settings for logging. This folder has those of the distributions. */
export const LOGGING = path.join(import.meta.dirname, 'logging');
const SLOWEST_MS = 90_000;

/** Writes the members' key and certificate to one file in a folder, as Java wants them. @returns its path */
export const writeKeyStore = async ({ key, cert }: Secrets, folder: string): Promise<string> => {
  const file = path.join(folder, 'keystore.pem');
  await writeFile(file, [await readFile(key), await readFile(cert)]);
  return file;
};

/**
 * Sends requests to a class in this folder, because a JVM for each would take seconds. It starts with the first request,
 * and ends with this process. A request rejects with the client's exception.
 */
export const createJavaClient = (
  name: string,
  classPath: string,
  { folder, ca }: Pick<Secrets, 'folder' | 'ca'>,
): ((...words: string[]) => Promise<void>) => {
  const replies = new EventEmitter();
  const start = async () => {
    const sources = [name, 'Requests'].map((each) => path.join(import.meta.dirname, `${each}.java`));
    const options = [
      ...SMALL_JVM.map((option) => `-J${option}`),
      '-proc:none',
      '-cp',
      classPath,
      '-d',
      folder,
    ];
    await run([JAVAC, ...options, ...sources], SLOWEST_MS);
    const child = spawn(JAVA, [...SMALL_JVM, '-cp', `${folder}:${classPath}`, name, ca], {
      stdio: ['pipe', 'pipe', 'ignore'],
    });
    createInterface(child.stdout).on('line', (line) => {
      const [id = '', error] = line.split('\t');
      replies.emit(id, error);
    });
    child.unref();
    (child.stdout as Socket).unref(); // pipes are sockets
    return child.stdin;
  };
  let input: ReturnType<typeof start> | null = null;
  let requests = 0;
  return async (...words) => {
    const id = String((requests += 1));
    (await (input ??= start())).write(`${[id, ...words].join('\t')}\n`);
    const [error] = await once(replies, id, { signal: AbortSignal.timeout(SLOWEST_MS) });
    if (error !== undefined) throw new Error(`${words[0]}: ${error}`);
  };
};
