import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import path from 'node:path';
import { json } from 'node:stream/consumers';

import { request } from 'undici';
import { z } from 'zod';

import { PASSWORD, startPostgres } from '#bench/harness/postgres.ts';
import { eventually } from '#bench/harness/wait.ts';
import { ROOT } from '#lib/runtime/installation.ts';

export const PATIENCE_MS = 20_000;
const QUORATE = path.join(ROOT, 'bin/quorate.ts');
const RULES = `groups: [{ name: app, rules: [{ alert: Broken, expr: broken == 1 }, { alert: Rising, expr: 'increase(ticks_total[5m]) > 5' }] }]`;
/** Notes at each commit whether the writer has the lease, and when the lease changes hands. */
const WITNESS = `create table public.writes (stale boolean); grant all on public.writes to quorate;
  create function public.witness() returns trigger language plpgsql as $$ begin
    insert into public.writes select holder is null or name != current_setting('application_name') from quorate.lease;
    return null; end $$;
  create table public.takeovers (at timestamptz); grant all on public.takeovers to quorate;
  create function public.taken() returns trigger language plpgsql as $$ begin
    insert into public.takeovers values (clock_timestamp()); return null; end $$;
  create trigger taken after update on quorate.lease for each row when (old.name != new.name) execute function public.taken();
  ${['event', 'alert', 'outbox', 'notification_group', 'object', 'audit']
    .map(
      (table) => `create constraint trigger witness after insert or update or delete on quorate.${table}
    initially deferred for each row execute function public.witness()`,
    )
    .join(';')}`;

const texts = z.record(z.string(), z.string());
const Message = z.object({
  alerts: z.array(z.object({ status: z.string(), labels: texts, annotations: texts })),
});
const Replicas = z.object({
  replicas: z.array(z.object({ name: z.string(), role: z.string(), state: z.string() })),
});

export const ip = (line: string): void => void execFileSync('ip', line.split(' '));

/** A target that never fails, and a webhook that notes what was true when a message came. */
const startApp = async (port: number) => {
  /** Parts with a hyphen have no series: a fault gives them rules or targets of their own. */
  const broken = new Map<string, boolean>();
  /** The parts of the nodes that faults kill, by address. */
  const mortals = new Map<string, string>();
  const arrivals: {
    at: number;
    labels: object;
    subject: string;
    status: string;
    isLabelled: boolean;
    isBroken: boolean;
  }[] = [];
  const note = (body: unknown): void => {
    for (const { status, labels, annotations } of Message.parse(body).alerts) {
      const part = labels.alertname === 'NodeDown' ? mortals.get(labels.node ?? '') : labels.part;
      const subject = part ?? labels.alertname ?? '';
      arrivals.push({
        at: Date.now(),
        labels,
        subject,
        status,
        isLabelled: 'may_repeat' in annotations,
        isBroken: subject === 'Rising' || broken.get(subject) === true,
      });
    }
  };
  const server = createServer(async (request, response) => {
    if (request.url === '/hook') await json(request).then(note, () => undefined); // its sender was killed
    const parts = [...broken]
      .filter(([part]) => !part.includes('-'))
      .map(([part, is]) => `broken{part="${part}"} ${Number(is)}\n`);
    response
      .setHeader('content-type', 'text/plain; version=0.0.4')
      .end(`ticks_total ${process.uptime()}\n${parts.join('')}`);
  });
  await once(server.listen(port, '0.0.0.0'), 'listening');
  return { broken, mortals, arrivals };
};

/** Two replicas, each in its own network namespace, and two servers of PostgreSQL. All end with this process. */
export const startWorld = async (number: number, folder: string) => {
  const net = `10.${number}.0`;
  const hosts = { hook: `${net}.1`, postgres: `${net}.2`, target: `${net}.3`, mortal: `${net}.4` };
  ip(`link add br${number} address 02:00:00:00:00:01 up type bridge`);
  for (const host of Object.values(hosts)) ip(`addr add ${host}/24 dev br${number}`);
  const port = 8000 + number;
  if (number === 1) writeFileSync(path.join(folder, 'rules.yml'), RULES);
  const app = await startApp(port);
  const primary = await startPostgres({ host: hosts.postgres, port: 5000 + number });
  const { database } = (await primary.createDatabase()).settings;
  const servers = {
    primary,
    standby: await startPostgres({ host: hosts.postgres, port: 6000 + number, standbyOf: primary }),
  };
  const addresses = Object.values(servers).map((server) => `${hosts.postgres}:${server.port}`);
  const startReplica = async (place: number) => {
    const [name, host] = [`r${number}-${place}`, `${net}.${place}`];
    const holder = spawn('unshare', ['--net', 'sh', '-c', 'echo; exec cat']);
    await once(holder.stdout, 'data');
    const inside = ['--net', `--target=${holder.pid}`];
    ip(`link add ${name} type veth peer name eth0 netns ${holder.pid}`);
    ip(`link set ${name} master br${number} up`);
    execFileSync('nsenter', [...inside, 'ip', '-batch', '-'], {
      input: `link set lo up\nlink set eth0 up\naddr add ${host}/24 dev eth0\n`,
    });
    const [data, url] = [path.join(folder, name), `http://${host}:9320`];
    const targets = `static_configs: [{ targets: ['${hosts.target}:${port}'] }]`;

    // Through the working directory, each replica has its own file at the same path.
    const cwd = `${data}-files`;
    mkdirSync(cwd);
    const setRules = (rules: readonly object[]): void =>
      writeFileSync(path.join(cwd, 'own.yml'), JSON.stringify({ groups: [{ name: 'own', rules }] }));
    /** @param job a further heartbeat job */
    const configure = (job = ''): void =>
      writeFileSync(
        `${data}.yml`,
        `self: { name: ${name}, replica_url: '${url}' }
storage: { postgres: { url: 'postgres://quorate:${PASSWORD}@${addresses.join()}/${database}?application_name=${name}' } }
global: { scrape_interval: 1s, scrape_timeout: 1s, evaluation_interval: 1s }
rule_files: [rules.yml, /proc/self/cwd/own.yml]
scrape_configs: [{ job_name: app, ${targets} }]
heartbeats: [{ name: node, interval: 1s, tcp: {}, ${targets} }, ${job}]
notify:
  route: { receiver: hook, group_by: ['...'], group_wait: 0s, group_interval: 1s }
  receivers: [{ name: hook, webhook_configs: [{ url: 'http://${hosts.hook}:${port}/hook' }] }]
`,
      );
    setRules([]);
    configure();
    const log = openSync(`${data}.log`, 'a');
    const args = ['serve', '--insecure', `--listen=${host}:9320`, `--data=${data}`, `--config=${data}.yml`];
    const start = () =>
      spawn('nsenter', [...inside, process.execPath, QUORATE, ...args], {
        stdio: ['ignore', log, log],
        env: { ...process.env, QUORATE_DEFAULT_CANARIES: 'off', QUORATE_TEST_COMMANDS: '1' },
        cwd,
      });
    const ask = async (address: string, method = 'GET') => {
      // Without accounts, Quorate answers only to names that it knows as its own.
      const { statusCode, body } = await request(url + address, {
        method,
        headers: { host: 'localhost:9320' },
        signal: AbortSignal.timeout(3000),
      });
      return new Response((await body.text()) || null, { status: statusCode });
    };
    return { name, host, start, ask, configure, setRules, process: start() };
  };
  const [a, b] = await Promise.all([startReplica(11), startReplica(12)]);
  const query = (text: string) => servers.primary.query(text, database);
  /** Waits for a leader and a standby that are well. */
  const settled = () =>
    eventually(
      'a healthy pair',
      async () => {
        const response = await a.ask('/api/replicas');
        if (!response.ok) throw new Error(await response.text());
        const { replicas } = Replicas.parse(await response.json());
        const [lease] = await query(
          'select name from quorate.lease where holder is not null and expires > now()',
        );
        const isWell =
          replicas.filter(({ state }) => state === 'ok').length === 2 &&
          (await a.ask('/-/ready')).ok &&
          (await b.ask('/-/ready')).ok;
        return (
          isWell &&
          lease !== undefined &&
          (lease.name === a.name ? { leader: a, standby: b } : { leader: b, standby: a })
        );
      },
      180_000,
    );
  await settled();
  await query(WITNESS);
  /** The first such message; null: none comes in time. */
  const arrival = (subject: string, status: string) =>
    eventually(
      'it',
      () => app.arrivals.find((each) => each.subject === subject && each.status === status),
      PATIENCE_MS,
    ).catch(() => null);
  const databaseUrl = (): string =>
    `postgres://quorate:${PASSWORD}@127.0.0.1:${servers.primary.port}/${database}`;
  return { ...app, arrival, databaseUrl, hosts, servers, query, settled };
};

export type World = Awaited<ReturnType<typeof startWorld>>;
