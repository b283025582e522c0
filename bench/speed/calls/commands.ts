import { execFile } from 'node:child_process';
import { writeFile } from 'node:fs/promises';
import path from 'node:path';

import { freePort } from '#bench/harness/ports.ts';
import { ROOT } from '#lib/runtime/installation.ts';

import { COMMANDS } from '../../../bin/commands.ts';
import { uncallable } from './call.ts';
import type { Call } from './call.ts';
import type { Installation } from './installation.ts';

const LEFT_OUT: Readonly<Record<string, string>> = {
  serve: 'doesn’t end; `large-start` and `year` time its start',
  observe: 'doesn’t end',
  restore: 'replaces all data',
  'copy-state': 'needs PostgreSQL and a stopped instance',
  'recover-admin': 'needs a stopped instance',
};
/** These exit codes are answers, such as "a cluster is unavailable". */
const ANSWERS = new Set([3, 4]);

/** A call of each command, as a process of its own. */
export const commandCalls = async ({ product, folder, sink, spare }: Installation): Promise<Call[]> => {
  const file = async (name: string, text: string): Promise<string> => {
    await writeFile(path.join(folder, name), text);
    return path.join(folder, name);
  };
  const config = path.join(product.dataDir, 'quorate.yml');
  const server = ['--config', config, '--data', folder, '--listen', `127.0.0.1:${await freePort()}`];
  const reserve = ['--node', spare, '--force'];
  const printed = new Map<string, string>();
  const args: Readonly<Record<string, () => readonly string[] | Promise<readonly string[]>>> = {
    doctor: () => server,
    'check-start': () => server,
    'check-config': () => [config],
    'check-rules': async () => [
      await file('rules.yml', 'groups: [{ name: x, rules: [{ record: x, expr: up }] }]'),
    ],
    'test-rules': async () => [await file('tests.yml', 'tests: []')],
    import: async () => [await file('checks.txt', `tcp://${sink}`), '--dry-run'],
    backup: () => [path.join(folder, 'backup.tar')],
    'ok-to-stop': () => ['--node', spare],
    'maintenance run': () => [...reserve, '--grace', '1s', '--', 'true'],
    'maintenance begin': () => reserve,
    'maintenance end': () => [printed.get('maintenance begin')?.trim() ?? ''],
    demo: () => ['list'],
  };
  return Object.entries(COMMANDS).map(([name, { options }]) =>
    LEFT_OUT[name] === undefined
      ? {
          name: `command ${name}`,
          isOnce: /^(?:backup|doctor|maintenance (?!list))/.test(name),
          run: async () => {
            const words = [
              process.env.QUORATE ?? 'bin/quorate.ts',
              ...name.split(' '),
              ...(options.includes('url') ? ['--url', product.url] : []),
              ...((await args[name]?.()) ?? []),
            ];
            const env = { ...process.env, QUORATE_DEFAULT_CANARIES: 'off' };
            const { promise, resolve, reject } = Promise.withResolvers<{ size: number }>();
            execFile(
              process.execPath,
              words,
              { cwd: ROOT, env, maxBuffer: Infinity },
              (error, out, problems) => {
                printed.set(name, out);
                // The doctor rightly reports the members that are down.
                if (error === null || ANSWERS.has(Number(error.code)) || name === 'doctor')
                  resolve({ size: out.length });
                else reject(new Error(`exit code ${error.code}: ${problems.slice(0, 100)}`));
              },
            );
            return promise;
          },
        }
      : uncallable(`command ${name}`, LEFT_OUT[name]),
  );
};
