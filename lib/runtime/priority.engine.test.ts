import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { Worker } from 'node:worker_threads';

/** The nice value of the calling thread (proc(5): field 19, counted after the name, which may contain spaces). */
const niceHere = (): number =>
  Number(readFileSync('/proc/thread-self/stat', 'utf8').split(') ').at(-1)?.split(' ')[16]);

test(
  'lowers the priority of the calling thread only, and never raises it',
  { skip: process.platform !== 'linux' },
  async () => {
    const before = niceHere();
    const nice = Math.min(19, before + 7);
    const code = `
    const { lowerPriority } = await import(${JSON.stringify(new URL('./priority.ts', import.meta.url).href)});
    const { readFileSync } = await import('node:fs');
    const { parentPort } = await import('node:worker_threads');
    lowerPriority(${nice});
    lowerPriority(${before});
    parentPort.postMessage(readFileSync('/proc/thread-self/stat', 'utf8').split(') ').at(-1).split(' ')[16]);`;
    const worker = new Worker(new URL(`data:text/javascript,${encodeURIComponent(code)}`));
    const inWorker = await new Promise((resolve, reject) =>
      worker.once('message', resolve).once('error', reject),
    );
    await worker.terminate();
    assert.equal(Number(inWorker), nice);
    assert.equal(niceHere(), before);
  },
);
