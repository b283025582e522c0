import path from 'node:path';

import type { SenderRefusal } from '#lib/accounts/principal.ts';
import { needsLogin } from '#lib/model/rights/principal.ts';
import { accountSettings } from '#lib/accounts/settings.ts';
import type { Start } from '#lib/accounts/settings.ts';
import { createReplicaReader } from '#lib/ingest/stores/replica-reader.ts';
import type { ReplicaAnswers } from '#lib/ingest/stores/replica-reader.ts';
import { withLogsOnReplicas } from '#lib/logs/service/on-replicas.ts';
import { refusal } from '#lib/model/refusal.ts';
import { serve } from '#lib/runtime/services.ts';
import type { Config } from '#lib/settings/config.ts';
import { createForwarder } from '#lib/ingest/network/forwarder.ts';
import { createPushListeners } from '#lib/ingest/network/push-listeners.ts';
import { createPushReceiver } from '#lib/ingest/push-receiver.ts';
import { createStoreReader } from '#lib/ingest/stores/store-reader.ts';
import { readStoredLog } from '#lib/inspection/service/stored-log.ts';
import { FORWARDED_LINES, labelledLines } from '#lib/logs/service/forwarding.ts';
import { createLogs } from '#lib/logs/service/logs.ts';
import { withLogsElsewhere } from '#lib/logs/service/stored-elsewhere.ts';
import { symptomsIn } from '#lib/logs/symptoms.ts';
import type { Clock } from '#lib/model/time.ts';
import { pause } from '#lib/runtime/clock.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import type { Remote } from '#lib/runtime/rpc.ts';
import type { ThreadContent } from '#lib/runtime/thread.ts';
import { RequestSymptoms } from '#lib/traces/request-symptoms.ts';
import { FORWARDED_SPANS } from '#lib/traces/service/forwarding.ts';
import { withTracesOnReplicas } from '#lib/traces/service/on-replicas.ts';
import { createSenders } from '#lib/traces/service/senders.ts';
import { withTracesElsewhere } from '#lib/traces/service/stored-elsewhere.ts';
import { createTraceViews } from '#lib/traces/service/trace-views.ts';
import { createTraces } from '#lib/traces/service/traces.ts';
import { createTracingApis } from '#lib/traces/service/tracing-apis.ts';
import type { Alias, Aliases } from '#lib/traces/service/aliases.ts';

import type { TelemetryServices } from './services.ts';

export interface TelemetryOptions {
  readonly folder: string;
  readonly config: Config;
  readonly start: Start;
  readonly aliases: readonly Alias[];
}

/** What the main thread, which has the API tokens and the aliases, serves to `telemetry`. */
export interface MainForTelemetry {
  /** Why a sender with this `Authorization` header may not send data; null: it may. */
  refusalOf(authorization: string | null, isForwarded: boolean): SenderRefusal | null;
  /** Calls `readOwn` on the other replicas. */
  readReplicas(method: string, args: readonly unknown[]): Promise<ReplicaAnswers>;
  readonly assignAlias: Aliases['assign'];
}

/** Thread `telemetry`: receives, stores, finds and forwards traces and logs. */
export const createTelemetry = (
  options: TelemetryOptions,
  clock: Clock,
  main: () => Remote<MainForTelemetry>,
): ThreadContent & { readonly services: TelemetryServices } => {
  const { folder } = options;
  const senders = createSenders(
    { list: () => options.aliases, assign: (name, node) => main().assignAlias(name, node) },
    clock,
  );
  let { config } = options;
  const connector = createConnector(config.unblockedAddresses);
  const forwarding = { folder: path.join(folder, 'forward'), clock, connector, pause };
  const spans = createForwarder(FORWARDED_SPANS, {
    ...forwarding,
    destinations: () => config.forward.traces,
  });
  const lines = createForwarder(FORWARDED_LINES, { ...forwarding, destinations: () => config.forward.logs });
  const requests = new RequestSymptoms();
  const traces = createTraces({
    folder,
    clock,
    limits: () => config.storage.traces,
    senders,
    onReceived: (received) => {
      spans.add(received);
      senders.report(requests.add(received, senders, clock.wall()));
    },
  });
  const logs = createLogs({
    folder,
    clock,
    limits: () => config.storage.logs,
    nodeOf: senders.sentLines,
    onStored: (streams) => {
      lines.add(labelledLines(streams));
      senders.report(symptomsIn(streams));
    },
  });
  const elsewhere = { clock, connector };
  const own = serve({ traces: traces.service, logs: logs.service });
  const askFor = (service: string) => (method: string, args: readonly unknown[]) =>
    main().readReplicas(`${service}.${method}`, args);
  const isAlone = config.postgres === null;
  const hasOwnPorts = (): boolean => Object.values(config.listenPush).flat().length > 0;
  const allTraces = withTracesElsewhere(
    isAlone
      ? traces.service
      : withTracesOnReplicas(traces.service, createReplicaReader(traces.service, askFor('traces'))),
    createStoreReader({ ...elsewhere, stores: () => config.readFrom.traces }),
    senders.nodeOf,
  );
  const allLogs = withLogsElsewhere(
    isAlone
      ? logs.service
      : withLogsOnReplicas(logs.service, createReplicaReader(logs.service, askFor('logs')), hasOwnPorts),
    createStoreReader({ ...elsewhere, stores: () => config.readFrom.logs }),
  );
  const push = createPushReceiver([...traces.routes, ...logs.routes]);
  const sources = createPushListeners(push.receive, {
    isInsecure: options.start.isInsecure,
    needsToken: (isForwarded) => needsLogin(accountSettings(config, options.start), isForwarded),
    refusalOf: (authorization, isForwarded) => main().refusalOf(authorization, isForwarded),
  });
  let isReady = false;
  let opening: Promise<unknown> = Promise.resolve();
  const services: TelemetryServices = {
    traces: allTraces,
    tracingApis: createTracingApis(allTraces),
    traceViews: createTraceViews(allTraces, senders),
    logs: allLogs,
    senders: senders.service,
    telemetry: {
      isReady: () => isReady,
      prepared: async () => {
        await Promise.all([opening, senders.refreshed()]);
      },
      readOwn: async (method, args, signal) => {
        if (!Object.hasOwn(own, method)) throw refusal('not-found', `no method ${method}`);
        return own[method]?.(...([...args, signal] as never[])); // the caller has run it with the same arguments
      },
      memberLog: (request, signal) => readStoredLog(allLogs, request, signal),
      setAliases: senders.setAliases,
      configure: (next) => {
        config = next;
        connector.configure(config.unblockedAddresses);
        void sources.listen(config.listenPush);
      },
    },
    push: {
      ...push,
      listeners: sources.listeners,
      destinations: () => [...spans.status(), ...lines.status()],
    },
  };
  return {
    services,
    attach: (peer, port) => {
      if (peer === 'watch') senders.attach(port);
      else if (peer === 'data') traces.attach(port);
    },
    run: async (signal) => {
      opening = Promise.allSettled([sources.listen(config.listenPush), logs.opened]).then(
        () => (isReady = true),
      );
      signal.addEventListener('abort', sources.close, { once: true });
      await Promise.all([traces, logs, spans, lines].map((each) => each.run(signal)));
    },
  };
};
