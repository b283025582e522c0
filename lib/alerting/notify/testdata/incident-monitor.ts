import { configOf, start, START } from '#lib/detection/service/testdata/monitor.ts';
import { message } from '#lib/messages/message.ts';
import type { Ms } from '#lib/model/time.ts';

/** Starts Quorate with the key `notify`. A test can fire the alert `Down` for nodes, and open an incident about some. */
export const startIncidentMonitor = async (notify: object, folder: string, at: Ms, inIncident: readonly string[]) => {
  const monitor = await start(folder, configOf(JSON.stringify({ notify })), at);
  const { alerting, clock } = monitor;
  const post = (nodes: readonly string[], endsAt: Ms): Promise<void> =>
    alerting.alerts.post(
      nodes.map((node) => ({ labels: { alertname: 'Down', node }, annotations: {}, startsAt: clock.now, endsAt, generatorUrl: '' })),
    );
  const incident = { severity: 'critical', since: START, endedAt: null, clusters: [], nodes: inIncident, news: [], next: null };
  const emit = (kind: 'incident.opened' | 'incident.closed', id: string, into: string | null = null) =>
    monitor.append([
      {
        kind,
        at: clock.now,
        severity: 'critical',
        cluster: null,
        node: null,
        title: message('incident.opened', { id }),
        detail: { incident: { ...incident, id }, into },
        monitor: 'm',
        actor: null,
        key: `${kind} ${id}`,
      },
    ]);
  return {
    ...monitor,
    fire: (...nodes: readonly string[]) => post(nodes, clock.now + 600_000),
    resolve: (...nodes: readonly string[]) => post(nodes, clock.now),
    openIncident: (id = '1') => emit('incident.opened', id),
    mergeIncident: (id: string, into: string) => emit('incident.closed', id, into),
  };
};
