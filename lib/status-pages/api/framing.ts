import { STATUS_PAGE } from '#lib/http/framing.ts';
import { servicesOrNull } from '#lib/http/services.ts';

import type { StatusPage } from './schema.ts';
import type { StatusPageServices } from './services.ts';
import { live } from './services.ts';

/** The published page with a slug. */
export const publishedAt = (slug: string): StatusPage | undefined =>
  servicesOrNull<StatusPageServices>()
    ?.statusPages.pages()
    .find((each) => each.slug === slug && each.isPublished);

/** The sites that may frame what is at a path: none, unless it is a published status page. */
export const statusFramingOrigins = (path: string): readonly string[] => {
  const slug = STATUS_PAGE.exec(path)?.[1];
  if (slug === undefined || publishedAt(slug) === undefined) return [];
  return [
    ...live().allowedOrigins(),
    ...live()
      .embeds.sites.list()
      .map(({ origin }) => origin),
  ];
};
