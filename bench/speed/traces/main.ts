import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { parseArgs } from 'node:util';

import { measureClocks } from './clocks.ts';
import { measureFailedHops } from './failed-hops.ts';
import { measureIngest } from './ingest.ts';
import { measureAccuracy } from './service-graph.ts';
import { blockBytes, measureStore } from './store.ts';
import type { Percentiles } from './store.ts';
import { measureWaterfalls } from './waterfall.ts';
import { measureZipkin } from './zipkin.ts';

/**
 * Measures how spans are received, stored, found, shown and analysed. Speed has no goals. `traces.ts [PART …]
 * [--millions SPANS] [--seconds OVERLOAD]`.
 */
const { values, positionals } = parseArgs({
  options: { millions: { type: 'string', default: '8' }, seconds: { type: 'string', default: '60' } },
  allowPositionals: true,
});
const folder = await mkdtemp(path.join(tmpdir(), 'traces-'));
/** What follows the table. */
const notes: string[] = [];

/** @param reached a text if this proof doesn't decide it */
const row = (what: string, measured: string, goal: string, reached: boolean | string): void => {
  console.log(`| ${what} | ${measured} | ${goal} | ${reached === true ? 'yes' : reached || '**no**'} |`);
  if (reached === false) process.exitCode = 1;
};
const figure = (what: string, measured: string): void => console.log(`| ${what} | ${measured} | | |`);
const whole = (count: number): string => Math.round(count).toLocaleString('en');
const thousands = (count: number): string => `${whole(count / 1000)} k`;
const percent = (share: number): string => `${(100 * share).toFixed(1)}%`;
const ms = (value: number): string => `${value < 20 ? value.toFixed(1) : whole(value)} ms`;
const times = ({ p50, p99 }: Percentiles): string => `p50 ${ms(p50)}, p99 ${ms(p99)}`;

const PARTS: Readonly<Record<string, () => void | Promise<void>>> = {
  senders: () =>
    row(
      'T1: spans of unmodified clients that are lost or altered',
      'by `npm run prove -- senders`',
      '0 of a million',
      'see [senders](senders.md)',
    ),

  zipkin: async () => {
    const { count, upstream, passed, table, deviations } = await measureZipkin();
    row(
      'T2: cases of Zipkin’s tests that pass',
      `${passed} of ${count}, ${percent(passed / count)}`,
      '99%, deviations listed',
      passed / count >= 0.99,
    );
    notes.push(
      `## Zipkin’s tests (T2)\n\n${count} cases express the behaviour of ${upstream} tests as requests over HTTP. They don’t match one to one: tests of Java’s interfaces, of log messages and of the wording of errors are left out, and some tests became several cases.`,
      table,
      `Deviations:\n\n${deviations.join('\n')}`,
    );
  },

  ingest: async () => {
    const fast = await measureIngest(path.join(folder, 'fast'), 15, null);
    const rate = fast.acknowledged / fast.seconds;
    figure(
      'T4: spans per second over HTTP, until they are on disk',
      `${thousands(rate)}, ${thousands(fast.acknowledged / fast.cpuSeconds)} per second of CPU time`,
    );
    row(
      'T4: acknowledged spans lost at that rate',
      `${fast.lost} of ${whole(fast.acknowledged)}`,
      '0',
      fast.lost === 0,
    );
    const slow = await measureIngest(path.join(folder, 'slow'), 25, 1000);
    const share = slow.cpuSeconds / slow.seconds;
    figure('T4: CPU time for 1,000 spans per second', `${percent(share)} of a core`);
    const over = await measureIngest(path.join(folder, 'over'), Number(values.seconds), 2 * rate);
    const unanswered = over.sent - over.acknowledged - over.refused;
    row(
      `T4: acknowledged spans lost at twice the rate for ${values.seconds} s`,
      `${over.lost} of ${whole(over.acknowledged)}`,
      '0',
      over.lost === 0,
    );
    row(
      'T4: the other spans get 429 with `Retry-After`',
      `${whole(over.refused)} did, ${whole(unanswered)} didn’t`,
      'all',
      over.refused > 0 && unanswered === 0,
    );
    notes.push(
      `## Receiving (T4)\n\nSpans have random ids and about nine attributes, and arrive as OTLP in protobuf, 512 in a request. The receiver is the code behind \`listen_push\` in a process of its own, and shares the cores with the sender. After each run it is killed and restarted; then its spans are counted, and one span each of up to 500 acknowledged requests is looked up.`,
      `In the overload, ${thousands(2 * rate)} spans per second were sent without waiting for responses. The last response came after ${whole(over.seconds)} s, the slowest took ${ms(over.slowestMs)}, and the receiver used up to ${whole(over.peakBytes / 1e6)} MB.`,
    );
  },

  store: async () => {
    const { spans, bytesPerSpan, columns, reads, searched, wrong } = await measureStore(
      path.join(folder, 'store'),
      Number(values.millions) * 1e6,
    );
    const hard = blockBytes(true);
    row('T5: bytes per span on disk, with indexes', bytesPerSpan.toFixed(1), '25', bytesPerSpan <= 25);
    row(
      'T5: with a UUID and another random id on each span, without indexes',
      hard.toFixed(1),
      '50',
      hard <= 50,
    );
    const stored = `${whole(spans / 1e6)} million`;
    figure(`T6: a trace by its id, of ${stored} spans`, times(reads.trace));
    figure('T6: an id that doesn’t exist', times(reads.missing));
    figure('T6: a trace by its id, with no file in the cache', times(reads.cold));
    figure('T7: a rare value of an attribute in the whole day', times(reads.attribute));
    figure('T7: slow spans of a service within ten minutes', times(reads.service));
    figure(
      'T7: frequent values that never occur together',
      `${ms(reads.worst.p99)} for ${percent(searched)} of the day`,
    );
    figure('A heat map of the whole day', times(reads.heatMap));
    row('Reads that returned something wrong', String(wrong), '0', wrong === 0);
    notes.push(
      `## Storage (T5 to T7)\n\n${stored} spans were stored, spread over a day. \`--millions 86\` stores a day of 1,000 spans per second. Times are elapsed times of the store, without HTTP. A search stops after a second and says how far it got. Emptying the cache doesn’t affect that of a disk or of a virtual machine’s host.`,
      [
        '| Column | Bytes per span |',
        '| --- | ---: |',
        ...columns.slice(0, 12).map(([name, bytes]) => `| \`${name}\` | ${bytes.toFixed(2)} |`),
      ].join('\n'),
    );
  },

  page: async () => {
    const measured = await measureWaterfalls([10_000, 1_000_000]);
    for (const { heapBytes } of measured.slice(-1)) {
      row('T8: JavaScript heap of the page', `${whole(heapBytes / 1e6)} MB`, '200 MB', heapBytes <= 200e6);
    }
    notes.push(
      '## Large traces in Chromium (T8)\n\nThe first paint shows the page without the trace if that is still being read. Frames are counted by `requestAnimationFrame`.',
      [
        '| Spans | First paint | First spans | Frames per second | CPU time per frame | Heap |',
        '| ---: | ---: | ---: | ---: | ---: | ---: |',
        ...measured.map(
          (one) =>
            `| ${whole(one.spans)} | ${ms(one.paintMs)} | ${ms(one.visibleMs)} | ${whole(one.framesPerSecond)} | ${ms(one.perFrameMs)} | ${whole(one.heapBytes / 1e6)} MB |`,
        ),
      ].join('\n'),
    );
  },

  clocks: () => {
    const pairs = 1000;
    const [even, uneven] = [measureClocks(pairs, 1), measureClocks(pairs, 3)];
    const within = even.withinBound + uneven.withinBound;
    row(
      'T9: error of the offset of two clocks after 200 calls',
      `p95 ${whole(even.p95Us)} µs`,
      'p95 100 µs',
      even.p95Us <= 100,
    );
    row(
      'T9: if responses travel three times as long as requests',
      `p95 ${whole(uneven.p95Us)} µs`,
      'p95 100 µs',
      uneven.p95Us <= 100,
    );
    row(
      'T9: errors within the stated bound',
      `${whole(within)} of ${whole(2 * pairs)}`,
      'all',
      within === 2 * pairs,
    );
    notes.push(
      '## Clocks (T9)\n\nSimulated: the calls are spread over ten seconds, packets take a log-normal time with a median of 0.2 ms, and one clock is 37 ms ahead and drifts by up to 50 ppm. Timestamps can’t distinguish a slower way back from an offset; the stated bound covers both.',
    );
  },

  hops: () => {
    const { requests, first, ofThree, table } = measureFailedHops(200);
    row(
      `T10: the broken hop of ${whole(requests)} simulated requests is suspected first`,
      percent(first),
      '95%',
      first >= 0.95,
    );
    row('T10: it is one of the first three', percent(ofThree), '99%', ofThree >= 0.99);
    notes.push('## Which hop failed (T10)', table);
  },

  graph: () => {
    const { differences, p99Error } = measureAccuracy();
    row(
      'T11: calls and errors that are counted wrong, with spans up to 10 s late',
      String(differences),
      '0',
      differences === 0,
    );
    row('T11: error of the 99th percentile', percent(p99Error), '4.5%', p99Error <= 0.045);
  },
};

try {
  console.log('| What | Measured | Goal | Reached |\n| --- | --- | --- | --- |');
  for (const [name, measure] of Object.entries(PARTS))
    if (positionals.length === 0 || positionals.includes(name)) await measure();
  console.log(`\n${notes.join('\n\n')}`);
} finally {
  await rm(folder, { recursive: true, force: true });
}
