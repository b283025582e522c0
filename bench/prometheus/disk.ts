import { execFileSync, spawn } from 'node:child_process';
import { closeSync, mkdtempSync, openSync, readdirSync, rmSync, statSync, writeSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as pause } from 'node:timers/promises';

import { createSamples } from '#lib/metrics/service/samples.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import { runSync } from '#lib/model/task.ts';

import { eventually, freePort } from '../../e2e/product.ts';
import { Random } from '../random.ts';
import { serveTargets, startPrometheus, startQuorate } from './peers.ts';
import { walksOf } from './walks.ts';

/** The size of the files in a folder whose names match. */
const sizeOf = (folder: string, names = /./): number =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).reduce(
    (sum, entry) =>
      entry.isFile() && names.test(entry.name)
        ? sum + statSync(path.join(entry.parentPath, entry.name)).size
        : sum,
    0,
  );

const SCRAPED_MS = 120_000;

/** The size of both data folders in MB after the same two minutes, in which nearly everything is in the journal. */
const scraped = async (changing: number): Promise<readonly number[]> => {
  const served = await serveTargets(100, 1000, changing);
  const config = `global: { scrape_interval: 5s, scrape_timeout: 5s }\n${served.job}\n`;
  const peers = [await startQuorate(config), await startPrometheus(config)];
  try {
    await pause(SCRAPED_MS);
    return peers.map((peer) => sizeOf(peer.folder) / 1e6);
  } finally {
    await Promise.all(peers.map((peer) => peer.stop()));
    served.stop();
  }
};

/** One value of each series of a target. */
type Scrape = readonly (readonly [labels: Readonly<Record<string, string>>, value: number])[];

const START = Date.UTC(2026, 0, 5);
const INTERVAL_MS = 15_000;

/** The space in a database that the next journal records use again. */
const freeBytes = (file: string): number => {
  const db = new DatabaseSync(file, { readOnly: true });
  const [pages, size] = ['freelist_count', 'page_size'].map((name) =>
    Number(db.prepare(`PRAGMA ${name}`).get()?.[name]),
  );
  db.close();
  return (pages ?? 0) * (size ?? 0);
};

/** Blocks with thinned samples, which are kept longer. */
const THINNED = /^blk-\d+-\d+-\d\.db/;

/**
 * What a sample takes once it is in its final block, in bytes, with everything else in the data folder; and what its
 * thinned copies take.
 */
const stored = async (scrapes: () => Iterable<Scrape>): Promise<readonly [full: number, thinned: number]> => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-disk-'));
  let now = START;
  const writer = openSampleWriter(folder);
  const disk = {
    journal: async (record: Parameters<typeof writer.journal>[0]) => writer.journal(record),
    seal: writer.seal,
    end: async (refs: readonly number[], at: number) => writer.end(refs, at),
  };
  const samples = createSamples(() => now);
  try {
    runSync(samples.open(folder));
    const appender = samples.appender();
    let count = 0;
    const goOn = async (): Promise<void> => {
      await samples.sealWhenDue(disk, now);
      await writer.merge();
    };
    for (const scrape of scrapes()) {
      appender.append({ at: now, values: scrape.map(([labels, value]) => ({ labels, value })), stale: [] });
      count += scrape.length;
      now += INTERVAL_MS;
      if ((now - START) % 600_000 === 0) await goOn();
    }
    now += 3_600_000;
    await goOn();
    for (const days of [2, 4]) {
      // The blocks of a day are merged once later samples show that it is over.
      now = START + days * 86_400_000;
      appender.append({ at: now, values: [{ labels: { __name__: 'later' }, value: 1 }], stale: [] });
      now += 3_600_000;
      for (let i = 0; i < 5; i += 1) await goOn();
    }
    samples.close();
    writer.close();
    const thinned = sizeOf(folder, THINNED);
    const full = sizeOf(folder) - thinned - freeBytes(path.join(folder, 'head.db'));
    return [full / count, thinned / count];
  } finally {
    rmSync(folder, { recursive: true });
  }
};

/** What a sample takes in a block of Prometheus, in bytes. */
const inPrometheus = (scrapes: () => Iterable<Scrape>): number => {
  const folder = mkdtempSync(path.join(tmpdir(), 'prometheus-disk-'));
  try {
    const text = path.join(folder, 'samples.txt');
    const file = openSync(text, 'w');
    let [at, count] = [START, 0];
    for (const scrape of scrapes()) {
      writeSync(
        file,
        scrape
          .map(([{ __name__: name, ...labels }, value]) => {
            const pairs = Object.entries(labels).map(([key, of]) => `${key}=${JSON.stringify(of)}`);
            return `${name}{${pairs.join(',')}} ${value} ${at / 1000}\n`;
          })
          .join(''),
      );
      at += INTERVAL_MS;
      count += scrape.length;
    }
    writeSync(file, '# EOF\n');
    closeSync(file);
    const blocks = path.join(folder, 'blocks');
    execFileSync(
      'promtool',
      ['tsdb', 'create-blocks-from', 'openmetrics', '--max-block-duration=24h', text, blocks],
      { stdio: ['ignore', 'ignore', 'inherit'] },
    );
    return sizeOf(blocks) / count;
  } finally {
    rmSync(folder, { recursive: true });
  }
};

/** A day of five targets with 128 series each. */
const day = (changing: number) =>
  function* scrapes(): Generator<Scrape> {
    const random = new Random(1);
    const walks = Array.from({ length: 5 }, (_, i) =>
      walksOf(random, 128, changing).map((walk) => ({
        walk,
        labels: { __name__: walk.name, instance: `10.0.0.${i}:9100`, job: 'load' },
      })),
    ).flat();
    for (let at = 0; at < 86_400_000; at += INTERVAL_MS)
      yield walks.map(({ walk, labels }): Scrape[number] => [labels, walk.next()]);
  };

const MACHINES = 40;
const BODIES = 120;

/** What an installed node_exporter returned each second, as if it had been scraped on many machines. */
const recordMachine = async (): Promise<() => Iterable<Scrape>> => {
  const url = `http://127.0.0.1:${await freePort()}`;
  const exporter = spawn('prometheus-node-exporter', [`--web.listen-address=${url.slice(7)}`], {
    stdio: 'ignore',
  });
  const bodies: string[] = [];
  try {
    await eventually('node_exporter responds', async () => (await fetch(url)).ok);
    while (bodies.length < BODIES) {
      bodies.push(await (await fetch(`${url}/metrics`)).text());
      await pause(1000);
    }
  } finally {
    exporter.kill();
  }
  const LINE = /^([a-z_:]\w*)(?:\{(.*)\})? (\S+)$/i;
  return function* scrapes() {
    for (const body of bodies) {
      const lines = body.split('\n').flatMap((line) => {
        const [, name = '', given = '', value = ''] = LINE.exec(line) ?? [];
        if (name === '' || line.startsWith('#')) return [];
        const labels = [...given.matchAll(/(\w+)="((?:[^"\\]|\\.)*)"/g)].map(([, key = '', of = '']) => [
          key,
          of,
        ]);
        return [{ labels: { __name__: name, ...Object.fromEntries(labels) }, value: Number(value) }];
      });
      yield Array.from({ length: MACHINES }, (_, i) =>
        lines.map(({ labels, value }): Scrape[number] => [
          { ...labels, instance: `10.0.0.${i}:9100` },
          value,
        ]),
      ).flat();
    }
  };
};

/** Compares how much space the same samples take. Prints tables. @returns whether the goals are met */
export const compareDisk = async (): Promise<boolean> => {
  let areMet = true;
  console.log(
    '| Data folder after two minutes, 100,000 series every 5 s | Quorate, MB | Prometheus | Ratio | Goal |\n| --- | ---: | ---: | ---: | ---: |',
  );
  for (const changing of [0.1, 1]) {
    const [ours = 0, theirs = 0] = await scraped(changing);
    areMet &&= ours <= theirs;
    console.log(
      `| ${changing * 100} % of values change | ${ours.toFixed(1)} | ${theirs.toFixed(1)} | ${(ours / theirs).toFixed(2)} | 1 |`,
    );
  }
  console.log(
    '\n| At rest, with labels and everything else | Quorate, bytes per sample | Goal | Prometheus’s block | Thinned copies |\n| --- | ---: | ---: | ---: | ---: |',
  );
  const loads = [
    { name: 'A day, 10 % of values change', scrapes: day(0.1), goal: 0.5 },
    { name: 'A day, all values change', scrapes: day(1), goal: 1.4 },
    { name: `node_exporter, ${BODIES} scrapes`, scrapes: await recordMachine(), goal: 0.75 },
  ];
  for (const { name, scrapes, goal } of loads) {
    const [ours, thinned] = await stored(scrapes);
    areMet &&= ours <= goal;
    console.log(
      `| ${name} | ${ours.toFixed(2)} | ${goal} | ${inPrometheus(scrapes).toFixed(2)} | ${thinned.toFixed(2)} |`,
    );
  }
  return areMet;
};
