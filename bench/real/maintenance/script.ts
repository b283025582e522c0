import { spawn } from 'node:child_process';
import { once } from 'node:events';
import path from 'node:path';

import { eventually } from '#bench/harness/wait.ts';
import { ROOT } from '#lib/runtime/installation.ts';

const PROGRAM = path.join(ROOT, 'bin/quorate.ts');

/** A command that lets its caller do the work: it prints "working", and exits with the code that it then reads. */
export const WORK = ['--', 'sh', '-c', 'echo working; read code; exit "$code"'];

export type Script = ReturnType<typeof startScript>;

/** Runs the real program. @param line its first arguments, separated by spaces */
export const startScript = (url: string, line: string, ...more: readonly string[]) => {
  const child = spawn(process.execPath, [PROGRAM, `--url=${url}`, ...line.split(' '), ...more]);
  const output = { stdout: '', stderr: '' };
  for (const name of ['stdout', 'stderr'] as const)
    child[name].setEncoding('utf8').on('data', (text: string) => (output[name] += text));
  return {
    child,
    output,
    exited: once(child, 'close').then(() => child.exitCode),
    says: (pattern: RegExp, withinMs?: number): Promise<boolean> =>
      eventually(String(pattern), () => pattern.test(output.stdout + output.stderr), withinMs).catch(() => {
        throw new Error(`"${line}" didn’t say ${pattern}, but:\n${output.stderr}`);
      }),
    /** Ends `WORK`. */
    finish: (code = 0): void => void child.stdin.end(`${code}\n`),
  };
};
