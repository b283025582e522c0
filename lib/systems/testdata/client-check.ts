import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { ClientResultSchema } from '#lib/model/targets/client-check.ts';
import type { ClientResult, WriteCheck } from '#lib/model/targets/client-check.ts';
import type { ClientTarget } from '#lib/model/targets/probe-target.ts';
import type { Clock } from '#lib/model/time.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';

import { probeOnce } from '../service/probe-once.ts';

export const WRITE: WriteCheck = { intervalMs: 5000, timeoutMs: 30_000, slowMs: 300, address: null, access: OPEN_ACCESS, name: null, request: null };

/** Runs one client check against a server on loopback. */
export const checkOnce = async (target: Pick<ClientTarget, 'system' | 'port'> & Partial<ClientTarget>, clock: Clock = systemClock, connector = createConnector()): Promise<ClientResult> => {
  const defaults = { host: '127.0.0.1', others: [], isTls: false, access: OPEN_ACCESS, write: null, fallback: null };
  const options = { clock, connector };
  const { result } = await probeOnce({ kind: 'client', ...defaults, ...target }, (target.write ?? WRITE).timeoutMs, options);
  return ClientResultSchema.parse(result);
};
