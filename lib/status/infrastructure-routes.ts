import { route } from '#lib/http/route.ts';
import { InfrastructureSchema } from '#lib/infrastructure/api/schema.ts';

import { INFRASTRUCTURE_QUERY, readInfrastructure } from './infrastructure.ts';

export const infrastructureRoutes = [
  route('get /api/infrastructure', {
    summary: 'Hosts, workloads and the calls between them, from metrics; worst first',
    query: INFRASTRUCTURE_QUERY,
    isBatched: true,
    answer: InfrastructureSchema,
    handle: ({ query }) => readInfrastructure(query),
  }),
];
