import { randomUUID } from 'node:crypto';
import { readFileSync } from 'node:fs';

import { isLocal } from '#lib/consensus/readings/addresses.ts';
import { createWatch } from '#lib/engine/watch.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { createClient } from '#lib/observers/service/client.ts';
import { runReporter } from '#lib/observers/service/reporter.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createLoopCounters } from '#lib/runtime/loop-heartbeat.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { loadSettings } from '#lib/settings/load.ts';

import { accessIn } from './import-options.ts';
import type { Options } from './options.ts';

const serverOf = (options: Options): URL => {
  const url = URL.parse(options.url ?? '');
  if (url === null || !/^https?:$/.test(url.protocol))
    throw new Error('observe needs the address of the server, as in --url https://quorate.example.org');
  if (url.protocol === 'http:' && !isLocal(url.host) && options['allow-http'] !== true)
    throw new Error(
      'plain HTTP would expose the token and the targets’ secrets; use https://, or add --allow-http',
    );
  return url;
};

const tokenIn = (file: string): string => {
  try {
    return decodeText(readFileSync(file));
  } catch (cause) {
    throw new Error(`--token-file: ${messageOf(cause)}`, { cause });
  }
};

const variable = (name: string): string | null =>
  process.env[name] || process.env[name.toLowerCase()] || null;

const accessOf = ({ 'token-file': tokenFile, 'http.config.file': file }: Options): Access => {
  const token = (tokenFile === undefined ? (process.env.QUORATE_TOKEN ?? '') : tokenIn(tokenFile)).trim();
  if (!/^quorate_observer_[!-~]+$/.test(token))
    throw new Error(
      'observe needs an observer’s token in --token-file or QUORATE_TOKEN; create one under Settings ▸ Instances',
    );
  const given = file === undefined ? null : accessIn(file);
  if ((given?.authorization ?? given?.http?.oauth2) != null)
    throw new Error('--http.config.file: an observer logs in with its token; remove the other credentials');
  const proxy = given?.http?.proxy ?? {
    http: variable('HTTP_PROXY'),
    https: variable('HTTPS_PROXY'),
    except: variable('NO_PROXY') ?? '',
    headers: {},
  };
  return {
    authorization: `Bearer ${token}`,
    tls: given?.tls ?? null,
    http: { followRedirects: false, headers: given?.http?.headers ?? {}, oauth2: null, proxy },
  };
};

/** The server and the proxy: while one of them answers, this machine has a network. */
const canariesOf = (url: URL, { http }: Access): string[] =>
  [url, URL.parse(http?.proxy?.[url.protocol === 'https:' ? 'https' : 'http'] ?? '')].flatMap((each) =>
    each?.hostname ? `${each.hostname}:${each.port || (each.protocol === 'https:' ? 443 : 80)}` : [],
  );

/** Probes what a server assigns, until SIGTERM or SIGINT. @throws Error that names the option that is wrong */
export const observe = async (options: Options): Promise<number> => {
  const url = serverOf(options);
  const access = accessOf(options);
  const empty = loadSettings({ self: { canary: canariesOf(url, access) } }, '--url');
  if (!empty.ok) throw new Error(`--url: ${empty.problems.map(({ message }) => message).join('; ')}`);
  const { config } = empty;
  const { services, run } = createWatch(
    {
      monitor: 'observer',
      boot: randomUUID(),
      config,
      found: [],
      loopCounters: createLoopCounters(),
      isObserver: true,
    },
    systemClock,
    Math.random,
  );
  const client = createClient(url, access, createConnector(), () => services.watch.configure(config, []));
  const stopping = new AbortController();
  for (const signal of ['SIGTERM', 'SIGINT']) process.once(signal, () => stopping.abort());
  await Promise.all([
    run(stopping.signal),
    runReporter(services.observers, client.post, stopping.signal, (error) =>
      error === null
        ? console.info(`reporting to ${url.origin}`)
        : console.error(`quorate: can’t report to ${url.origin}: ${error}`),
    ),
  ]);
  client.close();
  return 0;
};
