import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { connect } from 'node:net';
import path from 'node:path';
import { setTimeout } from 'node:timers/promises';

import { kafkaCommand, prepareKafka } from '#bench/harness/kafka.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProgram } from '#bench/harness/program.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { compareLines } from './stored-lines.ts';
import type { Delivery } from './stored-lines.ts';

const HOST = '127.0.0.1';
/** UDP has no flow control, so a burst must fit into the socket's buffer. */
const MAX_DATAGRAMS = 2000;
const DEADLINE_MS = 40_000;
/** `npm run prove -- kafka` downloads them to the default folder. */
const KAFKA_JARS = process.env.KAFKA_JARS ?? path.join(ROOT, 'node_modules/.cache/kafka');

export const KAFKA_TOPIC = 'lines';

/** Where Quorate receives and serves lines. */
export interface Receiver {
  readonly url: string;
  readonly syslogPort: number;
  /** The port of the broker that it reads `KAFKA_TOPIC` from. */
  readonly kafkaPort: number;
}

/** Text that senders escape, cut or frame in their own ways. */
const textOf = (i: number): string =>
  `line ${i}: größe="a\\b" [x] 100% #${i * 7} <13> ${'.'.repeat(i % 300)}`;
const inputOf = (count: number): string => Array.from({ length: count }, (_, i) => `${textOf(i)}\n`).join('');

/** Every file of this name in the folders of `PATH`. */
export const onPath = (program: string): string[] =>
  (process.env.PATH ?? '')
    .split(path.delimiter)
    .map((folder) => path.join(folder, program))
    .filter((file) => existsSync(file));

const missingOf = (...programs: readonly string[]): Delivery | null => {
  const missing = programs.find((program) => onPath(program).length === 0);
  return missing === undefined ? null : { missing: `\`${missing}\` isn’t installed` };
};

const run = async (command: string, args: readonly string[], input = ''): Promise<void> => {
  const child = spawn(command, args, { stdio: ['pipe', 'ignore', 'pipe'] });
  child.stdin.end(input);
  let problem = '';
  child.stderr.on('data', (part: Buffer) => (problem += part.toString()));
  const [code] = await once(child, 'exit');
  if (code !== 0) throw new Error(`${command}: ${problem}`);
};

const isOpen = (port: number): Promise<boolean> =>
  new Promise((resolve) => {
    const socket = connect(port, HOST, () => resolve(true)).on('error', () => resolve(false));
    socket.once('connect', () => socket.destroy());
  });

/** Compares the lines of a program once all have arrived, or once it is too late. */
const deliveryOf = async ({ url }: Receiver, app: string, count: number): Promise<Delivery> => {
  for (const end = Date.now() + DEADLINE_MS; ;) {
    await setTimeout(1000);
    const found = await compareLines(url, `{app="${app}"}`, count, (line, number) => line === textOf(number));
    if (found.lost === 0 || Date.now() > end) return found;
  }
};

const sendWithLogger = async (receiver: Receiver, options: readonly string[], count: number) => {
  const app = options.join('').replaceAll('-', '');
  const to = ['--server', HOST, '--port', String(receiver.syslogPort)];
  await run('logger', [...to, ...options, '--tag', app, '--size', '2000'], inputOf(count));
  return deliveryOf(receiver, app, count);
};

const sendWithRsyslog = async (receiver: Receiver, folder: string, count: number) => {
  const config = path.join(folder, 'rsyslog.conf');
  const socket = path.join(folder, 'log.sock');
  await writeFile(
    config,
    `module(load="imuxsock" SysSock.Use="off")
input(type="imuxsock" Socket="${socket}" RateLimit.Interval="0" FlowControl="on")
*.* action(type="omfwd" target="${HOST}" port="${receiver.syslogPort}" protocol="tcp" TCP_Framing="octet-counted" template="RSYSLOG_SyslogProtocol23Format")
`,
  );
  const daemon = startProgram(['rsyslogd', '-n', '-f', config, '-i', path.join(folder, 'rsyslog.pid')]);
  try {
    await daemon.ready(() => existsSync(socket));
    await run('logger', ['--socket', socket, '--tag', 'rsyslog', '--size', '2000'], inputOf(count));
    return await deliveryOf(receiver, 'rsyslog', count);
  } finally {
    await daemon.stop();
  }
};

const sendWithKcat = async (receiver: Receiver, folder: string, count: number): Promise<Delivery> => {
  if (!existsSync(KAFKA_JARS)) return { missing: '`KAFKA_JARS` names no folder with Kafka’s jars' };
  const { kafkaPort } = receiver;
  const node = { id: 1, broker: `${HOST}:${kafkaPort}`, controller: `${HOST}:${await freePort()}` };
  const file = prepareKafka(path.join(folder, 'kafka'), node, [node], ['offsets.topic.replication.factor=1']);
  const kafka = startProgram(kafkaCommand(KAFKA_JARS, file));
  try {
    await kafka.ready(() => isOpen(kafkaPort));
    const to = ['-b', `${HOST}:${kafkaPort}`, '-t', KAFKA_TOPIC];
    await run('kcat', ['-P', ...to, '-X', `message.timeout.ms=${DEADLINE_MS}`], inputOf(count));
    return await deliveryOf(receiver, KAFKA_TOPIC, count);
  } finally {
    await kafka.stop();
  }
};

/** Sends `count` lines each with `logger`, `rsyslogd` and `kcat`, fewer over UDP, and compares what arrives. */
export async function* sendWithPrograms(
  receiver: Receiver,
  folder: string,
  count: number,
): AsyncGenerator<readonly [name: string, delivery: Delivery]> {
  const datagrams = Math.min(count, MAX_DATAGRAMS);
  for (const [lines, ...options] of [
    [datagrams, '--udp', '--rfc5424'],
    [datagrams, '--udp', '--rfc3164'],
    [count, '--tcp', '--rfc5424'],
    [count, '--tcp', '--octet-count'],
  ] as const)
    yield [
      `logger ${options.join(' ')}`,
      missingOf('logger') ?? (await sendWithLogger(receiver, options, lines)),
    ];
  yield [
    'rsyslogd over TCP',
    missingOf('logger', 'rsyslogd') ?? (await sendWithRsyslog(receiver, folder, count)),
  ];
  yield ['kcat with Kafka', missingOf('kcat', 'java') ?? (await sendWithKcat(receiver, folder, count))];
}
