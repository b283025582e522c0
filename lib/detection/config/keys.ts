import { subnet } from '#lib/config/subnet.ts';
import { z } from 'zod';

import { accessKeys } from '#lib/config/access.ts';
import { scheme } from '#lib/config/value-keys.ts';
import { discoveryKeys } from '#lib/discovery/config/keys.ts';
import { relabelList } from '#lib/discovery/config/relabel-keys.ts';
import { sources } from '#lib/discovery/config/sources.ts';
import { TitleSchema } from '#lib/http/schema.ts';
import { duration, positive } from '#lib/model/yaml/duration-schema.ts';
import { hostPort } from '#lib/model/targets/host-port-schema.ts';
import { flag, numeric } from '#lib/model/yaml/scalar.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

import { checkKeys } from './check-keys.ts';
import { natsKeys } from './nats-keys.ts';
import { databaseKey, postgresqlKeys } from './postgresql-keys.ts';
import { readCheckKeys } from './read-check-keys.ts';
import { saslMechanismKey } from './sasl-keys.ts';
import { writeCheckKeys } from './write-check-keys.ts';

const clusterId = z
  .string()
  .regex(
    /^[a-z0-9][a-z0-9._-]{0,62}$/,
    'a name is 1–63 of a–z 0–9 . _ - and begins with a letter or digit; put any other text in title',
  );
const title = TitleSchema.optional().describe(
  'What pages and messages [call it](../titles.md), in any language.',
);

const observer = z.string().min(1);
const vantageKeys = { observers: z.array(observer).optional(), via: observer.optional() };

const dependsOn = z
  .array(z.string().min(1))
  .optional()
  .describe(
    'The names of the clusters and jobs without which it doesn’t work, such as the etcd of a Patroni.',
  );

const sensitivityKeys = z
  .strictObject({
    budget: numeric(z.number().positive()).optional().describe('Replaces `detection.budget`.'),
    max_silence: positive.optional().describe('Replaces `detection.max_silence`.'),
    tolerate: duration.optional().describe('Replaces `detection.tolerate`.'),
  })
  .nullish()
  .describe('Its own [sensitivity](../detection.md#choose-the-sensitivity).');

const clusterKeys = z.strictObject({
  name: clusterId,
  title,
  system: z.enum(['auto', ...SYSTEMS.map(({ id }) => id)]).default('auto'),
  scheme: scheme.default('http'),
  read_check: readCheckKeys,
  inspections: flag
    .optional()
    .describe(
      'With `false`, its members get no [inspections](../evidence.md#inspections), and their settings aren’t read.',
    ),
  write_check: writeCheckKeys,
  postgresql: postgresqlKeys,
  database: databaseKey,
  nats: natsKeys,
  exempt_topics: z
    .array(z.string().regex(/^[\w.*-]{1,249}$/, 'a topic is 1–249 of a–z A–Z 0–9 . _ - with * for any text'))
    .default([])
    .describe(
      'For `kafka`: topics that the failure tolerance and ok-to-stop leave out. `*` stands for any text.',
    ),
  sasl_mechanism: saslMechanismKey.describe(
    'For `kafka`: how to [log in](../systems/kafka.md#credentials); by default, Quorate tries what the node offers.',
  ),
  election_timeout: positive.optional(),
  seeds: z.array(hostPort).min(1, 'name at least one seed').optional(),
  ...discoveryKeys,
  relabel_configs: relabelList,
  ...accessKeys,
  ...vantageKeys,
  depends_on: dependsOn,
  detection: sensitivityKeys,
  members: z
    .array(
      z.strictObject({
        node: z.string().min(1).optional(),
        address: hostPort,
        zone: z.string().optional(),
        rack: z.string().optional().describe('Its rack, for incidents and ok-to-stop.'),
        host: z.string().optional(),
      }),
    )
    .min(1, 'name at least one member')
    .optional(),
});

const heartbeatKeys = z.strictObject({
  name: clusterId,
  title,
  group: TitleSchema.optional().describe(
    'The [heading](../many-checks.md#groups) under which pages list it.',
  ),
  interval: positive.optional(),
  ...checkKeys,
  push: z
    .strictObject({
      interval: positive.default(30_000),
      closed: flag.default(false),
      token: z
        .string()
        .min(1)
        .optional()
        .describe('The token itself, usually as `!env NAME`, in place of `token_file`.'),
      token_file: z.string().min(1).optional(),
      trusted_networks: z
        .array(subnet)
        .optional()
        .describe('Addresses and CIDRs of other machines that may push without a token.'),
    })
    .optional(),
  ...sources,
  ...vantageKeys,
  depends_on: dependsOn,
  detection: sensitivityKeys,
});

export const detectionKeys = z.strictObject({
  budget: numeric(z.number().positive()).default(1),
  suspect_at: numeric(z.number().positive()).default(3),
  max_silence: positive.default(30_000),
  tolerate: duration.default(0),
  preset: z.enum(['q-phi', 'phi-normal']).default('q-phi'),
});

/** The keys for clusters and heartbeats at the top of `quorate.yml`. */
export const nodeKeys = z.strictObject({
  clusters: z.array(clusterKeys).nullish(),
  heartbeats: z.array(heartbeatKeys).nullish(),
  detection: detectionKeys.nullish(),
});
