import { CLIENT_CHECK } from '#lib/model/targets/client-check.ts';
import type { ClientTarget, ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Prober, ProberOptions } from '#lib/probes/probe-result.ts';

import { renewIfDue } from '../vault/network/token.ts';
import { socketOf } from './socket-of.ts';

const VAULT_SERVERS = '/v1/sys/storage/raft/configuration';

/** Renews Vault's token after the request that needs it. The client checks do so too, but may be slowed or off. */
export const withTokenRenewal = (
  prober: Prober,
  probed: ProbeTarget,
  { clock, connector }: Omit<ProberOptions, 'onReset'>,
): Prober => {
  if (probed.kind !== 'http' || !probed.url.endsWith(VAULT_SERVERS)) return prober;
  const target: ClientTarget = {
    kind: 'client',
    system: 'vault',
    ...socketOf(probed),
    access: probed.access,
    others: [],
    write: null,
    fallback: null,
  };
  return {
    probe: (fresh, done) =>
      prober.probe(fresh, (answer) => {
        done(answer);
        if (answer.outcome === 'ok')
          void renewIfDue({ target, clock, connector, signal: AbortSignal.timeout(CLIENT_CHECK.timeoutMs) });
      }),
    close: () => prober.close(),
  };
};
