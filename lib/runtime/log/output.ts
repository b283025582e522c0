import { constants, openSync, writeSync } from 'node:fs';

const MAX_WAITING_BYTES = 1024 * 1024;
const RETRY_MS = 250;

/** Node.js makes pipes and sockets non-blocking, but would wait for a terminal that was paused with Ctrl-S. */
const nonBlockingStderr = (): number => {
  const { fd, isTTY } = process.stderr;
  try {
    return isTTY
      ? openSync('/proc/self/fd/2', constants.O_WRONLY | constants.O_NONBLOCK | constants.O_NOCTTY)
      : fd;
  } catch {
    return fd; // not Linux, or the terminal of another user
  }
};

/**
 * Returns a function that writes a line to standard error at once. It neither throws nor waits for a reader, as pino's
 * own destination does. While the output is blocked, full or closed, 1 MiB of lines wait and the rest is dropped.
 * @param onDropped gets their number when the output works again
 */
export const openOutput = (onDropped: (lines: number) => void): ((line: string) => void) => {
  const fd = nonBlockingStderr();
  const waiting: Buffer[] = [];
  let [bytes, dropped] = [0, 0];
  const flush = (): void => {
    try {
      for (let [line] = waiting; line !== undefined; [line] = waiting) {
        const written = writeSync(fd, line);
        bytes -= written;
        if (written < line.length) waiting[0] = line.subarray(written);
        else waiting.shift();
      }
    } catch {
      setTimeout(flush, RETRY_MS).unref();
      return;
    }
    const lines = dropped;
    dropped = 0;
    if (lines > 0) onDropped(lines);
  };
  return (line) => {
    if (bytes > MAX_WAITING_BYTES) {
      dropped += 1;
      return;
    }
    bytes += Buffer.byteLength(line);
    if (waiting.push(Buffer.from(line)) === 1) flush();
  };
};
