import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import type { TestContext } from 'node:test';

import { administer } from '#bench/harness/mysql.ts';
import { freePort } from '#bench/harness/ports.ts';
import { startProgram } from '#bench/harness/program.ts';
import { awaitServer, commandOf } from '#bench/harness/replicated-mysql.ts';
import type { Flavor } from '#bench/harness/replicated-mysql.ts';

export const startMysql = async (t: TestContext, flavor: Flavor, id: number) => {
  const folder = mkdtempSync(`${tmpdir()}/quorate-mysql-`);
  const port = await freePort();
  const program = startProgram([
    ...(await commandOf(flavor, { address: '127.0.0.1', folder }, id)),
    `--port=${port}`,
    '--skip-name-resolve',
  ]);
  t.after(() => program.stop().then(() => rmSync(folder, { recursive: true })));
  await awaitServer({ folder });
  return {
    folder,
    port,
    stop: program.stop,
    node: `127.0.0.1:${port}`,
    run: (...statements: string[]) => administer({ folder }, statements),
  };
};
