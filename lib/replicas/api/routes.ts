import 'server-only';

import { Problem } from '#lib/http/problem.ts';
import { route } from '#lib/http/route.ts';

import { ReplicasSchema } from './schema.ts';
import { live } from './services.ts';

export const replicaRoutes = [
  route('get /api/replicas', {
    summary: 'The replicas that share the database, and which one leads; none without storage.postgres',
    answer: ReplicasSchema,
    handle: async () => ({ replicas: live().replica?.list() ?? [] }),
  }),
  route('delete /api/replicas/{replica}', {
    summary: 'Forget a replica that is gone for good, by its name',
    handle: async ({ params }) => {
      if ((await live().replica?.remove(params.replica)) !== true)
        throw new Problem('not-found', `no silent replica is called "${params.replica}"; stop it first`);
    },
  }),
];
