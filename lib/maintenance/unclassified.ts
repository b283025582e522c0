import type { Group } from '#lib/consensus/group.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { toNodeId } from '#lib/model/clusters/node.ts';
import { hostNamed } from '#lib/model/clusters/place.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Selected } from './places.ts';

/** The default timeout of a scrape. */
const SCRAPE_MS: Ms = 10_000;

/** Whether a scrape job may be a cluster: none of its targets has been up for long enough to be scraped. */
export const isUnscraped = ({ config, projection, seriesSearch }: MonitorState, { plan }: Group): boolean => {
  const job = plan.adapter === null ? config()?.heartbeats.find(({ name }) => name === plan.id) : undefined;
  if (job?.isSecondary !== true) return false;
  const { nodes } = projection();
  const scrapedAt = seriesSearch().at - job.intervalMs - Math.min(job.intervalMs, SCRAPE_MS);
  const running = plan.members
    .flatMap(({ node }) => nodes.get(node) ?? [])
    .filter(({ state }) => state !== 'down');
  return running.length > 0 && running.every(({ since }) => since > scrapedAt);
};

/** The jobs whose first samples look like those of a cluster with a member among the selected nodes or on their hosts. */
export const candidatesAmong = ({ seriesSearch }: MonitorState, { nodes, hosts }: Selected): string[] =>
  seriesSearch()
    .candidates.filter(({ members }) =>
      members.some(
        ({ instance }) => nodes.has(toNodeId(instance)) || hosts.includes(hostNamed(instance).toLowerCase()),
      ),
    )
    .map(({ key, source }) => key || source);
