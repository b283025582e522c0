import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import { message } from '#lib/messages/message.ts';
import type { Translate } from '#lib/messages/translator.ts';
import { availabilityNews } from '#lib/model/clusters/availability.ts';
import type { Level } from '#lib/model/clusters/node.ts';
import { isPlanned } from '#lib/model/clusters/shown.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import type { Headline } from './headline.ts';
import { plainHeadline } from './headline.ts';

const MAX_NAMED = 2;

/** Whether clusters and checks are available, for their users. */
export const availabilityHeadline = (
  clusters: Parameters<typeof availabilityNews>[0],
  translate: Translate,
): Headline => {
  if (clusters.length === 0) return plainHeadline('unknown', message('ui.no-data'));
  const news = availabilityNews(clusters);
  if (news === null) return plainHeadline('up', message('embed.uptime.all', { count: clusters.length }));
  const count = news.names.length;
  const names =
    count > MAX_NAMED ? translate(message('embed.uptime.many', { count })) : news.names.join(', ');
  return plainHeadline(news.mark, message(`embed.uptime.${news.kind}`, { names, count }), news.names);
};

/** Whether some of a cluster's nodes are in maintenance, or all; nothing if something has failed besides. */
export const maintenanceOf = (
  { verdict, summary }: ClusterRowDto,
  level: Level,
): { maintenance?: 'partial' | 'down' } => {
  if (summary.nodes.maintenance === 0 || level === 'unknown' || (level !== 'healthy' && !isPlanned(verdict)))
    return {};
  return { maintenance: hasFinding(verdict, 'all-in-maintenance') ? 'down' : 'partial' };
};
