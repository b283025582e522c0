// Loaded into every thread of a release that is recorded. Its clock is behind while a file exists, so that a block of
// samples is due as soon as that file is deleted.
const { existsSync } = require('node:fs');

const BEHIND_MS = 35 * 60_000;
const now = Date.now;
let isBehind = true;
Date.now = () => {
  isBehind &&= existsSync(process.env.CLOCK_BEHIND_WHILE);
  return now() - (isBehind ? BEHIND_MS : 0);
};
