import 'server-only';

import { z } from 'zod';

import { choice } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';
import { ROLES } from '#lib/model/rights/role.ts';

import type { Grant } from '../ownership.ts';
import { accounts } from './accounts.ts';
import { GrantsSchema, LostGrantsSchema } from './schema.ts';
import type { GrantDto } from './schema.ts';

const grantDto = ({ kind, id, name, record }: Grant): GrantDto => ({
  kind,
  id,
  name,
  createdBy: record.createdBy ?? null,
  isStopped: record.isStopped === true,
});

export const grantRoutes = [
  route('get /api/users/{user}/grants', {
    summary: 'The tokens and links that stop if an account is deleted, or gets another role',
    access: 'administer',
    query: {
      role: choice(ROLES, 'the new role; absent: the account is deleted'),
      editorOf: z.array(z.string()).describe('the clusters in which a viewer stays an editor'),
    },
    answer: LostGrantsSchema,
    handle: async ({ params, query: { role, editorOf } }) => {
      const { users, grants } = accounts();
      return {
        grants: grants.lostWith(users.get(params.user).id, role && { role, editorOf }).map(grantDto),
        unattributed: grants.unattributed().length,
      };
    },
  }),
  route('get /api/orphaned-grants', {
    summary: 'The tokens and links whose maker has left or has a lower role, for review',
    access: 'administer',
    answer: GrantsSchema,
    handle: async () => ({ grants: accounts().grants.toReview().map(grantDto) }),
  }),
] as const;
