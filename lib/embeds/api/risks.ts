import { iso, textDto } from '#lib/http/dto.ts';
import { listed } from '#lib/model/strings/listed.ts';
import { readRisks } from '#lib/risks/api/routes.ts';
import type { RiskDto } from '#lib/risks/api/schema.ts';
import { readCluster } from '#lib/status/read.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { risksHeadline } from '#lib/status/summaries/risks.ts';

import { rowOf } from './cluster-row.ts';
import { headlineDto } from './headline.ts';
import { frameOf } from './options.ts';
import type { EmbedOptions } from './options.ts';
import type { EmbedOf } from './schema.ts';

const MAX_LISTED = 50;

/** A host's disk may also serve nodes of other clusters, which the panel of one must not name. */
const titleWithin = ({ members }: ClusterDto, { title, nodes }: RiskDto, { lang }: EmbedOptions) => {
  const own = nodes.filter((id) => members.some(({ node }) => node === id));
  return own.length === nodes.length
    ? title
    : textDto({ ...title, params: { ...title.params, subject: listed(own) } }, lang);
};

/** The open risks. What holds a limit is left out since it quotes members, and so are the reasons that people gave. */
export const readOpenRisks = async (options: EmbedOptions): Promise<EmbedOf<'risks'>> => {
  const { lang, at } = options;
  const cluster =
    options.cluster === null ? null : await readCluster((await rowOf(options)).id, { lang, at });
  if (at !== null) {
    const headline = headlineDto(risksHeadline(null), options);
    return { panel: 'risks', ...frameOf(options, iso(at)), headline, counts: null, risks: [] };
  }
  const listing = await readRisks({ cluster: cluster?.id ?? null, node: null, limit: MAX_LISTED }, lang);
  return {
    panel: 'risks',
    ...frameOf(options, listing.at),
    headline: headlineDto(risksHeadline(listing), options),
    counts: listing.counts,
    risks: listing.risks
      .filter(({ acceptance }) => acceptance === null)
      .map((risk) => ({
        id: risk.id,
        kind: risk.kind,
        severity: risk.severity,
        title: cluster === null ? risk.title : titleWithin(cluster, risk, options),
        usedShare: risk.limit === null || risk.limit.unit === 'expiry' ? null : risk.limit.usedShare,
      })),
  };
};
