import type { Ms } from '#lib/model/time.ts';

import type { EmbedContent, Embeds } from '../embeds.ts';

/**
 * The signed part of an embed URL. The other parameters only change the look, so the author of the embedding page may
 * edit them.
 */
export const embedContent = (panel: string, query: URLSearchParams): EmbedContent => {
  const textOf = (name: string): string | null => query.get(name) || null;
  return {
    panel,
    cluster: textOf('cluster'),
    node: textOf('node'),
    query: textOf('query'),
    at: textOf('at'),
    range: textOf('range'),
    ...(panel === 'dashboard' && {
      dashboard: textOf('dashboard') ?? '',
      variables: textOf('variables') ?? '',
    }),
  };
};

/** Whether an embed URL has a token that was created for this content and hasn't been revoked. */
export const hasValidToken = (embeds: Embeds, panel: string, query: URLSearchParams): boolean =>
  embeds.verify(query.get('token') ?? '', embedContent(panel, query));

/** When the token of an embed URL was made; 0 if it was just revoked. Null: the URL has none. */
export const signedAtOf = (embeds: Embeds, query: URLSearchParams): Ms | null => {
  const token = query.get('token') ?? '';
  return token === '' ? null : (embeds.embedOf(token)?.createdAt ?? 0);
};
