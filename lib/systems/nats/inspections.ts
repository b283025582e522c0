import { z } from 'zod';

import type { RequestKind } from '#lib/consensus/readings/adapter.ts';

import { countsOf, flattened, propertiesOf, settingsOf, tableOf } from '../inspection.ts';
import type { Inspections } from '../inspection.ts';

const get = (path: string): RequestKind => ({ path, parse: 'json', okStatus: [200, 503] });

const text = z.string().optional();
const Health = z.object({
  error: text,
  errors: z.array(z.object({ account: text, stream: text, consumer: text, error: text })).default([]),
});
const Meta = z.object({
  leader: text,
  cluster_size: z.number().optional(),
  pending: z.number().optional(),
  replicas: z
    .array(z.object({ name: z.string(), current: z.boolean(), offline: z.boolean().optional() }))
    .default([]),
});

/** The rest of `/varz` are counters. */
const SETTINGS =
  /^(?:max_\w+|ping_\w+|write_deadline|\w+_(?:timeout|required)|tls_verify|jetstream\.config\..*|cluster\.(?:name|\w+_(?:timeout|required)))$/;

export const inspections: Inspections = {
  connections: {
    command: 'GET /connz',
    request: get('/connz?limit=1000'),
    read: (body) => {
      const Connection = z.object({ ip: text, name: text, lang: text });
      return { table: countsOf(z.object({ connections: z.array(Connection) }).parse(body).connections) };
    },
  },
  members: {
    command: 'GET /jsz',
    request: get('/jsz'),
    read: (body) => {
      const { replicas, ...meta } = z.object({ meta_cluster: Meta.prefault({}) }).parse(body).meta_cluster;
      const behind = replicas.flatMap(({ name, current, offline }) =>
        current && offline !== true ? [] : name,
      );
      return { table: propertiesOf({ ...meta, 'not current': behind.join(', ') }) };
    },
  },
  health: {
    command: 'GET /healthz',
    request: get('/healthz?details=true'),
    read: (body) => {
      const { error, errors } = Health.parse(body);
      const rows = errors.map((each) => ({ account: each.account, stream: each.stream, error: each.error }));
      return { table: tableOf(error === undefined || rows.length > 0 ? rows : [{ error }]) };
    },
  },
  settings: {
    command: 'GET /varz',
    request: get('/varz'),
    read: (body) =>
      settingsOf(Object.fromEntries(Object.entries(flattened(body)).filter(([name]) => SETTINGS.test(name)))),
  },
};
