import { setTimeout as sleep } from 'node:timers/promises';

import type { Product } from '#bench/harness/product.ts';
import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { ClusterDto, NodeDto } from '#lib/status/schema.ts';

/** Runs `work` at an interval for some time. @returns how many runs failed, as text such as `0 of 30`, and whether none did */
export const repeat = async (
  seconds: number,
  everySeconds: number,
  work: () => Promise<unknown>,
): Promise<[seen: string, isRight: boolean]> => {
  const errors: string[] = [];
  const runs = Math.floor(seconds / everySeconds);
  for (let run = 0; run < runs; run += 1) {
    await sleep(everySeconds * 1000);
    await work().catch((cause: unknown) => errors.push(String(cause)));
  }
  return [
    `${errors.length} of ${runs} failed${errors.length > 0 ? `: ${errors[0]}` : ''}`,
    errors.length === 0,
  ];
};

/** The state of the only node of a job or cluster, with the reason if there is one. */
export const nodeText = async (product: Product, cluster: string): Promise<string> => {
  const { members } = await product.get<ClusterDto>(`/api/clusters/${cluster}`);
  const { state, failure } = await product.get<NodeDto>(
    `/api/nodes/${encodeURIComponent(members[0]?.node ?? '')}`,
  );
  return [state, failure?.error].filter(Boolean).join(': ');
};

/** The level of a cluster, with its sentence and reason. */
export const clusterText = async (product: Product, cluster: string): Promise<string> => {
  const { verdict } = await product.get<ClusterDto>(`/api/clusters/${cluster}`);
  return `${verdict.level}: ${verdict.sentence.text} ${verdict.why?.text ?? ''}`;
};

/** The names of the alerts that fire for clusters, each with its severity. */
export const firing = async (product: Product): Promise<string> => {
  const { alerts } = await product.get<AlertsDto>('/api/alerts?state=firing');
  return (
    alerts
      .filter(({ labels }) => labels.cluster !== undefined)
      .map(({ rule, labels }) => `${rule} (${labels.severity})`)
      .join(', ') || 'none'
  );
};

/** Waits for a text to match. @returns the last one, and whether it does */
export const awaitText = async (
  read: () => Promise<string>,
  expected: RegExp,
  withinMs = 45_000,
): Promise<[seen: string, isRight: boolean]> => {
  let seen = '';
  await eventually('it matches', async () => expected.test((seen = await read())), withinMs, 500).catch(
    () => undefined,
  );
  return [seen, expected.test(seen)];
};

/** What the verdict on a cluster rests on, such as `written`. */
export const basisOf = async (product: Product, cluster: string): Promise<string> =>
  (await product.get<ClusterDto>(`/api/clusters/${cluster}`)).basis?.kind ?? 'nothing';
