import { createWriteStream } from 'node:fs';
import type { WriteStream } from 'node:fs';

import { RARE_TASK, taskFailed } from './task-failures.ts';

/** Lines that wait for a slow disk; beyond it, they are dropped. */
const MAX_WAITING_BYTES = 1024 * 1024;

/** The log files that this thread has open. */
const open = new Map<string, WriteStream>();

const streamOf = (file: string): WriteStream => {
  const known = open.get(file);
  if (known !== undefined) return known;
  const stream = createWriteStream(file, { flags: 'a' });
  stream.once('error', (cause) => {
    taskFailed(`writing ${file}`, cause, RARE_TASK);
    stream.destroy();
  });
  open.set(file, stream);
  return stream;
};

/**
 * Appends an entry to a log file, as one line of JSON with the fields of Prometheus's logs.
 * @param file null: there is no such log
 */
export const writeJsonLog = (
  file: string | null,
  level: 'INFO' | 'ERROR',
  msg: string,
  fields: object,
): void => {
  if (file === null) return;
  const stream = streamOf(file);
  if (stream.destroyed || stream.writableLength > MAX_WAITING_BYTES) return;
  stream.write(`${JSON.stringify({ time: new Date().toISOString(), level, msg, ...fields })}\n`);
};

/** Opens all log files again when they are next used, because they may have been rotated. */
export const reopenJsonLogs = (): void => {
  for (const stream of open.values()) stream.end();
  open.clear();
};
