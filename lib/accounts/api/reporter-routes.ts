import 'server-only';

import { route } from '#lib/http/route.ts';

import type { Change } from '../audit-log.ts';
import type { ReporterKind } from '../reporter-tokens.ts';
import { maker } from './accounts.ts';
import { recordChange } from './audit.ts';
import { NewReporterSchema, ReporterDraftSchema } from './schema.ts';
import { live } from './services.ts';

const KINDS = { sites: 'site', observers: 'observer' } as const satisfies Record<string, ReporterKind>;

/**
 * The routes that add and remove sites or observers. Their feature lists them, and takes their reports by a route whose
 * `access` is the kind; `actor()` is the sender's name there.
 */
export const reporterRoutes = <Plural extends keyof typeof KINDS>(plural: Plural) => {
  const kind: ReporterKind = KINDS[plural];
  const record = (action: Change['action'], subject: string): void =>
    recordChange({ action, kind: plural, subject, before: null, after: null });
  const nameIn = (params: unknown): string => (params as { name: string }).name; // both paths have it
  const common = { access: 'administer', isSelfAudited: true } as const;
  const all = `/api/${plural}` as const;
  const one = `${all}/{name}` as const;
  const token = `${one}/token` as const;
  type NoQuery = Record<never, never>;
  return [
    route<'post', typeof all, typeof NewReporterSchema, NoQuery, typeof ReporterDraftSchema>(`post ${all}`, {
      ...common,
      summary: `A new ${kind}, with a token that only allows it to report`,
      body: ReporterDraftSchema,
      answer: NewReporterSchema,
      status: 201,
      handle: async ({ body: { name } }) => {
        const secret = await live().accounts.reporters.create(kind, name, maker());
        record('created', name);
        return { name, token: secret };
      },
    }),
    route<'post', typeof token, typeof NewReporterSchema>(`post ${token}`, {
      ...common,
      summary: `A new token for the ${kind}, which revokes the former one`,
      answer: NewReporterSchema,
      handle: async ({ params }) => {
        const name = nameIn(params);
        const secret = await live().accounts.reporters.replace(kind, name, maker());
        record('changed', name);
        return { name, token: secret };
      },
    }),
    route<'delete', typeof one>(`delete ${one}`, {
      ...common,
      summary: `Removes the ${kind} and revokes its token`,
      handle: async ({ params }) => {
        await live().accounts.reporters.revoke(kind, nameIn(params));
        record('deleted', nameIn(params));
      },
    }),
  ] as const;
};
