import { existsSync, readFileSync } from 'node:fs';

import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { HeartbeatTargetsDto, StatusDto } from '#lib/status/schema.ts';

/** Resident memory of a process, MB (proc(5)); 0 once it has ended. */
export const memoryOf = (pid: number): number => {
  const file = `/proc/${pid}/status`;
  const status = existsSync(file) ? readFileSync(file, 'utf8') : '';
  return Math.round(Number(/VmRSS:\s+(\d+)/.exec(status)?.[1] ?? 0) / 1024);
};

/**
 * Samples the memory of a process every second.
 * @returns a function that stops sampling and returns the peak, MB
 */
export const watchMemory = (pid: number): (() => number) => {
  let peak = memoryOf(pid);
  const timer = setInterval(() => (peak = Math.max(peak, memoryOf(pid))), 1000).unref();
  return () => {
    clearInterval(timer);
    return peak;
  };
};

/** Threads that died or were restarted. */
export const brokenThreads = async (product: Product): Promise<string[]> =>
  (await product.get<StatusDto>('/api/status')).threads.flatMap(({ name, alive, restarts }) =>
    alive && restarts === 0 ? [] : [`${name}: ${alive ? 'alive' : 'dead'}, ${restarts} restarts`],
  );

interface UpSamples {
  readonly data: {
    readonly result: readonly {
      metric: { instance: string };
      values: readonly (readonly [number, string])[];
    }[];
  };
}

export interface Scrapes {
  readonly targets: number;
  readonly samples: number;
  /** One line for each failed or missing scrape. */
  readonly lost: readonly string[];
  /** How many were recorded more than half an interval late. */
  readonly late: number;
}

/** Every scrape of a job over a time span. One that started late is recorded late, and isn't lost. */
export const scrapesOf = async (
  product: Product,
  job: string,
  spanSeconds: number,
  intervalSeconds: number,
): Promise<Scrapes> => {
  const query = encodeURIComponent(`up{job="${job}"}[${Math.floor(spanSeconds)}s]`);
  const { data } = await product.get<UpSamples>(`/api/v1/query?query=${query}`);
  const lost = data.result.flatMap(({ metric, values }) => {
    const [first = 0, last = 0] = [values[0]?.[0], values.at(-1)?.[0]];
    const missing = Math.round((last - first) / intervalSeconds) + 1 - values.length;
    const failed = values.filter(([, value]) => value !== '1').length;
    return [
      ...(missing > 0 ? [`${metric.instance}: ${missing} scrapes are missing`] : []),
      ...(failed > 0 ? [`${metric.instance}: ${failed} scrapes failed`] : []),
    ];
  });
  const late = data.result.reduce(
    (sum, { values }) =>
      sum + values.filter(([at], i) => at - (values[i - 1]?.[0] ?? at) > 1.5 * intervalSeconds).length,
    0,
  );
  const samples = data.result.reduce((sum, { values }) => sum + values.length, 0);
  return { targets: data.result.length, samples, lost, late };
};

/** Events in which one of the nodes left `up`, starting at `since`. */
export const nodesThatLeftUp = async (
  product: Product,
  nodes: ReadonlySet<string>,
  since: string,
): Promise<string[]> => {
  const left: string[] = [];
  for (let cursor: string | null = ''; cursor !== null;) {
    const page: EventsDto = await product.get(
      `/api/events?kind=node.suspect,node.down,node.removed&limit=500&from=${since}${cursor === '' ? '' : `&cursor=${encodeURIComponent(cursor)}`}`,
    );
    for (const { node, kind, at } of page.events)
      if (node !== null && nodes.has(node)) left.push(`${kind} ${node} at ${at}`);
    cursor = page.next;
  }
  return left;
};

/** Whether a heartbeat of the node was accepted. */
export const wasHeard = async (product: Product, node: string): Promise<boolean> => {
  const { targets } = await product.get<HeartbeatTargetsDto>('/api/heartbeat-targets');
  return targets.some((target) => target.node === node && target.state !== 'unknown');
};

/** Waits for memory to drop to `wantedMb`, for at most `withinMs`. @returns the memory at the end, MB */
export const memoryAfterRest = async (pid: number, wantedMb: number, withinMs: number): Promise<number> => {
  await eventually('memory is back', () => memoryOf(pid) <= wantedMb, withinMs).catch(() => undefined);
  return memoryOf(pid);
};
