import { z } from 'zod';

import { authKeys } from '#lib/accounts/config/keys.ts';
import { alertKeys } from '#lib/alerting/config/keys.ts';
import { nodeKeys } from '#lib/detection/config/keys.ts';
import { embedKeys } from '#lib/embeds/config/keys.ts';
import { ingestKeys } from '#lib/ingest/config/keys.ts';
import { kubernetesKeys } from '#lib/kubernetes/config/keys.ts';
import { logStorageKeys } from '#lib/logs/config/storage.ts';
import { metricKeys } from '#lib/metrics/config/keys.ts';
import { sampleStorageKeys } from '#lib/metrics/config/storage.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import { subnet } from '#lib/config/subnet.ts';
import { hostPort } from '#lib/model/targets/host-port-schema.ts';
import { flag } from '#lib/model/yaml/scalar.ts';
import { replicaUrl } from '#lib/replicas/config/replica-url.ts';
import { hubKeys } from '#lib/sites/config/keys.ts';
import { postgresKeys } from '#lib/storage/postgres/config.ts';
import { hostKeys } from '#lib/titles/config/keys.ts';
import { traceStorageKeys } from '#lib/traces/config/storage.ts';

export const rootKeys = z.strictObject({
  ...metricKeys.shape,
  ...alertKeys.shape,
  ...nodeKeys.shape,
  ...hostKeys.shape,
  ...ingestKeys.shape,
  ...embedKeys.shape,
  storage: z
    .strictObject({
      path: z.string().min(1).optional(),
      ...sampleStorageKeys.shape,
      postgres: postgresKeys.optional(),
      traces: traceStorageKeys.optional(),
      logs: logStorageKeys.optional(),
    })
    .nullish(),
  unblocked_addresses: z.array(subnet).nullish(),
  kubernetes: kubernetesKeys.nullish(),
  hub: hubKeys.nullish(),
  auth: authKeys.nullish(),
  self: z
    .strictObject({
      external_url: z.url().optional(),
      name: z.string().min(1).max(63).optional(),
      replica_url: replicaUrl.optional(),
      canary: z.array(hostPort).optional(),
      /** Where to report regularly that alerting works, and how often. */
      heartbeat: z
        .strictObject({
          url: z.url({ protocol: /^https?$/ }).optional(),
          url_file: z.string().min(1).optional(),
          interval: positive.default(60_000),
        })
        .optional(),
      scrape_targets_as_nodes: flag.default(true),
    })
    .nullish(),
});
