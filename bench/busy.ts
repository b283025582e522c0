import { spawn } from 'node:child_process';
import type { ChildProcess } from 'node:child_process';
import { availableParallelism, loadavg } from 'node:os';

import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { ClustersDto } from '#lib/status/schema.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

import { startProduct } from './harness/product.ts';
import { eventually } from './harness/wait.ts';

/**
 * Runs a healthy cluster on a machine with twice as many busy processes as cores. No node may become suspect or
 * down, and no incident may open.
 */
const MINUTES = Number(process.argv[2] ?? 30);
const CHECK_MS = 5000;
const FALSE_KINDS =
  'node.suspect,node.down,node.flapping,quorum.at-risk,quorum.lost,leader.contested,link.cut,incident.opened,monitor.isolated,diagnosis.changed';

const product = await startProduct({ demo: true });
const isHealthy = async (): Promise<boolean> => {
  const { clusters } = await product.get<ClustersDto>('/api/clusters');
  return clusters.length === 3 && clusters.every(({ verdict }) => verdict.level === 'healthy');
};
const busy: ChildProcess[] = [];
process.once('SIGINT', () => {
  for (const child of busy) child.kill('SIGKILL');
});
try {
  await eventually('everything is healthy', isHealthy, 120_000);
  for (let i = 0; i < 2 * availableParallelism(); i += 1)
    busy.push(spawn(process.execPath, ['-e', 'for (;;);'], { stdio: 'ignore' }));
  const from = new Date();
  let checks = 0;
  let healthy = 0;
  let maxLoad = 0;
  const levels = new Map<string, number>();
  const alerts = new Map<string, number>();
  while (Date.now() - from.getTime() < MINUTES * 60_000) {
    await new Promise((resolve) => setTimeout(resolve, CHECK_MS));
    checks += 1;
    maxLoad = Math.max(maxLoad, loadavg()[0] ?? 0);
    const { clusters } = await product.get<ClustersDto>('/api/clusters');
    if (clusters.every(({ verdict }) => verdict.level === 'healthy')) healthy += 1;
    for (const { name, verdict } of clusters)
      if (verdict.level !== 'healthy') {
        const line = `${name}: ${verdict.sentence.text} ${verdict.why?.text ?? ''}`;
        levels.set(line, (levels.get(line) ?? 0) + 1);
      }
    for (const { rule, state, labels } of (await product.get<AlertsDto>('/api/alerts')).alerts)
      if (state === 'firing') {
        const line = `${rule} ${labels.node ?? labels.cluster ?? labels.instance ?? ''}`;
        alerts.set(line, (alerts.get(line) ?? 0) + 1);
      }
  }
  const { events } = await product.get<EventsDto>(
    `/api/events?limit=1000&from=${from.toISOString()}&kind=${FALSE_KINDS}`,
  );
  const minutes = Math.round((Date.now() - from.getTime()) / 60_000);
  console.log(
    `${minutes} min with ${busy.length} busy processes on ${availableParallelism()} cores, load up to ${maxLoad.toFixed(1)}`,
  );
  console.log(`healthy in ${healthy} of ${checks} looks`);
  for (const [line, count] of levels) console.log(`  ${count} × ${line}`);
  for (const [line, count] of alerts) console.log(`  firing ${count} × ${line}`);
  console.log(`false suspicions, outages, cuts and incidents: ${events.length}`);
  for (const event of events.toReversed()) console.log(`  ${event.at} ${event.kind} ${event.title.text}`);
  process.exitCode = events.length === 0 ? 0 : 1;
} finally {
  for (const child of busy) child.kill('SIGKILL');
  await product.stop();
}
