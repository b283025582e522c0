import type { KubernetesApi } from '#lib/discovery/kubernetes/network/api.ts';
import type { LogLine } from '#lib/model/evidence/evidence.ts';

import type { Pod } from '../pod.ts';

const LIMITS = { tailLines: '500', limitBytes: String(2 ** 19), timestamps: 'true' };

/** The kubelet begins each line with its time. */
const linesIn = (text: string): LogLine[] =>
  text.split('\n').flatMap((stamped) => {
    const space = stamped.indexOf(' ');
    const at = Date.parse(stamped.slice(0, space));
    return Number.isNaN(at) ? [] : { at, line: stamped.slice(space + 1) };
  });

/**
 * The last lines of the container that serves a port, and of its run before if it has restarted.
 * @returns none if the API has none, or doesn't give them
 */
export const readPodLog = async (
  api: KubernetesApi,
  { namespace, name, containers, troubles }: Pod,
  port: number,
  signal: AbortSignal,
): Promise<LogLine[]> => {
  const serving = containers.find(({ ports }) => ports.includes(port)) ?? containers[0];
  // That may also be an init container.
  const failing = troubles.find(
    ({ container, ports }) => container !== undefined && ports?.includes(port) !== false,
  );
  const container = failing?.container ?? serving?.name;
  const runs = failing !== undefined || serving?.hasRestarted === true ? ['true', undefined] : [undefined];
  const texts = await Promise.all(
    runs.map((previous) =>
      api
        .text(`/api/v1/namespaces/${namespace}/pods/${name}/log`, { ...LIMITS, container, previous }, signal)
        .catch(() => ''),
    ),
  );
  // While a container waits for its restart, both are the same run.
  return [...new Set(texts)].flatMap(linesIn);
};
