import { hostIn } from '#lib/model/targets/host-port.ts';

import { isStrings } from '../readings/statement.ts';
import type { ReportedFacts } from './facts.ts';

const MAX_HOSTS = 10;

/** The hosts of the replicas that members send their log to, as far as they are more than the monitored ones. */
export const unmonitoredReplicas = ({ view, nodes, known }: ReportedFacts): string[] => {
  const hosts = [...view.outlook.statedBy.keys()].flatMap((node) => {
    const listed = known?.(node).replicaHosts;
    return isStrings(listed) ? listed : [];
  });
  const replicas = nodes.filter(({ node }) => node !== view.leader.node);
  const count = hosts.length - replicas.length;
  const isMonitored = (host: string): boolean => replicas.some(({ node }) => hostIn(node) === host);
  hosts.sort((a, b) => Number(isMonitored(a)) - Number(isMonitored(b)) || a.localeCompare(b));
  return hosts.slice(0, Math.min(MAX_HOSTS, Math.max(0, count)));
};
