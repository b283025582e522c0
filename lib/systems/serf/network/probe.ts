import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import { classify, messageOf } from '#lib/probes/probe-result.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { WireProtocol } from '#lib/systems/service/driver.ts';

import { createAgentReader } from '../agent.ts';
import type { SerfRequest } from '../agent.ts';
import { connectSerf, SerfError } from './connection.ts';

/** Asks a Serf agent. One that rejects our token is alive, so that is part of its response. */
const createSerfProber = (target: WireTarget<SerfRequest>, options: ProberOptions): Prober =>
  createSessionProber(
    target,
    {
      open: async ({ signal }, onSocket) => {
        const { socket, ask } = await connectSerf(target, options.connector, signal, onSocket);
        const read = createAgentReader(ask, target.port);
        return {
          read: () =>
            read(target.request).catch((error: unknown) => {
              if (error instanceof SerfError) return { denial: error.message };
              throw error;
            }),
          onClose: (closed) => void socket.once('close', closed),
        };
      },
      describe: (error) => {
        const isSystem = error instanceof Error && 'code' in error;
        return {
          outcome: isSystem ? classify(error) : 'http-status',
          error: isSystem ? messageOf(error) : 'this isn’t a response of Serf',
          status: null,
        };
      },
    },
    options,
  );

export const serfProtocol: WireProtocol = { createProber: createSerfProber };
