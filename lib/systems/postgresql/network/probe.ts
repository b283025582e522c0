import type { WireTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';
import { createSessionProber } from '#lib/probes/session-probe.ts';
import type { WireProtocol } from '#lib/systems/service/driver.ts';

import { describe, refusalIn } from './describe.ts';
import { isShuttingDown } from './shutdowns.ts';

/** Without the read check, nothing else would end our session for a smart shutdown. A new one also reads the files again. */
const SESSION_MS: Ms = 30_000;

const createProber = (target: WireTarget, options: ProberOptions): Prober => {
  const { clock } = options;
  let openedAt: Ms = Infinity;
  let isInTheWay = false;
  const prober = createSessionProber(
    target,
    {
      open: async ({ signal }, onSocket) => {
        openedAt = clock.mono();
        isInTheWay = false;
        const { openInspection, openStatusSession } = await import('./status-session.ts');
        if (target.statements !== undefined) return openInspection(target, options, signal, onSocket);
        return openStatusSession(target, options, signal, onSocket, () => (isInTheWay = true));
      },
      describe,
      hasDenials: true,
      // A backend that hangs outlasts its client, and keeps its slot.
      waitOf: ({ bytesRead }) => (bytesRead === 0 ? undefined : 'uncancellable'),
    },
    options,
  );
  const isOver = (): boolean =>
    isInTheWay || clock.mono() - openedAt >= SESSION_MS || isShuttingDown(target, openedAt);
  return { ...prober, probe: (fresh, done) => prober.probe(fresh || isOver(), done) };
};

export const postgresqlProtocol: WireProtocol = {
  createProber,
  // The second one is that of PgBouncer.
  ports: [5432, 6432],
  loadsLibrary: true,
  loginPause: refusalIn,
};
