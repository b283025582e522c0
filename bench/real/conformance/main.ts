import { readdirSync, rmSync } from 'node:fs';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { missingFor, versionOf } from '#bench/harness/cluster/cluster.ts';
import { createSecrets } from '#bench/harness/cluster/secrets.ts';
import type { Secured } from '#bench/harness/cluster/secured-system.ts';
import { NFT } from '#bench/harness/hosts.ts';
import { enterNamespace, isInNamespace } from '#bench/harness/namespace.ts';
import { STRACE } from '#bench/harness/slow-disk.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { NODE_EXPORTER } from './approach.ts';
import { FAULTS } from './faults.ts';
import type { Fault } from './faults.ts';
import { LIMIT_FAULT, runLimitTrial } from './limit-trial.ts';
import type { Finding, Outcome } from './outcome.ts';
import { readRecordings, writeRecordings } from './recording.ts';
import type { Recording } from './recording.ts';
import { recordAgain } from './responses-trial.ts';
import { readResults, writeResults } from './results.ts';
import type { Results } from './results.ts';
import { say, startCluster } from './scene.ts';
import type { Cluster } from './scene.ts';
import { runTrial } from './trial.ts';

/**
 * Gives real systems the same faults, and judges Quorate by the writes of each system's own client. It prints a table, and
 * to standard error what the client and Quorate saw.
 *
 * `node bench/real/conformance/main.ts etcd --fault stalled-disk` runs the faults whose names begin so on one system, with Quorate from
 * source. `--built` uses the build. `--save` also stores the results for the manual, and the responses that `replay.long.test.ts`
 * lacks. `--responses` only records again, without any Quorate, and takes the faults in the order of the arguments.
 */
const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    fault: { type: 'string', multiple: true },
    built: { type: 'boolean', default: false },
    save: { type: 'boolean', default: false },
    responses: { type: 'boolean', default: false },
  },
});

const FOLDER = path.join(import.meta.dirname, 'systems');
const SYSTEMS = readdirSync(FOLDER).map((file) => path.basename(file, '.ts'));
const HEAD = values.responses
  ? ['system', 'fault', 'seconds', 'failed writes', 'log lines']
  : ['system', 'fault', 'longest gap in writes', 'with the write check', 'without'];

const refuse = (problem: string): never => {
  console.error(problem);
  process.exit(2);
};
const ALL = [...FAULTS, LIMIT_FAULT];
const starts = values.fault ?? [''];
if (positionals.some((name) => !SYSTEMS.includes(name))) refuse(`The systems are ${SYSTEMS.join(', ')}.`);
if (starts.some((start) => ALL.every(({ name }) => !name.startsWith(start))))
  refuse(`--fault takes ${ALL.map(({ name }) => name).join(', ')}.`);
if (values.save && values.responses) refuse('--responses stores its recordings without --save.');
const chosen = values.responses
  ? new Set(starts.flatMap((start) => ALL.filter(({ name }) => name.startsWith(start))))
  : ALL.filter(({ name }) => starts.some((start) => name.startsWith(start)));
if (values.save && !values.built) refuse('--save needs --built.');
enterNamespace(true);
if (!isInNamespace()) refuse('The suite creates network namespaces. Run it as root.');

const print = (cells: readonly string[]): void => console.log(`| ${cells.join(' | ')} |`);
const cellOf = ({ alert, warning, mistakes }: Finding): string =>
  [
    ...(warning === undefined ? [] : [`${warning.name} ${warning.seconds} s before`]),
    alert === null ? 'no critical alert' : `${alert.name} after ${alert.seconds} s`,
    ...mistakes.map((mistake) => `WRONG: ${mistake}`),
  ].join('; ');

/** Adds to what is stored for the same version, so that single faults can be run again. */
const save = (
  file: string,
  run: Omit<Results, 'outcomes'>,
  fault: Pick<Fault, 'name'>,
  outcome: Outcome,
  recording: Recording | null,
): void => {
  const stored = readResults().get(file);
  const isSame = stored?.tried === run.tried;
  if (recording !== null || !isSame)
    writeRecordings(file, {
      ...(isSame && readRecordings(file)),
      ...(recording !== null && { [fault.name]: recording }),
    });
  // Without a new recording, the grades still hold.
  const grades = isSame &&
    recording === null &&
    stored.explanations !== undefined && { explanations: stored.explanations };
  writeResults(file, {
    ...run,
    outcomes: { ...(isSame && stored.outcomes), [fault.name]: outcome },
    ...grades,
  });
};

/** Replaces one recording. The stored outcome and grade stay. */
const saveRecording = (file: string, tried: string, { name }: Fault, recording: Recording): void => {
  writeRecordings(file, { ...readRecordings(file), [name]: recording });
  const { endMs, writes, logs = [] } = recording;
  const failed = writes.filter(({ isAccepted }) => !isAccepted);
  print([tried, name, ...[Math.round(endMs / 1000), failed.length, logs.length].map(String)]);
};

/** @returns whether all faults were staged, and Quorate was right with the write check */
const runSystem = async (file: string): Promise<boolean> => {
  const { secured } = (await import(`${FOLDER}/${file}.ts`)) as { secured: Secured }; // each file exports one
  const secrets = createSecrets();
  const system = secured(secrets);
  rmSync(secrets.folder, { recursive: true });
  const missing = missingFor({
    needs: {
      ...system.needs,
      [STRACE]: 'strace',
      [NFT]: 'nftables',
      [NODE_EXPORTER]: 'prometheus-node-exporter',
    },
  });
  if (missing.length > 0) {
    print([system.id, `skipped: needs ${missing.join(', ')}`]);
    return positionals.length === 0;
  }
  const { program = systemOf(system.id)?.name, variant } = system;
  const tried = `${program} ${versionOf(system)}${variant === undefined ? '' : `, ${variant}`}`;
  const isSame = readResults().get(file)?.tried === tried;
  if (values.responses && !isSame) {
    print([tried, 'skipped: the stored results aren’t of this version']);
    return false;
  }
  const stored = isSame ? readRecordings(file) : {};
  // A recorder costs as much as a third Quorate, so what `--responses` can replace is left to it.
  const needsRecording = ({ name, isUnrecorded, asksQuorate }: Fault): boolean =>
    values.save && isUnrecorded !== true && (stored[name] === undefined || asksQuorate === true);
  let isRight = true;
  let cluster: Cluster | null = null;
  for (const fault of chosen) {
    const { name } = fault;
    if ('inject' in fault && fault.appliesTo?.(system) === false) continue;
    try {
      if (values.responses) {
        const last = stored[name];
        if (last === undefined || !('inject' in fault) || fault.asksQuorate === true) continue;
        cluster ??= await startCluster(secured, values.built);
        if (await recordAgain(fault, cluster, last, (next) => saveRecording(file, tried, fault, next)))
          continue;
      } else {
        cluster ??= await startCluster(secured, values.built);
        const { outcome, recording, isHealthy } = await ('inject' in fault
          ? runTrial(fault, cluster, needsRecording(fault))
          : runLimitTrial(cluster));
        const gap = `${outcome.gapSeconds} s${outcome.isOutage ? ', an outage' : ''}`;
        print([tried, name, gap, cellOf(outcome.with), cellOf(outcome.without)]);
        if (values.save) save(file, { system: system.id, tried }, fault, outcome, recording);
        isRight &&= outcome.with.mistakes.length === 0;
        if (isHealthy) continue;
      }
    } catch (cause) {
      console.error(cause);
      print([tried, name, `NOT STAGED: ${messageOf(cause).split('\n')[0]}`]);
      isRight = false;
    }
    say('the cluster is replaced');
    await cluster?.stop();
    cluster = null;
  }
  await cluster?.stop();
  return isRight;
};

print(HEAD);
print(HEAD.map(() => '---'));
let areRight = true;
for (const name of positionals.length > 0 ? positionals : SYSTEMS)
  areRight = (await runSystem(name)) && areRight;
process.exit(areRight ? 0 : 1);
