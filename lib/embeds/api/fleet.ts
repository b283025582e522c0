import 'server-only';

import { columnKinds, columnsOf, tellingKind } from '#lib/model/clusters/fleet-grid.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { MEMBER_MARKS, memberMark } from '#lib/model/status.ts';
import { readNodes } from '#lib/status/read.ts';
import type { NodeRowDto } from '#lib/status/schema.ts';

import { briefCluster, MAX_CLUSTERS } from './brief.ts';
import { readAllClusters } from './headline.ts';
import { frameOf } from './options.ts';
import type { EmbedOptions } from './options.ts';
import type { EmbedOf } from './schema.ts';

const MAX_COLUMNS = 5;

/** The fleet map: how many members of each cluster are in which state, by zone, rack or host. */
export const readFleet = async (options: EmbedOptions): Promise<EmbedOf<'fleet'>> => {
  const [{ at, clusters, headline, criticalIds }, { nodes: all }] = await Promise.all([
    readAllClusters(options),
    readNodes({ lang: options.lang, at: options.at, limit: Infinity }),
  ]);
  const shown = clusters.slice(0, MAX_CLUSTERS);
  const members = new Map(shown.map(({ id }): [string, NodeRowDto[]] => [id, []]));
  for (const node of all) for (const { id } of node.clusters) members.get(id)?.push(node);
  const nodes = [...members.values()].flat();
  const kind = tellingKind(columnKinds(nodes), nodes, all) ?? 'zone';
  const columns = columnsOf(nodes, all, kind, MAX_COLUMNS);
  const columnOf = (node: NodeRowDto): string =>
    columns.find(({ name }) => name === placeOf(node)[kind])?.name ?? '';
  if (nodes.some((node) => columnOf(node) === '')) columns.push({ name: '', isDown: false });
  return {
    panel: 'fleet',
    ...frameOf(options, at),
    headline,
    criticalIds,
    total: clusters.length,
    columns,
    rows: shown.map((cluster) => {
      const placed = Map.groupBy(members.get(cluster.id) ?? [], columnOf);
      const cells = columns.map(({ name }) => {
        const marked = Object.groupBy(placed.get(name) ?? [], (node) =>
          memberMark(node.id, node.status, cluster.leader),
        );
        return MEMBER_MARKS.map((mark) => ({ mark, count: marked[mark]?.length ?? 0 })).filter(
          ({ count }) => count > 0,
        );
      });
      return { ...briefCluster(cluster), cells };
    }),
  };
};
