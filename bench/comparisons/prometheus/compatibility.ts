import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

const EXPRESSIONS = 100_000;

/** The folder of a newer Prometheus than the installed one. Quorate behaves like version 3, and distributions have 2. */
const NEWEST = process.env.NEWEST_PROMETHEUS;

/**
 * Runs another comparison, which prints to our output.
 * @param newest the programs that are taken from `NEWEST_PROMETHEUS`
 * @returns whether it passed
 */
const passes = async (newest: readonly string[], script: string, ...args: string[]): Promise<boolean> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'programs-'));
  try {
    if (NEWEST !== undefined)
      for (const name of newest) symlinkSync(path.resolve(NEWEST, name), path.join(folder, name));
    const child = spawn(
      process.execPath,
      ['--conditions=react-server', path.join(import.meta.dirname, '..', script), ...args],
      { stdio: 'inherit', env: { ...process.env, PATH: `${folder}${path.delimiter}${process.env.PATH}` } },
    );
    const [code]: unknown[] = await once(child, 'exit');
    return code === 0;
  } finally {
    rmSync(folder, { recursive: true });
  }
};

/** Sends both the requests of Grafana and of the installed `promtool`. @returns whether every difference has a reason */
export const compareRequests = (): Promise<boolean> => passes(['prometheus'], 'promtool/main.ts');

/** Sends both random expressions. @returns whether every difference has a reason */
export const compareExpressions = async (): Promise<boolean> => {
  console.log('```text');
  const isExplained = await passes(['prometheus', 'promtool'], 'promql/main.ts', String(EXPRESSIONS));
  console.log('```');
  return isExplained;
};
