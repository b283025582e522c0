import { naturally } from '#lib/model/strings/natural.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';
import { isCheck, standsOut, worstFirst } from '#lib/status/summaries/clusters.ts';

/** Each drawn cluster is read on its own, and takes a fifth of a screen. */
const MAX_DRAWN = 8;
/** So many are seen at once, so a failure needn't move one to the top. */
const IN_FIRST_SCREEN = 3;

/** The clusters that Topology draws, in their order: all if they are few, or else the most troubled ones. */
export const drawnClusters = (all: readonly ClusterRowDto[]): ClusterRowDto[] => {
  if (all.length <= IN_FIRST_SCREEN)
    return naturally(all, ({ name, title = name }) => title).toSorted(
      (a, b) => Number(a.quorum === null) - Number(b.quorum === null),
    );
  const areFew = all.filter((cluster) => !isCheck(cluster)).length <= MAX_DRAWN;
  return worstFirst(all)
    .filter((cluster) => standsOut(cluster) || (areFew && !isCheck(cluster)))
    .slice(0, MAX_DRAWN);
};
