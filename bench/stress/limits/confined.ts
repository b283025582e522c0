import { mkdirSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import path from 'node:path';

/** Node's arguments for a Quorate that starts after a shell command, in the same process. */
export const serveAfter = (command: string): string[] => {
  const shell = JSON.stringify([
    'sh',
    '-c',
    `${command} && exec "$0" bin/quorate.ts serve "$@"`,
    process.execPath,
  ]);
  return ['-e', `process.execve('/bin/sh', [...${shell}, ...process.argv.slice(1)], process.env)`, '--'];
};

/** Creates a memory cgroup within that of this process. @throws Error if this machine doesn't allow it */
export const createMemoryCap = (bytes: number): { readonly join: string; readonly remove: () => void } => {
  const own = readFileSync('/proc/self/cgroup', 'utf8');
  const version1 = /:memory:(.*)/.exec(own)?.[1];
  const parent = version1 === undefined ? (/^0::(.*)/m.exec(own)?.[1] ?? '') : `memory${version1}`;
  const folder = path.join('/sys/fs/cgroup', parent, `quorate-${process.pid}`);
  const remove = (): void => rmdirSync(folder);
  mkdirSync(folder);
  try {
    writeFileSync(
      path.join(folder, version1 === undefined ? 'memory.max' : 'memory.limit_in_bytes'),
      String(bytes),
    );
  } catch (cause) {
    remove();
    throw cause;
  }
  return { join: `echo $$ > '${folder}/cgroup.procs'`, remove };
};
