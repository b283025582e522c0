import { spawnSync } from 'node:child_process';

import { startAlertmanager } from '#bench/harness/alertmanager.ts';

import { COMMANDS, CONFIG } from './commands.ts';
import type { Command } from './commands.ts';
import { startQuorate } from './programs.ts';
import { reasonOf } from './reasons.ts';

const HOUR_MS = 3_600_000;
const UUID = /[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/g;
const TIME = /\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(?:Z| UTC)/g;

/** Runs commands against one program. Its outputs have the silence ids numbered, and times relative to the start. */
const createSession = (url: string, start: number) => {
  const ids: string[] = [];
  const argumentOf = (word: string): string =>
    word
      .replace(/^\$(\d)$/, (_all, number: string) => ids[Number(number) - 1] ?? '')
      .replace(/(?<==)([+-]\d)h$/, (_all, hours: string) =>
        new Date(start + Number(hours) * HOUR_MS).toISOString(),
      );
  const run = (command: Command): { status: number | null; stdout: string; stderr: string } => {
    const [own = '', source] = command.split(' < ');
    const input = source === undefined ? '' : run(source).stdout;
    const args = [`--alertmanager.url=${url}`, ...own.split(' ').map(argumentOf)];
    return spawnSync('amtool', args, { input, encoding: 'utf8', env: { ...process.env, TZ: 'UTC' } });
  };
  const idOf = (id: string): string => {
    if (!ids.includes(id)) ids.push(id);
    return `$${ids.indexOf(id) + 1}`;
  };
  // The script takes less than half an hour, and each program reads its own clock.
  const timeOf = (text: string): string =>
    `${Math.floor((Date.parse(text) - start + 60_000) / (HOUR_MS / 2)) / 2}h`;
  return (command: Command): string => {
    const { status, stdout, stderr } = run(command);
    return `${stdout}${stderr}exit ${status}`.replaceAll(UUID, idOf).replaceAll(TIME, timeOf);
  };
};

/**
 * Runs the script against Quorate and Alertmanager, and prints a section of the report.
 * @returns the number of commands whose outputs differ without a reason
 */
export const compareAmtool = async (isBuilt: boolean): Promise<number> => {
  await using started = new AsyncDisposableStack();
  const quorate = started.adopt(
    await startQuorate(CONFIG, isBuilt),
    async (product) => void (await product.stop()),
  );
  const alertmanager = started.adopt(await startAlertmanager(CONFIG), (program) => program.stop());
  const start = Math.floor(Date.now() / 1000) * 1000;
  const [own, other] = [createSession(quorate.url, start), createSession(alertmanager.url, start)];
  const differing = COMMANDS.map((command) => ({
    command,
    ours: own(command),
    theirs: other(command),
  })).filter(({ ours, theirs }) => ours !== theirs);
  const byReason = Map.groupBy(differing, reasonOf);
  const unexplained = byReason.get(null) ?? [];
  console.log(`## amtool

Output and exit code are compared, after replacing silence ids by their order and rounding times to half an hour.

**${COMMANDS.length} commands: ${COMMANDS.length - differing.length} are the same, ${differing.length - unexplained.length} differ for the reasons below, ${unexplained.length} without a reason.**
`);
  for (const [reason, cases] of byReason)
    if (reason !== null)
      console.log(
        `- ${reason} (${cases.length}: ${cases.map(({ command }) => `\`${command}\``).join(', ')})`,
      );
  for (const { command, ours, theirs } of unexplained)
    console.log(`\n\`\`\`text\namtool ${command}\nQuorate:\n${ours}\nAlertmanager:\n${theirs}\n\`\`\``);
  return unexplained.length;
};
