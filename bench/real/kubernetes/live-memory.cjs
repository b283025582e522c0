// Preloaded into each thread. Writes what is left after a collection to a file of its own in the folder LIVE_MEMORY.
const { writeFileSync } = require('node:fs');
const { setFlagsFromString } = require('node:v8');
const { runInNewContext } = require('node:vm');
const { threadId } = require('node:worker_threads');

setFlagsFromString('--expose-gc');
const collect = runInNewContext('gc');

setInterval(() => {
  collect();
  const { heapUsed, external } = process.memoryUsage();
  writeFileSync(`${process.env.LIVE_MEMORY}/${process.pid}-${threadId}`, String(heapUsed + external));
}, 20_000).unref();
