import 'server-only';

import { publicRoute } from '#lib/http/public-read.ts';
import { LANG, text } from '#lib/http/query.ts';
import { queryOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { UNITS } from '#lib/model/series/unit.ts';

import { readBadge } from '../images/badge.ts';
import { readImage } from '../images/image.ts';
import { originOf } from '../sites.ts';
import { embedProblem } from './options.ts';
import { live } from './services.ts';
import { scopeOfPanel } from '../scope.ts';
import { createSnippet, findSnippet, readSnippets, revokeSnippet, takeOverSnippet } from './snippets.ts';
import { readEmbed, readEmbedFor } from './embed.ts';
import {
  EMBED_PANELS,
  EmbedSchema,
  NewSnippetSchema,
  SiteRequestSchema,
  SiteSchema,
  SitesSchema,
  SnippetRequestSchema,
  SnippetsSchema,
} from './schema.ts';

/**
 * These are texts here, because a token is valid for them as they were written. `embedOptions` parses them: its errors
 * appear inside the panel, in the user's language.
 */
const OPTIONS = {
  ...LANG,
  at: text('a past instant (RFC 3339); absent: now'),
  cluster: text('the cluster; needed where there are several'),
  node: text('suspicion: this node only'),
  query: text('chart: a PromQL expression'),
  title: text('chart: its title; absent: the expression'),
  unit: text(`chart: ${UNITS.join(', ')}; absent: that of its metrics`),
  range: text('how far back history goes, from 1m to 31d; absent: 6h, or less while less is recorded'),
  dashboard: text('dashboard: its id'),
  variables: text('dashboard: what is chosen for its variables, as in `var-host=a&var-host=b`'),
  tile: text('dashboard: the position of one of its panels, from 0, to get the data of that'),
};

const BRIEF = { brief: text('1: only what the panel draws; `overview` then answers as `brief-overview`') };

const SIGNED = {
  token: text(
    'of the snippet; it is valid for one panel with its cluster, node, query, dashboard, variables, range and at',
  ),
  ...OPTIONS,
};

export const embedRoutes = [
  route('get /api/embeds', {
    summary: 'Snippets that show a panel in pages elsewhere, newest first',
    answer: SnippetsSchema,
    handle: readSnippets,
  }),
  route('post /api/embeds', {
    summary: 'Make a snippet: the address of a panel, signed for exactly what it shows',
    query: LANG,
    body: SnippetRequestSchema,
    answer: NewSnippetSchema,
    status: 201,
    clusterScope: ({ body }) => scopeOfPanel(body),
    handle: ({ body, lang }) => createSnippet(body, lang),
  }),
  route('get /api/embeds/preview', {
    summary: 'What a snippet would show',
    query: { panel: text(EMBED_PANELS.join(', ')), ...OPTIONS, ...BRIEF },
    isBatched: true,
    answer: EmbedSchema,
    handle: ({ request, query, lang }) => readEmbed(query.panel ?? '', queryOf(request), lang),
  }),
  route('post /api/embeds/{embed}/token', {
    summary: 'Take a snippet over. It gets a new ID and token, and ends with the sender’s account',
    answer: NewSnippetSchema,
    clusterScope: ({ params }) => scopeOfPanel(findSnippet(params.embed)),
    handle: ({ params }) => takeOverSnippet(params.embed),
  }),
  route('delete /api/embeds/{embed}', {
    summary: 'Revoke a snippet: pages that show it say so from then on',
    clusterScope: ({ params }) => scopeOfPanel(findSnippet(params.embed)),
    handle: ({ params }) => revokeSnippet(params.embed),
  }),
  route('get /api/embed-sites', {
    summary: 'The sites that may frame snippets',
    answer: SitesSchema,
    handle: async () => ({
      sites: [...live().embeds.sites.list()],
      fromFile: [...live().config().allowedOrigins],
    }),
  }),
  route('post /api/embed-sites', {
    summary: 'Allow a site to frame snippets. It gets nothing without a token',
    access: 'administer',
    query: LANG,
    body: SiteRequestSchema,
    answer: SiteSchema,
    status: 201,
    handle: async ({ body, lang }) => {
      const origin = originOf(body.origin);
      if (origin === null) throw embedProblem('bad-request', 'site-invalid', {}, lang, 'origin');
      return live().embeds.sites.allow(origin);
    },
  }),
  route('delete /api/embed-sites/{site}', {
    summary: 'No longer allow a site to frame snippets',
    access: 'administer',
    handle: ({ params }) => live().embeds.sites.remove(params.site),
  }),
  publicRoute('/embed/{panel}/data', {
    summary: `What an embedded panel shows: ${EMBED_PANELS.join(', ')}. Any origin that may frame us may read it with a token; without one, see embed.allow_unsigned`,
    access: 'embed',
    query: { ...SIGNED, ...BRIEF },
    answer: EmbedSchema,
    handle: (request, params) => readEmbedFor(request, params.panel),
  }),
  route('get /embed/{panel}/image', {
    summary: 'A panel as a PNG image that any page may show, for the token of the panel',
    access: 'embed',
    query: {
      ...SIGNED,
      theme: text('light or dark; absent: light'),
      tz: text('a time zone, such as Asia/Shanghai; absent: the server’s'),
      background: text('transparent: it has no background and no edge'),
      header: text('none: it has no title'),
      width: text('in CSS pixels, from 280 to 1200; absent: 640. The image has twice as many pixels'),
    },
    answer: 'image/png',
    handle: ({ request, params, lang }) => readImage(params.panel, queryOf(request), lang),
  }),
  publicRoute('/embed/cluster/badge', {
    summary:
      'The state of a cluster as an SVG image that any page may show, for the token of its panel `cluster`',
    access: 'embed',
    query: SIGNED,
    answer: 'image/svg+xml',
    handle: readBadge,
  }),
];
