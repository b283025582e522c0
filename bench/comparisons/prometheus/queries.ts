import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

import { z } from 'zod';

import { freePort } from '#bench/harness/ports.ts';
import { startProgram } from '#bench/harness/program.ts';
import type { Ms } from '#lib/model/time.ts';

import { cpuOf, serve } from './peers.ts';
import { QUERIES } from './query-set.ts';
import type { Query } from './query-set.ts';

const GOAL = { sum: 0.5, worst: 1.5 };
const TARGETS = 1100;
const STEP_MS: Ms = 10_000;
const SCRAPED_MS: Ms = 300_000;
/** Both servers collect garbage every second or two, which a shorter time would leave out. */
const QUERY_CPU_MS = 1500;

const configOf = (port: string | null): string => {
  const groups = Array.from({ length: port === null ? 0 : TARGETS }, (_, i) => ({
    targets: [`127.0.0.1:${port}`],
    labels: { __metrics_path__: `/${i}`, instance: `i-${i}`, job: `job-${i % 10}` },
  }));
  return JSON.stringify({
    global: { scrape_interval: `${STEP_MS}ms` },
    scrape_configs: [{ job_name: 'load', static_configs: groups }],
  });
};

/** Both take the same file and flags. */
const start = async (folder: string, [program = '', ...args]: readonly string[]) => {
  const address = `127.0.0.1:${await freePort()}`;
  const flags = [
    `--config.file=${folder}/config.yml`,
    `--storage.tsdb.path=${folder}/${path.basename(program)}`,
    `--web.listen-address=${address}`,
  ];
  const server = startProgram([program, ...args, ...flags], {
    env: { ...process.env, QUORATE_DEFAULT_CANARIES: 'off' },
  });
  const url = `http://${address}`;
  await server.ready(`${url}/-/ready`);
  return { url, pid: server.pid, reload: () => server.signal('SIGHUP'), stop: () => server.stop('SIGTERM') };
};
type Server = Awaited<ReturnType<typeof start>>;

const seconds = (at: Ms): string => String(at / 1000);

const send = async ({ url }: Server, { text, isRange }: Query, at: Ms): Promise<string> => {
  const parameters =
    isRange === true
      ? { query: text, start: seconds(at - SCRAPED_MS), end: seconds(at), step: seconds(STEP_MS) }
      : { query: text, time: seconds(at) };
  const address = `${url}/api/v1/${isRange === true ? 'query_range' : 'query'}`;
  const options = {
    method: 'POST',
    headers: { 'accept-encoding': 'identity' }, // compares queries, not compression
    body: new URLSearchParams(parameters),
  };
  // The connection may be closed at this moment, because the other server was measured for a while.
  const response = await fetch(address, options).catch(() => fetch(address, options));
  return response.text();
};

const AnswerSchema = z.object({ data: z.object({ result: z.array(z.unknown()) }) });

/** The process's CPU in milliseconds, for the first time and on average afterwards. */
const costOf = async (server: Server, query: Query, at: Ms) => {
  const cpuMs = (): number => cpuOf(server) * 1000;
  const before = cpuMs();
  const answer = await send(server, query, at);
  const after = cpuMs();
  let repeats = 0;
  for (; repeats < 3 || cpuMs() - after < QUERY_CPU_MS; repeats += 1) await send(server, query, at);
  return {
    first: after - before,
    again: (cpuMs() - after) / repeats,
    series: AnswerSchema.parse(JSON.parse(answer)).data.result.length,
  };
};

const compare = async (
  title: string,
  [ours, theirs]: readonly [Server, Server],
  at: Ms,
): Promise<boolean> => {
  console.log(
    `\n| ${title} | CPU ms, Quorate | Prometheus | Ratio | First time | Series |\n| --- | ---: | ---: | ---: | ---: | ---: |`,
  );
  let [ownSum, otherSum, worst, areAlike] = [0, 0, 0, true];
  let [ownFirst, otherFirst] = [0, 0];
  for (const query of QUERIES) {
    const [own, other] = [await costOf(ours, query, at), await costOf(theirs, query, at)];
    const ratio = own.again / other.again;
    [ownSum, otherSum, worst] = [ownSum + own.again, otherSum + other.again, Math.max(worst, ratio)];
    [ownFirst, otherFirst] = [ownFirst + own.first, otherFirst + other.first];
    areAlike &&= own.series === other.series && own.series > 0;
    console.log(
      `| \`${query.text}\`${query.isRange === true ? ', range' : ''} | ${own.again.toFixed(1)} | ${other.again.toFixed(1)} | ${ratio.toFixed(2)} | ${own.first.toFixed(0)} / ${other.first.toFixed(0)} | ${own.series} / ${other.series} |`,
    );
  }
  const ratio = ownSum / otherSum;
  console.log(
    `| Sum | ${ownSum.toFixed(0)} | ${otherSum.toFixed(0)} | ${ratio.toFixed(2)}, worst ${worst.toFixed(2)} | ${(ownFirst / otherFirst).toFixed(2)} | |`,
  );
  return areAlike && ratio <= GOAL.sum && worst <= GOAL.worst;
};

/** Both scrape the same targets, and answer the same queries. Prints three tables. @returns whether the goals are met */
export const compareQueries = async (): Promise<boolean> => {
  await using running = new AsyncDisposableStack();
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-queries-'));
  running.defer(() => rmSync(folder, { recursive: true, force: true }));
  const targets = running.adopt(await serve('query-targets.ts'), (each) => each.stop());
  const run = async (...command: string[]): Promise<Server> =>
    running.adopt(await start(folder, command), (each) => each.stop());
  const startBoth = async () =>
    [await run(process.execPath, 'bin/quorate.ts', 'serve'), await run('prometheus')] as const;

  writeFileSync(`${folder}/config.yml`, configOf(targets.line));
  const servers = await startBoth();
  await pause(SCRAPED_MS + STEP_MS);
  const at = Date.now();
  const results = [await compare('While scraping', servers, at)];
  writeFileSync(`${folder}/config.yml`, configOf(null));
  for (const server of servers) server.reload();
  await pause(4 * STEP_MS);
  results.push(await compare('After the targets are gone', servers, at));
  await Promise.all(servers.map((server) => server.stop()));
  results.push(await compare('After a restart', await startBoth(), at));
  return results.every(Boolean);
};
