import { z } from 'zod';

import { toHostPort } from '#lib/model/targets/host-port.ts';
import { systemClock } from '#lib/runtime/clock.ts';
import { createPushListeners } from '#lib/ingest/network/push-listeners.ts';
import { LOCAL_SENDERS } from '#lib/ingest/testdata/local-senders.ts';
import { createPushReceiver } from '#lib/ingest/push-receiver.ts';
import { createSenders } from '#lib/traces/service/senders.ts';
import { createTraces } from '#lib/traces/service/traces.ts';
import { openObjects } from '#lib/storage/objects.ts';
import { openAliases } from '#lib/traces/service/aliases.ts';

/**
 * Receives spans as `listen_push` does, in a process of its own, so that its CPU time can be measured: `receiver.ts
 * FOLDER PORT`. It answers each message, a list of spans by trace and id, with its usage and how many of them it lacks.
 */
const [folder = '', port = ''] = process.argv.slice(2);
const traces = createTraces({
  folder,
  clock: systemClock,
  limits: () => ({ retentionMs: 7 * 86_400_000, maxBytes: 1e12, maxPerSecond: null }),
  senders: createSenders(openAliases(await openObjects(folder)), systemClock),
});
void traces.run(new AbortController().signal);
const listeners = createPushListeners(createPushReceiver(traces.routes).receive, LOCAL_SENDERS);
await listeners.listen({ http: [toHostPort(`127.0.0.1:${port}`)], grpc: [], syslog: [], kafka: [] });

const Wanted = z.array(z.object({ traceId: z.string(), id: z.string() }));
const report = async (message: unknown): Promise<void> => {
  let missing = 0;
  for (const { traceId, id } of Wanted.parse(message))
    if (!(await traces.service.trace(traceId)).some((span) => span.id === id)) missing += 1;
  const { spans } = await traces.service.storage();
  const { user, system } = process.cpuUsage();
  process.send?.({
    cpuSeconds: (user + system) / 1e6,
    peakBytes: 1024 * process.resourceUsage().maxRSS,
    spans,
    missing,
  });
};
process.on('message', (message) => void report(message));
process.on('disconnect', () => process.exit(0));
process.send?.('ready');
