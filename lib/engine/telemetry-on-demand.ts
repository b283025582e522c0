import type { Remote } from '#lib/runtime/rpc.ts';
import { serve, serviceOf } from '#lib/runtime/services.ts';
import type { Config } from '#lib/settings/config.ts';
import type { Alias } from '#lib/traces/service/aliases.ts';

import type { TelemetryServices } from './services.ts';
import { configuresTelemetry, unusedTelemetry } from './unused-telemetry.ts';

/** Stands in for thread `telemetry`, and starts it for the first call that needs it. */
export interface TelemetryOnDemand {
  /** Has the methods of the thread's link. Calls wait while the thread starts. */
  readonly remote: object;
  /** Starts the thread once. Resolves when it takes calls, or has failed, which its host reports. */
  wake(): Promise<void>;
}

/** @param remote the link to the thread, once `start` has resolved */
export const telemetryOnDemand = (
  start: () => Promise<void>,
  remote: () => object,
  aliases: () => readonly Alias[],
): TelemetryOnDemand => {
  const control = serviceOf<Remote<TelemetryServices['telemetry']>>('telemetry', remote);
  let waking: Promise<void> | null = null;
  let isAwake = false;
  const wake = (): Promise<void> =>
    (waking ??= start()
      .then(() => control.prepared())
      .catch(() => undefined) // the calls that wait fail with the reason
      .finally(() => (isAwake = true)));
  const unused = serve({
    ...unusedTelemetry(aliases),
    // It gets the current configuration and aliases when it starts.
    telemetry: {
      configure: (config: Config) => (configuresTelemetry(config) ? wake() : undefined),
      setAliases: () => undefined,
    },
  });
  const call = async (method: string, args: never[]): Promise<unknown> => {
    // The first span must not take Quorate out of a load balancer.
    if (method === 'telemetry.isReady' && !isAwake) return true;
    const answer = waking === null ? unused[method] : undefined;
    if (answer !== undefined) return answer(...args);
    await wake();
    const [service = '', name = ''] = method.split('.');
    return serviceOf<typeof unused>(service, remote)[name]?.(...args);
  };
  return {
    wake,
    remote: new Proxy(
      {},
      {
        get:
          (_target, method) =>
          (...args: never[]) =>
            call(String(method), args),
      },
    ),
  };
};
