import { closeSync, openSync, rmSync, statSync, truncateSync, writeSync } from 'node:fs';

const PAGE_BYTES = 4096;

/** Overwrites a page of a file with zeros, counting from 0. The file keeps its size. */
export const zeroPage = (file: string, page: number): void => {
  const zeros = Buffer.alloc(Math.min(PAGE_BYTES, statSync(file).size - page * PAGE_BYTES));
  const handle = openSync(file, 'r+');
  writeSync(handle, zeros, 0, zeros.length, page * PAGE_BYTES);
  closeSync(handle);
};

/** What disks, crashes and people do to files. */
export const DAMAGES: Readonly<Record<string, (file: string) => void>> = {
  missing: (file) => rmSync(file),
  empty: (file) => truncateSync(file),
  cut: (file) => truncateSync(file, Math.floor(statSync(file).size / 2)),
  'one page zeroed': (file) => zeroPage(file, Math.floor(statSync(file).size / 2 / PAGE_BYTES)),
};
