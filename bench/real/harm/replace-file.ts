import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

/** Gives a file of the system another text, but only in the mount namespace of this proof, and until it is disposed. */
export const replaceFile = (file: string, text: string): Disposable => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-file-'));
  const own = path.join(folder, path.basename(file));
  writeFileSync(own, text);
  execFileSync('mount', ['--bind', own, file]);
  return {
    [Symbol.dispose]: () => {
      execFileSync('umount', ['--lazy', file]);
      rmSync(folder, { recursive: true });
    },
  };
};
