import { z } from 'zod';

import { resourceName } from '#lib/consensus/findings/limits.ts';
import { iso, textDto, textOrNull } from '#lib/http/dto.ts';
import { actor, principal } from '#lib/http/principal.ts';
import { count, LANG, text, TimeSchema } from '#lib/http/query.ts';
import { parsed } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { message } from '#lib/messages/message.ts';
import { visible } from '#lib/messages/visible.ts';

import type { RiskQuery } from '../service/risks.ts';
import type { ShownLimit } from '../shown.ts';
import { AcceptanceSchema, LimitsSchema, RisksSchema } from './schema.ts';
import type { LimitDto, RisksDto } from './schema.ts';
import { live } from './services.ts';

const QUERY = {
  cluster: text('only those of this cluster'),
  node: text('only those of this node'),
  limit: count(100, 1000, 'how many at most; absent: 100'),
  ...LANG,
};
const UntilSchema = z.object({ until: TimeSchema });

const limitDto = ({ forecast, nodes, ...limit }: ShownLimit, lang: Lang): LimitDto => ({
  ...limit,
  part: visible(limit.part),
  name: textDto(message('limit.name', { resource: resourceName(limit) }), lang),
  forecast: forecast && { fullAt: iso(forecast.fullAt), isConfirmed: forecast.isConfirmed },
  nodes: [...nodes],
});

/** The present risks, the most urgent first. */
export const readRisks = async ({ cluster, node, limit }: RiskQuery, lang: Lang): Promise<RisksDto> => {
  const { at, counts, risks } = await live().risks.list({ cluster, node, limit }, principal().cluster);
  return {
    at: iso(at),
    counts,
    risks: risks.map(({ id, kind, severity, acceptance, ...risk }) => ({
      id,
      kind,
      severity,
      clusters: [...risk.clusters],
      nodes: [...risk.nodes],
      scope: risk.scope,
      title: textDto(risk.title, lang),
      why: textOrNull(risk.why, lang),
      next: textDto(risk.next, lang),
      limit: risk.limit && limitDto(risk.limit, lang),
      acceptance: acceptance && {
        reason: visible(acceptance.comment),
        by: visible(acceptance.createdBy),
        until: iso(acceptance.endsAt),
      },
    })),
  };
};

export const riskRoutes = [
  route('get /api/risks', {
    summary: 'Limits that are near, and settings that make the next failure worse; the most urgent first',
    isByCluster: true,
    query: QUERY,
    isBatched: true,
    answer: RisksSchema,
    handle: ({ query, lang }) => readRisks(query, lang),
  }),
  route('put /api/risks/{risk}/acceptance', {
    summary: 'Accept a risk until a date, which mutes its warnings',
    body: AcceptanceSchema,
    clusterScope: ({ params }) => live().risks.clustersOf(params.risk),
    handle: ({ params, body }) =>
      live().risks.accept(params.risk, body.reason, parsed(UntilSchema, body, 'body').until, actor()),
  }),
  route('delete /api/risks/{risk}/acceptance', {
    summary: 'Open an accepted risk again',
    clusterScope: ({ params }) => live().risks.clustersOf(params.risk),
    handle: ({ params }) => live().risks.reopen(params.risk, actor()),
  }),
  route('get /api/limits', {
    summary: 'All limits with their forecasts, whether or not they are near; the fullest first',
    query: QUERY,
    isBatched: true,
    answer: LimitsSchema,
    handle: async ({ query: { cluster, node, limit }, lang }) => {
      const { at, limits, withoutDisk } = await live().risks.limits({ cluster, node, limit });
      return { at: iso(at), limits: limits.map((each) => limitDto(each, lang)), withoutDisk };
    },
  }),
];
