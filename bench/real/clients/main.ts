import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';

import { FROM_SOURCE } from '#bench/harness/cluster/quorate.ts';
import { startProduct } from '#bench/harness/product.ts';
import { startReceiver } from '#bench/harness/receiver.ts';
import { ALERT_MS } from '#bench/real/conformance/outcome.ts';
import { noticesOf, notifyAtOnce } from '#bench/real/conformance/notices.ts';
import type { Ms } from '#lib/model/time.ts';
import type { ClustersDto } from '#lib/status/schema.ts';

import { DATABASES } from './database.ts';
import { stageOf } from './stage.ts';
import { usual, WORKLOADS } from './workloads.ts';

/**
 * Runs each workload on a server of its own, which one Quorate with default settings watches. Those that stop clients must page
 * in time and say why. No other may page.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { workload: { type: 'string', multiple: true }, built: { type: 'boolean', default: false } },
});

const BEFORE_MS: Ms = 25_000;
const WATCHED_MS: Ms = 45_000;
/** Two cores carry this many servers. */
const AT_ONCE = 9;

/** @returns whether Quorate was right about all */
const runAll = async (program: string, names: readonly string[]): Promise<boolean> => {
  const trials = [];
  for (const [name, workload] of Object.entries(WORKLOADS).filter(([each]) => names.includes(each))) {
    const database = await DATABASES[program]?.start(workload);
    if (database !== undefined) trials.push({ name, workload, database, stage: stageOf(database) });
  }
  const receiver = await startReceiver();
  const clusters = trials.map(({ name, database }) => ({ name, ...database.cluster }));
  const product = await startProduct({
    config: JSON.stringify({ clusters, notify: notifyAtOnce(receiver.url) }),
    ...(!values.built && { command: FROM_SOURCE }),
  });
  for (const { workload, stage } of trials) (workload.before ?? usual)(stage);
  await pause(BEFORE_MS);
  const from = Date.now();
  for (const { workload, stage } of trials) Promise.resolve(workload.begin(stage)).catch(() => undefined);
  await pause(WATCHED_MS);
  const shown = await product.get<ClustersDto>('/api/clusters');
  await Promise.all([product.stop(), receiver.stop()]);
  let areRight = true;
  for (const { name, workload, database, stage } of trials) {
    const { sentence, summary } = shown.clusters.find(({ id }) => id === name)?.verdict ?? {};
    const said = [sentence, ...(summary?.cause ?? []), summary?.next]
      .flatMap((each) => each?.text ?? [])
      .join(' ');
    const page = noticesOf(receiver.received, name).find(({ severity }) => severity === 'critical');
    const afterMs = page === undefined ? Infinity : page.at - from;
    const isRight =
      workload.says === null
        ? page === undefined
        : afterMs > 0 && afterMs <= ALERT_MS && workload.says.test(said);
    const alert = page === undefined ? 'no page' : `${page.name} after ${Math.round(afterMs / 1000)} s`;
    console.log(`| ${program} | ${name} | ${isRight ? '' : 'WRONG: '}${alert} | ${said} |`);
    areRight &&= isRight;
    stage.end();
    await database.stop();
  }
  return areRight;
};

console.log('| database | workload | critical alert | the page |\n| --- | --- | --- | --- |');
let areRight = true;
for (const program of positionals.length > 0 ? positionals : Object.keys(DATABASES)) {
  if (DATABASES[program]?.isThere !== true) {
    console.log(
      `| ${program} | skipped: it isn’t installed, or none of ${Object.keys(DATABASES).join(', ')} |`,
    );
    areRight &&= positionals.length === 0;
    continue;
  }
  const names = Object.entries(WORKLOADS)
    .filter(
      ([name, { only }]) =>
        (only === undefined || only === program) && (values.workload?.includes(name) ?? true),
    )
    .map(([name]) => name);
  for (let i = 0; i < names.length; i += AT_ONCE)
    areRight = (await runAll(program, names.slice(i, i + AT_ONCE))) && areRight;
}
process.exit(areRight ? 0 : 1);
