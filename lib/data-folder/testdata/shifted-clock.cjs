// Loaded into every thread. It shifts the wall clock by the milliseconds in a file, which may change meanwhile.
const { readFileSync } = require('node:fs');

const now = Date.now;
Date.now = () => now() + Number(readFileSync(process.env.CLOCK_SHIFT_FILE, 'utf8'));
