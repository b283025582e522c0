import { setTimeout as pause } from 'node:timers/promises';

import { median, shareOfCore, shown, startQuorate } from './peers.ts';

const ROUNDS = 3;
const ROUND_MS = 30_000;
const WARM_UP_MS = 60_000;

/** Measures the CPU while nothing is monitored. Prints a table. @returns true: there is no goal */
export const measureIdle = async (): Promise<boolean> => {
  const quorate = await startQuorate('');
  try {
    await pause(WARM_UP_MS);
    const percents: number[] = [];
    for (let round = 0; round < ROUNDS; round += 1)
      percents.push(100 * (await shareOfCore(quorate, ROUND_MS)));
    console.log('| Load | % of a core | Median |\n| --- | ---: | ---: |');
    console.log(`| None | ${shown(percents)} | ${median(percents).toFixed(2)} |`);
    return true;
  } finally {
    await quorate.stop();
  }
};
