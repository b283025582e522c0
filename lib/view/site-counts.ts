import type { SiteRowDto } from '#lib/sites/api/schema.ts';

type Counts = SiteRowDto['counts'];

const apart = <Key extends string>(all: Record<Key, number>, planned: Record<Key, number> | undefined) => {
  const others = { ...all };
  let maintenance = 0;
  for (const key in all) {
    const count = Math.min(all[key], planned?.[key] ?? 0);
    others[key] -= count;
    maintenance += count;
  }
  return { ...others, maintenance };
};

/** The counts of sites as pages show them: what is in maintenance counts only as that. */
export const shownCounts = ({ clusters, nodes, maintenance }: Counts) => ({
  clusters: apart(clusters, maintenance?.clusters),
  nodes: apart(nodes, maintenance?.nodes),
});
