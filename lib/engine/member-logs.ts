import type { MemberLog } from '#lib/inspection/logged.ts';
import { wordingsIn } from '#lib/inspection/wordings.ts';
import type { LogRequest } from '#lib/inspection/wordings.ts';
import type { KubernetesDiscovery } from '#lib/kubernetes/service/discovery.ts';
import type { Ms } from '#lib/model/time.ts';

import type { MainForWatch } from './watch.ts';

export interface LogSources {
  /** Null: it has no line of this member, or nothing has ever been sent to it. */
  readonly readStored: (request: LogRequest, signal: AbortSignal) => Promise<MemberLog | null>;
  readonly readPod: KubernetesDiscovery['readLog'];
}

const DEADLINE_MS: Ms = 5000;

/** Asks all sources at once. One that fails or hangs doesn't keep the lines of the others from the incident. */
export const createLogReader =
  ({ readStored, readPod }: LogSources): MainForWatch['readLogs'] =>
  async (requests, stopping) => {
    const signal = AbortSignal.any([stopping, AbortSignal.timeout(DEADLINE_MS)]);
    const ofPod = async (request: LogRequest): Promise<MemberLog | null> => {
      const lines = await readPod(request.address, signal);
      return lines.length === 0
        ? null
        : { node: request.node, source: 'kubernetes', wordings: wordingsIn(lines, request) };
    };
    const results = await Promise.allSettled(
      requests.flatMap((each) => [readStored(each, signal), ofPod(each)]),
    );
    return results.flatMap((result) => (result.status === 'fulfilled' ? (result.value ?? []) : []));
  };
