import { judgeStops, playStops } from './world/stops.ts';
import type { Stop } from './world/stops.ts';

/** Compares the answers of `ok-to-stop` with what stopping does in simulated worlds. `npm run prove -- stops [QUESTIONS] [FIRST SEED]` */
const [wanted = 10_000, first = 1] = process.argv.slice(2).map(Number);
const ROUNDS = 8;

const questions: Stop[][] = [];
for (let seed = first; questions.length < wanted; seed += 1)
  questions.push(...(await playStops(seed, ROUNDS)));
const { allowed, wrong, leaderless, settled, refused } = judgeStops(questions.flat());
for (const [kind, stops] of Object.entries({ wrong, leaderless, refused }))
  for (const { text } of stops) console.error(`${kind}: ${text}`);
const share = 1 - refused.length / settled.length;
console.log(`${questions.length} questions, ${questions.flat().length} answers for clusters, ${allowed.length} of them yes
yes, and the quorum was lost: ${wrong.length}
yes, and a quorum was left, but no leader within 8 s: ${leaderless.length}
safe stops on settled, readable clusters: ${settled.length}, yes for ${(100 * share).toFixed(2)} %`);
process.exitCode = Number(wrong.length > 0 || !(share >= 0.99));
