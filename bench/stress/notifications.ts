import { copyFile, mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { text } from 'node:stream/consumers';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { z } from 'zod';

import { FROM_SOURCE } from '#bench/harness/cluster/quorate.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';
import { Random } from '#bench/harness/random.ts';
import { eventually } from '#bench/harness/wait.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

/**
 * Makes alerts fire and resolve, kills Quorate with SIGKILL around the sending of their messages, and starts it again.
 * Counts what the receiver never got and what it got twice: `node bench/stress/notifications.ts [--built] [KILLS]`.
 */
const { values, positionals } = parseArgs({
  options: { built: { type: 'boolean', default: false } },
  allowPositionals: true,
});
const KILLS = Number(positionals[0] ?? 200);
/** Alerts that change together. Each has its own message, so others wait behind the one in flight. */
const ALERTS = 3;
/** A message that hasn't arrived this long after a restart is lost. */
const PATIENCE_MS = 60_000;

/** What a kill waits for. Where it lands is found out afterwards, from the database and the receiver. */
const AIMS = ['posting', 'posted', 'request', 'answer', 'answered'] as const;
type Aim = (typeof AIMS)[number];

const LANDINGS = [
  'before the messages were committed',
  'after the commit, with none in flight',
  'while the receiver held a request',
  'after its answer, before that was committed',
  'after all answers were committed',
] as const;
type Landing = (typeof LANDINGS)[number];

const MessageSchema = z.object({ status: z.string(), groupLabels: z.object({ alertname: z.string() }) });

interface Arrival {
  /** Integration, alert and status: what must arrive once. */
  readonly subject: string;
  readonly key: string;
  readonly body: string;
  /** A request that is held until its sender dies isn't delivered: it must come again. */
  isAnswered: boolean;
}

/** The states of the messages that a killed process left, by key. Reads a copy, so that the restart has to recover the files. */
const storedIn = async (dataDir: string): Promise<ReadonlyMap<string, string>> => {
  const copy = await mkdtemp(path.join(tmpdir(), 'quorate-killed-'));
  try {
    for (const name of await readdir(dataDir))
      if (name.startsWith('state.db')) await copyFile(path.join(dataDir, name), path.join(copy, name));
    using db = new DatabaseSync(path.join(copy, 'state.db'));
    return new Map(
      db
        .prepare('select key, state from outbox')
        .all()
        .map(({ key, state }) => [String(key), String(state)]),
    );
  } finally {
    await rm(copy, { recursive: true });
  }
};

/** @param stored the states of this change's messages */
const landingOf = (stored: ReadonlyMap<string, string>, arrivals: readonly Arrival[]): Landing => {
  if (stored.size === 0) return LANDINGS[0];
  if (arrivals.some(({ isAnswered }) => !isAnswered)) return LANDINGS[2];
  if (arrivals.some(({ key }) => stored.get(key) !== 'sent')) return LANDINGS[3];
  return stored.values().every((state) => state === 'sent') ? LANDINGS[4] : LANDINGS[1];
};

interface Kill {
  readonly landing: Landing;
  readonly messages: number;
  readonly lost: number;
  /** For each integration. */
  readonly duplicates: readonly number[];
  /** Duplicates whose key or content differs from the first, and keys that stand for different messages. */
  readonly mismatches: number;
}

/** A webhook that can hold requests, and tells when one has arrived. */
const startReceiver = async () => {
  const receiver = { arrivals: [] as Arrival[], onRequest: (_answer: () => void): void => _answer() };
  const server = await serve((request, response) => {
    text(request).then(
      (body) => {
        const { status, groupLabels } = MessageSchema.parse(JSON.parse(body));
        const key = String(request.headers['idempotency-key']);
        const arrival = {
          subject: `${request.url} ${groupLabels.alertname} ${status}`,
          key,
          body,
          isAnswered: false,
        };
        receiver.arrivals.push(arrival);
        receiver.onRequest(() => {
          arrival.isAnswered = true;
          response.end();
        });
      },
      () => undefined, // its sender died while writing it
    );
  });
  return Object.assign(receiver, server);
};
type Receiver = Awaited<ReturnType<typeof startReceiver>>;

/**
 * Posts a change, and kills the process at the chosen point.
 * @returns whether the change was acknowledged
 */
const strike = async (
  product: Product,
  receiver: Receiver,
  post: () => Promise<unknown>,
  aim: Aim,
  nth: number,
  random: Random,
): Promise<boolean> => {
  const due = Promise.withResolvers<void>();
  const kill = (): void => {
    product.process.kill('SIGKILL');
    due.resolve();
  };
  let requests = 0;
  receiver.onRequest = (answer) => {
    requests += 1;
    if (requests < nth || aim !== 'request') answer();
    if (requests !== nth) return;
    if (aim === 'answer') kill();
    else if (aim === 'request' || aim === 'answered') setTimeout(kill, random.below(30));
  };
  const posted = post().then(
    () => true,
    () => false,
  );
  if (aim === 'posting') setTimeout(kill, random.below(40));
  if (aim === 'posted') void posted.then(kill);
  await Promise.race([due.promise, pause(PATIENCE_MS, undefined, { ref: false })]);
  await product.stop('SIGKILL');
  const isAcknowledged = await posted;
  await pause(20); // what it had already written still arrives
  receiver.onRequest = (answer) => answer();
  return isAcknowledged;
};

const isIdle = async (product: Product): Promise<boolean> => {
  const { receivers } = await product.get<{ receivers: { waiting: number }[] }>('/api/receivers');
  return receivers.every(({ waiting }) => waiting === 0);
};

/** Kills one installation again and again. */
const run = async (kills: number, integrations: number, seed: number): Promise<Kill[]> => {
  const random = new Random(seed);
  const receiver = await startReceiver();
  const hooks = Array.from({ length: integrations }, (_, i) => `/${i}`);
  const notify = {
    route: { receiver: 'ops', group_by: ['alertname'], group_wait: '0s', group_interval: '1ms' },
    receivers: [
      { name: 'ops', webhook_configs: hooks.map((hook) => ({ url: `http://${receiver.address}${hook}` })) },
    ],
  };
  const dataDir = await mkdtemp(path.join(tmpdir(), 'quorate-notifications-'));
  const options = {
    dataDir,
    port: await freePort(),
    config: JSON.stringify({ notify }),
    ...(values.built ? {} : { command: FROM_SOURCE }),
  };
  const changes: { landing: Landing; subjects: string[] }[] = [];
  const isDelivered = (subject: string): boolean =>
    receiver.arrivals.some((each) => each.subject === subject && each.isAnswered);
  let product = await startProduct(options);
  try {
    for (let kill = 0; kill < kills; kill += 1) {
      const status = kill % 2 === 0 ? 'firing' : 'resolved';
      const names = Array.from({ length: ALERTS }, (_, i) => `A${kill >> 1}-${i}`);
      const subjects = hooks.flatMap((hook) => names.map((name) => `${hook} ${name} ${status}`));
      const endsAt = new Date(Date.now() + (status === 'firing' ? 3_600_000 : 0)).toISOString();
      const alerts = names.map((alertname) => ({ labels: { alertname }, endsAt }));
      const post = () => product.change('POST /api/v2/alerts', alerts);
      const earlier = new Set(receiver.arrivals.map(({ key }) => key));

      const isAcknowledged = await strike(
        product,
        receiver,
        post,
        random.pick(AIMS),
        1 + random.below(subjects.length),
        random,
      );
      const stored = new Map([...(await storedIn(dataDir))].filter(([key]) => !earlier.has(key)));
      changes.push({
        subjects,
        landing: landingOf(
          stored,
          receiver.arrivals.filter(({ key }) => !earlier.has(key)),
        ),
      });

      product = await startProduct(options);
      if (!isAcknowledged) await post(); // as Prometheus does; what was acknowledged is never posted again
      await eventually(
        'all are delivered',
        async () => subjects.every(isDelivered) && isIdle(product),
        PATIENCE_MS,
      ).catch(() => undefined); // counted below
      if (kill % 20 === 19) console.error(`${kill + 1} of ${kills} kills`);
    }
  } finally {
    await product.stop();
    await receiver.stop();
    await rm(dataDir, { recursive: true, force: true });
  }
  // Counted at the end, so that a message that comes again after a later restart is noticed, too.
  const bySubject = Map.groupBy(receiver.arrivals, ({ subject }) => subject);
  const byKey = Map.groupBy(receiver.arrivals, ({ key }) => key);
  const repeatsOf = (subject: string): number => Math.max(0, (bySubject.get(subject)?.length ?? 0) - 1);
  const isConsistent = (subject: string): boolean => {
    const all = bySubject.get(subject) ?? [];
    return all.every(
      ({ key, body }) => body === all[0]?.body && byKey.get(key)?.length === all.length && key === all[0].key,
    );
  };
  return changes.map(({ landing, subjects }) => ({
    landing,
    messages: subjects.length,
    lost: subjects.filter((subject) => !isDelivered(subject)).length,
    duplicates: hooks.map((hook) =>
      sum(subjects.filter((subject) => subject.startsWith(`${hook} `)).map(repeatsOf)),
    ),
    mismatches: subjects.filter((subject) => !isConsistent(subject)).length,
  }));
};

const sum = (numbers: readonly number[]): number => numbers.reduce((total, each) => total + each, 0);

/** Prints a section of the report. @returns whether the guarantee held */
const report = (title: string, kills: readonly Kill[]): boolean => {
  const rowOf = (name: string, some: readonly Kill[]): string => {
    const duplicates = some.map((kill) => sum(kill.duplicates));
    const cells = [
      some.length,
      sum(some.map(({ messages }) => messages)),
      sum(some.map(({ lost }) => lost)),
      sum(duplicates),
      Math.max(0, ...duplicates),
    ];
    return `| ${name} | ${cells.join(' | ')} |`;
  };
  const most = Math.max(...kills.flatMap(({ duplicates }) => duplicates));
  const mismatches = sum(kills.map((kill) => kill.mismatches));
  console.log(`
## ${title}

| where the kill landed | kills | messages | lost | duplicates | most for one kill |
| --- | --: | --: | --: | --: | --: |
${LANDINGS.map((landing) =>
  rowOf(
    landing,
    kills.filter((kill) => kill.landing === landing),
  ),
).join('\n')}
${rowOf('**all**', kills)}

Most duplicates for one kill and one integration: ${most}. Messages that came again with another \`Idempotency-Key\` or content, or shared their key with another: ${mismatches}.`);
  return kills.every(({ lost }) => lost === 0) && most <= ALERTS && mismatches === 0;
};

const [first, second, several] = await Promise.all([
  run(Math.ceil(KILLS / 2), 1, 1),
  run(Math.floor(KILLS / 2), 1, 2),
  run(Math.ceil(KILLS / 5), 3, 3),
]);
console.log(`Before each \`kill -9\`, ${ALERTS} alerts fire or resolve, each with a message of its own. A change is posted again only if Quorate hadn't acknowledged it.
A message is lost unless the receiver answered a request with it. Every further request with it is a duplicate, even if the first wasn't answered.
Where a kill landed is read from the database that it left, and from the receiver.`);
const results = [report('One integration', [...first, ...second]), report('Three integrations', several)];
console.log('\nA kill repeats only the messages in flight: at most one for each group.');
process.exitCode = results.every(Boolean) ? 0 : 1;
