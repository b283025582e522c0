import 'server-only';

import { route } from '#lib/http/route.ts';

import { ListedTitlesSchema, TitleChangeSchema } from './schema.ts';
import { live } from './services.ts';

export const titleRoutes = [
  route('get /api/titles', {
    summary: 'What people see instead of the ids of clusters, checks and hosts',
    answer: ListedTitlesSchema,
    handle: async () => ({
      ...live().naming(),
      inFile: live()
        .titles.inFile()
        .map(({ kind, id }) => ({ kind, id })),
    }),
  }),
  route('put /api/titles', {
    summary: 'Give a cluster, check or host a title, or remove it',
    body: TitleChangeSchema,
    handle: async ({ body: { kind, id, title } }) => void (await live().titles.set(kind, id, title)),
  }),
];
