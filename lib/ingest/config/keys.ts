import { z } from 'zod';

import { hostPort } from '#lib/model/targets/host-port-schema.ts';

import { forwardKeys, readFromKeys } from './stores.ts';

/** The keys for spans and log lines at the top of `quorate.yml`. */
export const ingestKeys = z.strictObject({
  listen_push: z
    .strictObject({
      http: z.array(hostPort).default([]),
      grpc: z.array(hostPort).default([]),
      syslog: z.array(hostPort).default([]),
      /** Topics that contain spans or log lines. */
      kafka: z
        .array(
          z.strictObject({
            brokers: z.array(hostPort).min(1),
            topics: z.array(z.string().min(1)).min(1),
            group: z.string().min(1).default('quorate'),
          }),
        )
        .default([]),
    })
    .nullish(),
  forward: forwardKeys.nullish(),
  read_from: readFromKeys.nullish(),
});
