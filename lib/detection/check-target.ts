import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import { hostOf, portOf } from '#lib/model/targets/host-port.ts';
import type { HostPort } from '#lib/model/targets/host-port.ts';
import type { ProbeSpec } from '#lib/model/targets/probe.ts';

import type { HeartbeatJob, PullConfig } from './monitor-config.ts';

/** What a heartbeat job sends to one of its addresses, and the URL that stands for it. */
export const checkTarget = (
  { isSecondary = false }: HeartbeatJob,
  pull: PullConfig,
  address: HostPort,
): Pick<ProbeSpec, 'target' | 'url'> => {
  if (pull.kind === 'tcp')
    return {
      url: `tcp://${address}`,
      target: {
        kind: 'tcp',
        host: hostOf(address),
        port: portOf(address, 80),
        // A server may handle one connection at a time, and needs it for scrapes.
        ...(isSecondary ? { isBrief: true } : {}),
      },
    };
  const url = `${pull.scheme}://${address}${pull.path}`;
  return {
    url,
    target: {
      kind: 'http',
      url,
      status: pull.status,
      body: null,
      access: pull.access ?? OPEN_ACCESS,
      ...(pull.check === undefined ? {} : { check: pull.check }),
    },
  };
};
