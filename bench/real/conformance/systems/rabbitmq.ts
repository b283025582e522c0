import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { readFile, rm, writeFile } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import { createSecureContext } from 'node:tls';

import { connect } from 'amqplib';

import { MAX_CONNECTIONS, run, VALUE, WRITE_MS, WRITER } from '#bench/harness/cluster/secured-system.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import type { Member } from '#bench/harness/cluster/system.ts';
import { eventually } from '#bench/harness/wait.ts';

/** Where RabbitMQ 4 and Erlang are installed, as by conda-forge's `rabbitmq-server`. */
const PREFIX = process.env.RABBITMQ ?? '/usr/local';
const SERVER = `${PREFIX}/lib/rabbitmq/sbin/rabbitmq-server`;
const ERLANG = `${PREFIX}/lib/erlang/bin`;
const CURL = '/usr/bin/curl';
const COOKIE = 'quorate';
const START_MS = 300_000;

const nameOf = ({ address }: Member): string => `rabbit@${address}`;

/** Calls a function in a node, as `rabbitmqctl` does, but without starting an Erlang VM. */
export const call = (at: Member | undefined, line: string): Promise<string> =>
  run([`${ERLANG}/erl_call`, '-address', `${at?.address}:25672`, '-c', COOKIE, '-R', '-a', line]);

/** Evaluates an Erlang expression in a node. */
export const evaluate = ({ address }: Member, expression: string): Promise<string> =>
  run([
    'sh',
    '-c',
    `echo "$0." | "$1" -address ${address}:25672 -c ${COOKIE} -R -e`,
    expression,
    `${ERLANG}/erl_call`,
  ]);

export const PROGRAM = {
  needs: { [SERVER]: 'RabbitMQ 4 in RABBITMQ', [CURL]: 'curl' },
  version: ['find', `${PREFIX}/lib/rabbitmq/plugins`, '-name', 'rabbit-*', '-printf', '%f'],
};

/** Calls the management API as the administrator. */
export const manager =
  (ca: string) =>
  ([at]: readonly Member[], method: string, path: string, body?: unknown): Promise<string> =>
    run([
      CURL,
      ...`--fail-with-body --noproxy * --cacert ${ca} --user admin:admin -X ${method}`.split(' '),
      ...(body === undefined ? [] : ['--json', JSON.stringify(body)]),
      `https://${at?.address}:15671/api/${path}`,
    ]);

/** Three nodes with one quorum queue, which only listen on the usual ports for TLS. */
export const secured: Secured = ({ ca, cert, key, passwordFile }) => {
  /** Saves the many connections that are held a context each, and has the cheapest handshakes. */
  const secureContext = createSecureContext({ ca: readFileSync(ca), ecdhCurve: 'X25519:P-256' });
  const manage = manager(ca);
  const awaitAll = (all: readonly Member[]): Promise<unknown> =>
    eventually(
      'all nodes serve',
      async () => {
        await pause(1000);
        const serving = await call(all[0], 'rabbit_nodes list_serving []');
        return all.every((member) => serving.includes(nameOf(member)));
      },
      START_MS,
    );
  const publish = async ({ address }: Member): Promise<void> => {
    const socket = { ca: [await readFile(ca)], signal: AbortSignal.timeout(WRITE_MS) };
    const client = await connect(`amqps://admin:admin@${address}`, socket);
    client.on('error', () => undefined); // the pending call fails, too
    const channel = await client.createConfirmChannel();
    await new Promise((resolve, reject) => {
      // A message that reaches no queue is returned, and then confirmed.
      channel.on('error', reject).on('return', reject);
      channel.sendToQueue(
        'orders',
        Buffer.from(VALUE),
        { mandatory: true, persistent: true },
        (error: unknown) => (error === null ? resolve(null) : reject(error)),
      );
    });
    void client.close().catch(() => undefined);
  };
  return {
    id: 'rabbitmq',
    ...PROGRAM,
    size: 3,
    programs: async (member, all) => {
      const { address, folder } = member;
      const lines = [
        'default_user = admin',
        'default_pass = admin',
        'listeners.tcp = none',
        'log.console.use_colors = off',
        `connection_max = ${MAX_CONNECTIONS}`,
        `listeners.ssl.1 = ${address}:5671`,
        `distribution.listener.interface = ${address}`,
        'management.ssl.port = 15671',
        'prometheus.ssl.port = 15691',
        ...['management', 'prometheus'].map((plugin) => `${plugin}.ssl.ip = ${address}`),
        ...['ssl_options', 'management.ssl', 'prometheus.ssl'].flatMap((part) => [
          `${part}.cacertfile = ${ca}`,
          `${part}.certfile = ${cert}`,
          `${part}.keyfile = ${key}`,
        ]),
        'cluster_formation.peer_discovery_backend = classic_config',
        ...all.map((each, i) => `cluster_formation.classic_config.nodes.${i + 1} = ${nameOf(each)}`),
      ];
      await writeFile(`${folder}/rabbitmq.conf`, `${lines.join('\n')}\n`);
      await writeFile(`${folder}/enabled_plugins`, '[rabbitmq_management,rabbitmq_prometheus].');
      await writeFile(`${folder}/.erlang.cookie`, COOKIE, { mode: 0o600 });
      const environment = {
        HOME: folder,
        PATH: `${ERLANG}:${process.env.PATH}`,
        ERL_EPMD_ADDRESS: address,
        ERL_FLAGS: '+S 1 +sbwt none +sbwtdcpu none +sbwtdio none',
        ERL_MAX_PORTS: '4096',
        RABBITMQ_SCHEDULER_BIND_TYPE: 'u',
        RABBITMQ_USE_LONGNAME: 'true',
        RABBITMQ_NODENAME: nameOf(member),
        RABBITMQ_MNESIA_BASE: `${folder}/data`,
        RABBITMQ_LOG_BASE: folder,
        RABBITMQ_LOGS: '-', // standard output, as in its image
        RABBITMQ_CONFIG_FILE: `${folder}/rabbitmq`,
        RABBITMQ_ENABLED_PLUGINS_FILE: `${folder}/enabled_plugins`,
      };
      return [['/usr/bin/env', ...Object.entries(environment).map((pair) => pair.join('=')), 'sh', SERVER]];
    },
    awaitStarted: awaitAll,
    join: async (all) => {
      await awaitAll(all);
      await manage(all, 'PUT', 'queues/%2F/orders', {
        durable: true,
        arguments: { 'x-queue-type': 'quorum' },
      });
    },
    cluster: ([seed]) => ({
      seeds: [`${seed?.address}:15691`],
      scheme: 'https',
      tls_config: { ca_file: ca },
      basic_auth: { username: 'quorate', password_file: passwordFile },
    }),
    write: (running) =>
      running.reduce<Promise<void>>(
        (before, member) => before.catch(() => publish(member)),
        Promise.reject(new Error('no node runs')),
      ),
    setPassword: async (password, all) => {
      await manage(all, 'PUT', 'users/quorate', { password, tags: 'monitoring' });
      await manage(all, 'PUT', 'permissions/%2F/quorate', { configure: '^$', write: '^$', read: '^$' });
    },
    writeCheck: async (all) => {
      const permissions = {
        configure: '^quorate-write-check$',
        write: '^amq\\.default$',
        read: '^quorate-write-check$',
      };
      await manage(all, 'PUT', `users/${WRITER.username}`, { password: WRITER.password, tags: '' });
      await manage(all, 'PUT', `permissions/%2F/${WRITER.username}`, permissions);
      return { basic_auth: WRITER };
    },
    // That of the queue, which takes the client's writes.
    leads: async (member) =>
      (await call(member, "ra_leaderboard lookup_leader ['%2F_orders']")).includes(`${nameOf(member)}'`),
    holdConnection: async ({ address }, signal) => {
      const client = await connect(`amqps://admin:admin@${address}`, { secureContext });
      client.on('error', () => undefined); // it is closed then
      await Promise.race([once(client, 'close'), signal.aborted || once(signal, 'abort')]);
      await client.close();
    },
    clientPort: 5671,
    replicationPort: 25_672,
    reloadCertificate: (member) => call(member, 'ssl clear_pem_cache []'),
    membership: {
      add: async () => undefined, // it finds the others by its configuration
      admit: async (member, others) => {
        await awaitAll([...others, member]);
        const grow = `rabbit_quorum_queue grow ['${nameOf(member)}', ".*", ".*", all]`;
        assert.doesNotMatch(await call(others[0], grow), /error|badrpc/);
      },
      remove: async (member, [other]) => {
        await call(other, `rabbit_quorum_queue shrink_all ['${nameOf(member)}']`);
        await call(member, 'rabbit stop []').catch(() => undefined); // it may be down already
        assert.match(
          await call(other, `rabbit_db_cluster forget_member ['${nameOf(member)}', false]`),
          /^ok$|not_a_cluster_node/,
        );
      },
    },
    restore: async (all, whileStopped) => {
      const definitions: unknown = JSON.parse(await manage(all, 'GET', 'definitions'));
      await whileStopped(() =>
        Promise.all(all.map(({ folder }) => rm(`${folder}/data`, { recursive: true }))),
      );
      await awaitAll(all);
      await manage(all, 'POST', 'definitions', definitions);
    },
  };
};
