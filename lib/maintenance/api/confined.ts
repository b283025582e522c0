import { scopeOfNodes } from '#lib/alerting/api/cluster-scopes.ts';
import { isConfined, mayRead, principal } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';

import type { StopAnswer } from '../ok-to-stop.ts';

/** What a token for one cluster may ask about stopping, and what it is told. */

/**
 * Places hold the members of any cluster, and the error for an unknown name lists known ones. So all that isn't a member
 * of its cluster alone gets the same refusal, whether or not it exists.
 * @throws Problem `forbidden`
 */
export const requireReadable = async ({ node, host, rack, zone }: NodeSelection): Promise<void> => {
  if (!isConfined()) return;
  if (host.length + rack.length + zone.length === 0 && mayRead(await scopeOfNodes(node))) return;
  const { name, cluster } = principal();
  throw new Problem(
    'forbidden',
    `the API token "${name}" may only ask about nodes that belong to ${cluster} alone, by their ids, and not about hosts, racks or zones`,
  );
};

/** Without other clusters. They still decide `answer`, because a yes must be safe for all. */
export const confinedAnswer = (found: StopAnswer): StopAnswer => {
  if (!isConfined()) return found;
  const clusters = found.clusters.filter(({ id }) => mayRead([id]));
  return { ...found, clusters, nodes: clusters.flatMap(({ nodes }) => nodes) };
};
