import { readFileSync } from 'node:fs';

import { Agent, fetch, Headers } from 'undici';
import type { RequestInit, Response } from 'undici';
import { z } from 'zod';

import { stopsWrites } from '#lib/model/clusters/finding.ts';
import { messageOf } from '#lib/model/message-of.ts';

const said = z.object({ text: z.string() });
const status = z.object({
  ready: z.boolean(),
  version: z.string(),
  monitor: z.object({ name: z.string(), degraded: z.boolean(), reasons: z.array(said) }),
  config: z.object({ file: z.string().nullable(), error: z.object({ text: z.string() }).nullable() }),
});
const summary = z.object({ title: said, impact: z.array(said), cause: z.array(said), next: said.nullable() });
const clusters = z.object({
  clusters: z.array(
    z.object({
      name: z.string(),
      // An older instance has no status, summary or findings.
      status: z.string().optional(),
      verdict: z.object({
        level: z.string(),
        sentence: said,
        summary: summary.optional(),
        findings: z.array(z.object({ effect: z.string() })).optional(),
      }),
    }),
  ),
});
const critical = z.object({
  count: z.number(),
  alerts: z.array(
    z.object({ rule: z.string(), subject: z.string().nullable(), summary: z.string().nullable() }),
  ),
  probes: z.array(z.object({ cluster: z.string(), count: z.number(), target: z.string() })),
});
const demo = z.object({
  groups: z.array(
    z.object({
      id: z.string(),
      members: z.array(
        z.object({ node: z.string(), pid: z.number().nullable(), address: z.string(), alive: z.boolean() }),
      ),
    }),
  ),
  services: z.array(
    z.object({ node: z.string(), pid: z.number().nullable(), address: z.string(), alive: z.boolean() }),
  ),
  faults: z.array(
    z.object({
      id: z.string(),
      kind: z.string(),
      node: z.string(),
      peer: z.string().optional(),
      value: z.number().optional(),
    }),
  ),
});
const problem = z.object({ message: z.string(), code: z.string().optional() });

/** A request that failed. */
export class RequestError extends Error {
  /** Whether the same request may succeed later, as after a restart. It may have taken effect. */
  readonly isTransient: boolean;
  /** That of the API's error. */
  readonly code: string | undefined;

  constructor(message: string, isTransient: boolean, code?: string) {
    super(message);
    this.isTransient = isTransient;
    this.code = code;
  }
}

const pemIn = (file: string | undefined): Buffer | undefined => (file ? readFileSync(file) : undefined);

/** Connections to an instance, with the client certificate that the environment names. */
export const createAgent = (options: Agent.Options = {}): Agent =>
  new Agent({
    ...options,
    connect: { cert: pemIn(process.env.QUORATE_CERT_FILE), key: pemIn(process.env.QUORATE_KEY_FILE) },
  });
const dispatcher = createAgent();

const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [
    /self-signed|unable to (?:verify|get)/,
    'set NODE_EXTRA_CA_CERTS to the file of its certificate authority',
  ],
  [/altnames/, 'use a name in --url that its certificate has'],
  [/has expired/, 'renew its certificate'],
  [
    /SSL|closed|ECONNRESET|EPIPE/,
    'check the scheme of --url; for a client certificate, set QUORATE_CERT_FILE and QUORATE_KEY_FILE',
  ],
];

const unreachable = (url: string, cause: unknown): Error => {
  const reason = messageOf(cause instanceof Error ? (cause.cause ?? cause) : cause).trim();
  const remedy = REMEDIES.find(([pattern]) => pattern.test(reason))?.[1];
  return new RequestError(
    `can’t reach Quorate at ${url}${remedy === undefined ? '; start it, or name it with --url' : `: ${reason}; ${remedy}`}`,
    !/certificate|SSL|Invalid URL|scheme|credentials/.test(reason),
  );
};

/**
 * Sends a request to a running instance.
 * @returns its response, with the body still to be read
 * @throws RequestError if it can't be reached, or responds with an error
 */
export const send = async (typed: string, path: string, init: RequestInit = {}): Promise<Response> => {
  const url = typed.trim();
  if (/^(?!https?:)[\w+.-]+:\//i.test(url)) throw new Error('--url must begin with http:// or https://');
  let response: Response;
  const token = process.env.QUORATE_TOKEN;
  const headers = new Headers(init.headers);
  if (token !== undefined) headers.set('authorization', `Bearer ${token}`);
  try {
    response = await fetch(new URL(`.${path}`, url.replace(/\/?$/, '/')), { dispatcher, ...init, headers });
  } catch (cause) {
    throw unreachable(url, cause);
  }
  if (response.ok) return response;
  const body: unknown = await response.json().catch(() => null);
  const { message = `${path}: ${response.status}`, code } = problem.safeParse(body).data ?? {};
  throw new RequestError(message, [429, 502, 503, 504].includes(response.status), code);
};

/** Like `send`. @returns the JSON of the response; null if there is none */
export const call = async (url: string, path: string, init: RequestInit = {}): Promise<unknown> => {
  const response = await send(url, path, init);
  const text = await response.text().catch((cause: unknown) => Promise.reject(unreachable(url, cause)));
  return text === '' ? null : JSON.parse(text);
};

/** Prints what is critical although no verdict says so. */
const showCritical = async (url: string): Promise<void> => {
  const { count, alerts, probes } = critical.parse(await call(url, '/api/critical'));
  const show = (name: string, text: string): void =>
    console.log(`${'critical'.padEnd(9)} ${name.padEnd(20)} ${text}`);
  for (const { rule, summary: text, subject } of alerts) show(rule, text ?? subject ?? '');
  if (count > alerts.length) show('…', `and ${count - alerts.length} more`);
  for (const each of probes) show(each.cluster, `Failing probes: ${each.count}, such as ${each.target}.`);
};

/** @returns the exit code */
export const showStatus = async (url: string, failsOnPartialOutage: boolean): Promise<number> => {
  const now = status.parse(await call(url, '/api/status'));
  const shown = clusters.parse(await call(url, '/api/clusters'));
  console.log(
    `quorate ${now.version} on ${now.monitor.name}: ${now.ready ? 'ready' : 'not ready'}${now.monitor.degraded ? ', degraded' : ''}`,
  );
  for (const { text } of now.monitor.reasons) console.log(`  ${text}`);
  if (now.config.error !== null) console.log(now.config.error.text);
  // An older instance doesn't have the route.
  await showCritical(url).catch((cause: unknown) => {
    if (!(cause instanceof RequestError && cause.code === 'not-found'))
      console.log(`Alerts can’t be read: ${messageOf(cause)}`);
  });
  for (const { name, verdict, status: word = verdict.level } of shown.clusters) {
    const { title = verdict.sentence, impact = [], cause = [], next = null } = verdict.summary ?? {};
    const isWell = verdict.level === 'healthy' && cause.length === 0;
    const well = word === 'critical' ? 'It has a critical alert or a failing probe.' : verdict.sentence.text;
    console.log(`${word.padEnd(11)} ${name.padEnd(20)} ${isWell ? well : title.text}`);
    for (const [part, texts] of Object.entries({
      Impact: impact,
      Cause: cause,
      Next: next === null ? [] : [next],
    }))
      if (!isWell && texts.length > 0)
        console.log(`  ${part.padEnd(7)} ${texts.map(({ text }) => text).join(' ')}`);
  }
  const hasFailed = shown.clusters.some(
    ({ verdict: { level, findings = [] } }) =>
      level === 'lost' || (failsOnPartialOutage && findings.some(({ effect }) => stopsWrites(effect))),
  );
  return hasFailed ? 3 : 0;
};

const removeDemo = async (url: string): Promise<number> => {
  const { kept } = z
    .object({ kept: z.array(z.string()) })
    .parse(await call(url, '/api/demo/data', { method: 'DELETE' }));
  console.log('The sample and its data are removed.');
  if (kept.length > 0)
    console.log(`The history of ${kept.join(', ')} stays: these names weren’t the sample’s alone.`);
  return 0;
};

/** @returns the exit code */
export const runDemo = async (url: string, args: readonly string[]): Promise<number> => {
  const [verb, kind, node, ...more] = args;
  if (verb === 'list' || verb === undefined) {
    const { groups, services, faults } = demo.parse(await call(url, '/api/demo'));
    for (const member of [...groups.flatMap((group) => group.members), ...services])
      console.log(
        `${member.node.padEnd(8)} ${member.address.padEnd(18)} ${member.alive ? `process ${member.pid}` : 'dead'}`,
      );
    for (const fault of faults)
      console.log(
        `fault ${fault.id}: ${fault.kind} ${fault.node}${fault.peer === undefined ? '' : ` – ${fault.peer}`}${fault.value === undefined ? '' : ` ${fault.value}`}`,
      );
    return 0;
  }
  if (verb === 'heal') {
    if (kind === undefined) await call(url, '/api/demo/faults', { method: 'DELETE' });
    else await call(url, `/api/demo/faults/${kind}`, { method: 'DELETE' });
    return 0;
  }
  if (verb === 'stop') {
    await call(url, '/api/demo', { method: 'DELETE' });
    console.log('The sample has stopped. To remove its data, too: quorate demo remove');
    return 0;
  }
  if (verb === 'remove') return removeDemo(url);
  if (verb !== 'fault' || kind === undefined || node === undefined)
    throw new Error('write it as: quorate demo fault kill kv-1');
  const direction = more.find((word) => word === 'both' || word === 'to' || word === 'from');
  const value = more.find((word) => /^-?\d+$/.test(word));
  const peer = more.find((word) => word !== direction && word !== value);
  const answer = z.object({ id: z.string() }).parse(
    await call(url, '/api/demo/faults', {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify({
        kind,
        node,
        ...(peer === undefined ? {} : { peer }),
        ...(direction === undefined ? {} : { direction }),
        ...(value === undefined ? {} : { value: Number(value) }),
      }),
    }),
  );
  console.log(answer.id);
  return 0;
};
