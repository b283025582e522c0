// Replays pauses of real processes through the failure detector: `npm run prove -- pauses FILE`.
// FILE is JSON with `{ name: [[start in seconds, pause in seconds], …] }`, for example from the garbage collection logs of
// github.com/microsoft/gctoolkit-testdata. Each process is a new job with default settings that is probed every second.
// The 20% headroom of the detector's limit was chosen on those logs, so use others to judge it.
import { readFileSync } from 'node:fs';

import { z } from 'zod';

import { IntervalWindow } from '#lib/detection/suspicion/window.ts';
import { startNode } from '#lib/detection/testdata/node.ts';
import type { Ms } from '#lib/model/time.ts';
import { provisionalTimeout } from '#lib/probes/probe-result.ts';

const INTERVAL_MS = 1000;
const OVERDUE_MS = 900;
const EVALUATION_MS = 100;
const HOUR_MS = 3_600_000;
/** A process that pauses for longer is rightly called down. */
const ALIVE_MS = 30_000;
const LEVELS = [1, 2, 3, 4, 5, 6];

type Pauses = readonly (readonly [number, number])[];

/** Each response, with the time of its probe and the length of the pause that delayed it. */
function* responsesOf(pauses: Pauses): Generator<{ sentAt: Ms; at: Ms; pauseMs: Ms }> {
  let sentAt = Math.floor(pauses[0]?.[0] ?? 0) * 1000 - INTERVAL_MS;
  for (const [start, length] of pauses) {
    for (; sentAt < start * 1000; sentAt += INTERVAL_MS) yield { sentAt, at: sentAt, pauseMs: 0 };
    const at = (start + length) * 1000;
    if (at <= sentAt) continue;
    yield { sentAt, at, pauseMs: length * 1000 };
    sentAt = (Math.floor(at / INTERVAL_MS) + 1) * INTERVAL_MS;
  }
}

const quorate = { falseDowns: 0, limitsMs: 0 };
const cassandra = { falseDowns: 0, limitsMs: 0 };
const reached = LEVELS.map(() => 0);
let heartbeats = 0;

const replay = (pauses: Pauses): void => {
  const node = startNode({ address: 'jvm:80', liveness: 'jvm' });
  // Cassandra convicts at silence / mean / ln 10 > 8. Its mean starts at 2 s, and leaves out longer intervals.
  const intervals = new IntervalWindow(1000);
  intervals.push(2 * INTERVAL_MS);
  let decayAt = 0;
  for (const { sentAt, at, pauseMs } of responsesOf(pauses)) {
    const gapMs = node.silenceMs(at) ?? INTERVAL_MS;
    const limitMs = 8 * Math.LN10 * intervals.mean;
    heartbeats += 1;
    cassandra.limitsMs += limitMs;
    quorate.limitsMs += node.frozenDownAfterMs();
    if (gapMs <= 2 * INTERVAL_MS) intervals.push(gapMs);
    let isDown = false;
    for (let now = sentAt + OVERDUE_MS; now < at; now += EVALUATION_MS) {
      if ((now - sentAt) % INTERVAL_MS === OVERDUE_MS)
        node.failed(provisionalTimeout({ wall: () => now, mono: () => now }, 'no answer'), false);
      isDown = node.evaluate(now, false, false).state === 'down';
    }
    if (pauseMs < ALIVE_MS) {
      cassandra.falseDowns += Number(gapMs > limitMs);
      quorate.falseDowns += Number(isDown);
      const phi = node.phi(at) ?? 0;
      for (const [i, level] of LEVELS.entries()) if (phi >= level) reached[i] = (reached[i] ?? 0) + 1;
    }
    node.heard(at, null, true);
    node.evaluate(at, false, false);
    if (at < decayAt) continue;
    decayAt = at + HOUR_MS;
    node.pool.lateness.decay(at);
  }
};

const [file] = process.argv.slice(2);
if (file === undefined) {
  console.error('Name a JSON file of pauses: npm run prove -- pauses FILE');
  process.exit(2);
}
const logs = z
  .record(z.string(), z.array(z.tuple([z.number(), z.number()])))
  .parse(JSON.parse(readFileSync(file, 'utf8')));
for (const pauses of Object.values(logs)) replay(pauses.toSorted(([a], [b]) => a - b));

console.log(
  `${Object.keys(logs).length} processes, ${(heartbeats / 86_400).toFixed(1)} days of heartbeats.\n`,
);
console.log('| Detector | False downs | Mean silence until down |\n| --- | ---: | ---: |');
for (const [name, { falseDowns, limitsMs }] of Object.entries({
  Quorate: quorate,
  'Cassandra’s formula': cassandra,
}))
  console.log(`| ${name} | ${falseDowns} | ${(limitsMs / heartbeats / 1000).toFixed(1)} s |`);
console.log('\n| φ of at least | Heartbeats | ÷ the share that φ stands for |\n| ---: | ---: | ---: |');
for (const [i, level] of LEVELS.entries())
  console.log(
    `| ${level} | ${reached[i]} | ${(((reached[i] ?? 0) / heartbeats) * 10 ** level).toPrecision(2)} |`,
  );
const isMet = quorate.falseDowns <= cassandra.falseDowns && quorate.limitsMs <= cassandra.limitsMs / 2;
process.exitCode = isMet ? 0 : 1;
