import { IncidentStatusSchema } from '#lib/events/projection.ts';
import { alertOf } from '#lib/events/reduce.ts';
import type { Tomb } from '#lib/metrics/tsdb/tomb.ts';
import type { Event } from '#lib/model/event.ts';

import { equalTo } from './ownership.ts';
import type { SampleOwnership } from './ownership.ts';

/** Collects the sample's part of the event log. Alerts and incidents are followed to their end, however late that is. */
export class SampleHistory {
  readonly #ownership: SampleOwnership;
  readonly #eventIds: string[] = [];
  /** The alerts whose latest event is the sample's, with their series. */
  readonly #alerts = new Map<string, Tomb>();
  /** The series of alerts whose labels an alert of the user had later. */
  readonly #formerAlerts: Tomb[] = [];
  readonly #incidents = new Map<string, { isSample: boolean; readonly eventIds: string[] }>();

  constructor(ownership: SampleOwnership) {
    this.#ownership = ownership;
  }

  /** Takes the next event. */
  follow(event: Event): void {
    const { id, kind, detail } = event;
    if (kind.startsWith('incident.') || kind === 'annotation') this.#followIncident(event);
    else if (Array.isArray(detail.alerts)) {
      if (detail.alerts.length > 0 && detail.alerts.every((alert) => this.hasAlert(String(alert))))
        this.#eventIds.push(id);
    } else if (kind.startsWith('alert.')) this.#followAlert(event);
    else if (this.#ownership.hasEvent(event)) this.#eventIds.push(id);
  }

  eventIds(): string[] {
    return [
      ...this.#eventIds,
      ...this.#incidents.values().flatMap(({ isSample, eventIds }) => (isSample ? eventIds : [])),
    ];
  }

  hasAlert(id: string): boolean {
    return this.#alerts.has(id);
  }

  hasIncident(id: string): boolean {
    return this.#incidents.get(id)?.isSample === true;
  }

  alertSeries(): Tomb[] {
    return [...this.#formerAlerts, ...this.#alerts.values()];
  }

  #followAlert(event: Event): void {
    const alert = alertOf(event);
    if (alert === null) return;
    const known = this.#alerts.get(alert.id);
    if (this.#ownership.hasAlert(alert)) {
      this.#eventIds.push(event.id);
      this.#alerts.set(alert.id, {
        matchers: [
          { name: '__name__', op: '=~', value: 'ALERTS|ALERTS_FOR_STATE' },
          ...equalTo({ instance: '', ...alert.labels }),
        ],
        from: known?.from ?? alert.since,
        to: event.kind === 'alert.resolved' ? event.at : Infinity,
      });
    } else if (known !== undefined) {
      this.#formerAlerts.push({ ...known, to: Math.min(known.to, alert.since - 1) });
      this.#alerts.delete(alert.id);
    }
  }

  #followIncident({ id, kind, detail }: Event): void {
    const status = IncidentStatusSchema.safeParse(detail.incident).data;
    const number = status?.id ?? String(detail.incident);
    if (kind === 'incident.opened') this.#incidents.set(number, { isSample: true, eventIds: [] });
    const incident = this.#incidents.get(number);
    if (incident === undefined) return;
    incident.eventIds.push(id);
    if (status !== undefined) incident.isSample &&= this.#ownership.hasIncident(status);
  }
}
