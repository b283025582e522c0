import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';
import { isWell } from '#lib/model/status.ts';
import type { ClustersDto, StatusDto } from '#lib/status/schema.ts';

import { alertRow, clusterRow, confinedNote, incidentRow, joined } from './rows.ts';
import { tool } from './tool.ts';

const INCIDENTS = 10;
const ALERTS = 15;

export const whatsWrongTool = tool({
  name: 'whats_wrong',
  title: 'What is wrong now',
  description:
    'Start here. The clusters that are not healthy, with cause and next step, the open incidents and the firing alerts, worst first. Also the ids of the healthy clusters.',
  input: {},
  run: async (_args, caller) => {
    const { cluster, read, link } = caller;
    const [{ at, clusters }, incidents, alerts, status] = await Promise.all([
      read<ClustersDto>('/api/clusters'),
      read<IncidentsDto>('/api/incidents', { cluster, state: 'open,ending', limit: INCIDENTS }),
      read<AlertsDto>('/api/alerts', { cluster, state: 'firing', limit: ALERTS }),
      cluster === null ? read<StatusDto>('/api/status') : null,
    ]);
    const { healthy = [], other = [] } = Object.groupBy(clusters, (each) =>
      isWell(each.status) ? 'healthy' : 'other',
    );
    return {
      data: {
        at,
        url: link('/'),
        monitorTrouble: status && joined([status.monitor.isolated ?? [], status.monitor.reasons].flat()),
        counts: {
          clusters: clusters.length,
          notHealthy: other.length,
          openIncidents: incidents.counts.open,
          firingAlerts: alerts.total,
        },
        notHealthy: other.map((each) => clusterRow(each, caller)),
        incidents: incidents.incidents.map((each) => incidentRow(each, caller)),
        alerts: alerts.alerts.map(alertRow),
        healthy: healthy.map(({ id }) => id),
      },
      hasMore: { incidents: incidents.next !== null, alerts: alerts.next !== null },
      notes: [confinedNote(caller)],
    };
  },
});
