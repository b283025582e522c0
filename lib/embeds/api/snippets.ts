import 'server-only';

import { maker } from '#lib/accounts/api/accounts.ts';
import { iso, isoOrNull } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { inTime } from '#lib/http/prompt.ts';
import type { Lang } from '#lib/messages/lang.ts';

import type { Embed } from '../embeds.ts';
import { findDashboard, variablesToSign } from './dashboard/dashboard.ts';
import { outdatedVariables } from './dashboard/signed-variables.ts';
import { isPanel, readEmbed } from './embed.ts';
import { embedOptions } from './options.ts';
import type { NewSnippetDto, SnippetRequestDto, SnippetsDto } from './schema.ts';
import { live } from './services.ts';
import { embedContent } from './token.ts';

const DAY_MS = 86_400_000;

/** Creates the signed URL of a panel's page. Throws the same error as the panel if it can't be displayed. */
export const createSnippet = async (request: SnippetRequestDto, lang: Lang): Promise<NewSnippetDto> => {
  const { panel, days, ...options } = request;
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(options)) if (value) query.set(name, value);
  for (const name of ['title', 'unit'])
    if (panel !== 'chart' && query.has(name))
      throw new Problem('bad-request', `${name}: only the panel chart has one`, name);
  for (const name of ['dashboard', 'variables'])
    if (panel !== 'dashboard' && query.has(name))
      throw new Problem('bad-request', `${name}: only the panel dashboard takes it`, name);
  const shown = await inTime(readEmbed(panel, query, lang));
  // What the request leaves to a default is signed, too: the default may be somebody else's data tomorrow.
  if ('cluster' in shown) query.set('cluster', shown.cluster.id);
  if (panel === 'dashboard') {
    const variables = await inTime(variablesToSign({ ...embedOptions(query, lang), rangeMs: shown.rangeMs }));
    if (variables !== '') query.set('variables', variables);
  }
  const expiresAt = days == null ? null : Date.now() + days * DAY_MS;
  const { embed, token } = await live().embeds.create(embedContent(panel, query), expiresAt, maker());
  query.set('token', token);
  return { id: embed.id, path: `/embed/${panel}?${query.toString()}` };
};

/** Gives a snippet a new token, which ends with the sender's account. */
export const takeOverSnippet = async (id: string): Promise<NewSnippetDto> => {
  const { embed, token } = await live().embeds.takeOver(id, maker());
  const { panel, cluster, node, query, at, range, dashboard, variables } = embed;
  const signed = Object.entries({ cluster, node, query, at, range, dashboard, variables, token });
  const search = new URLSearchParams(signed.flatMap(([name, value]) => (value ? [[name, value]] : [])));
  return { id: embed.id, path: `/embed/${panel}?${search.toString()}` };
};

const snippetDto = (embed: Embed): SnippetsDto['embeds'] => {
  const { owner: _owner, ...shown } = embed;
  const { panel, variables = null, createdAt, expiresAt, lastUsedAt } = embed;
  const dashboard = findDashboard(embed.dashboard ?? null);
  return isPanel(panel)
    ? [
        {
          ...shown,
          panel,
          isStopped: embed.isStopped === true,
          createdAt: iso(createdAt),
          expiresAt: isoOrNull(expiresAt),
          isExpired: expiresAt !== null && expiresAt <= Date.now(),
          lastUsedAt: isoOrNull(lastUsedAt),
          ...(dashboard && {
            outdatedVariables: outdatedVariables(dashboard, { variables, signedAt: createdAt }),
          }),
        },
      ]
    : [];
};

/** Snippets that weren't revoked, newest first. */
export const readSnippets = async (): Promise<SnippetsDto> => ({
  embeds: live().embeds.list().toReversed().flatMap(snippetDto),
});

const unknownSnippet = (id: string): Problem => new Problem('not-found', `no snippet has the id "${id}"`);

/** @throws Problem `not-found` */
export const findSnippet = (id: string): Embed => {
  const found = live()
    .embeds.list()
    .find((embed) => embed.id === id);
  if (found === undefined) throw unknownSnippet(id);
  return found;
};

export const revokeSnippet = async (id: string): Promise<undefined> => {
  if (!(await live().embeds.revoke(id))) throw unknownSnippet(id);
};
