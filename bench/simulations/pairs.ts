import { pairText, playPair } from './world/pairs.ts';

/** Judges the causes and steps that are shown for pairs of faults. `npm run prove -- pairs [SEEDS] [FIRST SEED]` */
const [seeds = 2000, first = 1] = process.argv.slice(2).map(Number);

let [wrong, twofold] = [0, 0];
for (let seed = first; seed < first + seeds; seed += 1) {
  const outcome = await playPair(seed);
  if (outcome.mistakes.length > 0 || seeds === 1) console.error(pairText(outcome));
  wrong += Number(outcome.mistakes.length > 0);
  twofold += Number(outcome.causes > 1);
}
console.log(`${seeds} pairs of faults, ${twofold} with several named causes, ${wrong} with a mistake`);
process.exitCode = Number(wrong > 0);
