// Preloaded into each thread. Both clocks skip an hour at each time in the JSON file SKIPPED_HOURS, as if the process had slept.
const { readFileSync } = require('node:fs');

const HOUR_MS = 3_600_000;
const [wall, mono] = [Date.now, performance.now.bind(performance)];
let times = [];

const skippedMs = () => HOUR_MS * times.filter((at) => at <= wall()).length;
Date.now = () => wall() + skippedMs();
performance.now = () => mono() + skippedMs();

// The times are written well ahead, so that all threads skip together.
const read = () => (times = JSON.parse(readFileSync(process.env.SKIPPED_HOURS, 'utf8')));
read();
setInterval(read, 5000).unref();
