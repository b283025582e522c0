import assert from 'node:assert/strict';
import { test } from 'node:test';

import { createDiagnoser } from '#lib/diagnosis/diagnoser.ts';
import { playMonitor } from '#lib/diagnosis/testdata/monitor.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { MachineReading } from '#lib/model/clusters/machine-reading.ts';
import { runSync } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';
import { createTargetIngest } from '#lib/metrics/scrape/target.ts';

import { scrapeTarget } from '#lib/metrics/service/testdata/scrape-target.ts';
import { machineReadings } from './machine-readings.ts';
import { arraySamples } from './promql/testdata/queries.ts';
import { createSamples } from '#lib/metrics/service/samples.ts';

const START = Date.UTC(2026, 0, 1);
const DAY_SECONDS = 86_400;

interface Machine {
  readonly busyShare: number;
  /** Processes that the kernel has killed in the last minute. */
  readonly memoryKills?: number;
}

/** The response of node exporter 1.8, reduced to the metrics that we read. */
const bodyOf = ({ busyShare, memoryKills = 0 }: Machine, at: Ms): string => {
  const seconds = (at - START) / 1000;
  return `# TYPE node_boot_time_seconds gauge
node_boot_time_seconds ${START / 1000 - DAY_SECONDS}
# TYPE node_time_seconds gauge
node_time_seconds ${at / 1000}
# TYPE node_cpu_seconds_total counter
node_cpu_seconds_total{cpu="0",mode="idle"} ${seconds * (1 - busyShare)}
node_cpu_seconds_total{cpu="1",mode="idle"} ${seconds * (1 - busyShare)}
node_cpu_seconds_total{cpu="0",mode="user"} ${seconds * busyShare}
node_vmstat_oom_kill ${7 + (seconds >= 60 ? memoryKills : 0)}
`;
};

/** Scrapes exporters every 15 s for two minutes. @param machines by instance */
const readingsOf = (machines: Readonly<Record<string, Machine>>, waitMs = 0): MachineReading[] => {
  const end = START + 120_000;
  const samples = createSamples(() => end);
  for (const [instance, machine] of Object.entries(machines)) {
    const target = { ...scrapeTarget, url: `http://${instance}/metrics`, labels: { instance, job: 'node' } };
    const ingest = createTargetIngest(target, samples.scrapeAppender());
    for (let at = START; at <= end; at += 15_000) {
      const body = Buffer.from(bodyOf(machine, at));
      const answer = { ok: true, status: 200, contentType: 'text/plain; version=0.0.4', body } as const;
      assert.equal(runSync(ingest.accept(answer, at, 0.01)).error, null);
    }
  }
  return runSync(machineReadings(samples.selection, end + waitMs));
};

test('reads uptime and CPU usage from exporter metrics', () => {
  const machines = {
    '10.0.0.1:9100': { busyShare: 0.25 },
    '10.0.0.2:9100': { busyShare: 1, memoryKills: 1 },
  };
  const [first, second] = readingsOf(machines);
  assert.deepEqual(first && { ...first, cpuShare: first.cpuShare?.toFixed(3) }, {
    host: '10.0.0.1',
    uptimeMs: DAY_SECONDS * 1000 + 120_000,
    cpuShare: '0.250',
    hasKilledForMemory: false,
  });
  assert.equal(second?.cpuShare, 1);
  assert.equal(second?.hasKilledForMemory, true);
  assert.deepEqual(readingsOf(machines, 90_000), [], 'what was scraped long ago says nothing');
});

test('a machine has the name in its `host` label, or else its address', () => {
  const seriesOf = (labels: Labels) =>
    ['node_time_seconds', 'node_boot_time_seconds'].map((name, i) => ({
      labels: { ...labels, __name__: name },
      samples: [{ at: 1000, value: 900 - i * 600, stale: false }],
    }));
  const samples = arraySamples([
    ...seriesOf({ instance: '10.0.0.1:9100', host: 'db-1' }),
    ...seriesOf({ instance: '[fd00::1]:9100' }),
    ...seriesOf({ instance: 'no address/' }),
  ]);
  assert.deepEqual(
    runSync(machineReadings(samples, 6000)).map(({ host, uptimeMs, cpuShare }) => [host, uptimeMs, cpuShare]),
    [
      ['db-1', 605_000, null],
      ['fd00::1', 605_000, null],
    ],
  );
});

test('a process that ends as the kernel kills for memory is said to have run out of it', () => {
  const said: string[] = [];
  const monitor = playMonitor({
    answers: (node, now) => (node === 'kv-3' && now >= 15_000 ? 'refused' : 'ok'),
    hears: (_node, peer, now) => peer !== 'kv-3' || now < 15_000,
  });
  const diagnoser = createDiagnoser(monitor.state);
  const killed = readingsOf({ 'h2:9100': { busyShare: 0.1, memoryKills: 1 } });
  monitor.run(30_000, (at) => {
    if (at.mono === 15_000) monitor.measure(killed);
    for (const event of diagnoser.evaluate(at)) {
      said.push(`${event.title.code} ${event.title.params.nodes}`);
      monitor.emit(event);
    }
  });
  assert.deepEqual(said, ['cause.process-gone.memory kv-3']);
});
