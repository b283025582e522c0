import { NO_COUNTS } from '../ranking.ts';
import { LISTED } from '../report.ts';
import type { Summary } from '../report.ts';

/** A site of 1,000 nodes in 20 clusters. The nodes that are down have cost the first cluster its quorum. */
export const summaryOf = ({ down = 0, prefix = 'kv', url = 'https://edge.example' } = {}): Summary => {
  const lost = Math.min(1, down);
  const text = { en: `${prefix}-0 has lost quorum.`, zh: `${prefix}-0 已失去多数派。` };
  const ageMs = 90_000;
  return {
    version: '0.2.0',
    url,
    counts: {
      clusters: { ...NO_COUNTS.clusters, lost, healthy: 20 - lost },
      nodes: { ...NO_COUNTS.nodes, down, up: 1000 - down },
      alerts: { ...NO_COUNTS.alerts, critical: down },
      incidents: lost,
    },
    clusters: Array.from({ length: 20 }, (_, i) => ({
      id: `${prefix}-${i}`,
      name: `${prefix}-${i}`,
      level: i < lost ? 'lost' : 'healthy',
      text: i < lost ? text : { en: '' },
      ageMs,
    })),
    alerts: Array.from({ length: Math.min(down, LISTED.alerts) }, (_, i) => ({
      id: `ready-NodeDown/${i}`,
      name: 'NodeDown',
      severity: 'critical',
      text: { en: `${prefix}-0-${i} is down.` },
      ageMs,
    })),
    incidents: lost === 0 ? [] : [{ id: '7', name: '#7', severity: 'critical', text, ageMs }],
  };
};
