import { incidentChanges } from '#lib/diagnosis/incidents/changes.ts';
import { afterMerges } from '#lib/events/merges.ts';
import type { IncidentStatus, Projection } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { ServiceFailure } from '#lib/model/service.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { reportFailureOf } from '#lib/runtime/task-failures.ts';
import type { StateLog } from '#lib/storage/state-log.ts';

/** Opens, updates and closes incidents as the projection changes. */
export interface Incidents {
  /**
   * Emits events for incidents that opened, changed or closed since the last evaluation. If they aren't stored,
   * the next evaluation retries.
   */
  evaluate(): Promise<void>;
  readonly service: IncidentsService;
}

export interface IncidentsService {
  /** Incidents that aren't closed, and the total number of incidents so far. */
  list(): { readonly open: readonly IncidentStatus[]; readonly count: number };
  /** Assigns an incident, or the one that it was merged into, to an owner; null removes the owner. */
  own(id: string, owner: string | null, actor: string): Promise<void>;
  /** Closes an incident now instead of after a quiet minute. @throws unless it is known to be over */
  close(id: string, actor: string): Promise<void>;
  /** Adds a user's note to an incident, even after it was closed. */
  note(id: string, note: string, actor: string): Promise<void>;
}

export interface IncidentsOptions {
  readonly clock: Clock;
  readonly log: StateLog;
  readonly projection: () => Projection;
  /** By id, the services whose state is known. */
  readonly services?: () => ReadonlyMap<string, ServiceFailure>;
}

export const createIncidents = ({ clock, log, projection, services }: IncidentsOptions): Incidents => {
  const changesAt = (at: Ms, closing?: string): EventDraft[] =>
    incidentChanges(projection(), at, closing, services?.());
  const emit = (draft: EventDraft, actor: string): Promise<void> =>
    log.edit((_at, event) => ({ change: { events: [event(draft, actor)] }, result: undefined }));
  const about = (id: string): Pick<EventDraft, 'severity' | 'cluster' | 'node'> => ({
    severity: 'info',
    cluster: projection().incidents.get(id)?.clusters[0] ?? null,
    node: null,
  });
  return {
    evaluate: async () => {
      if (changesAt(clock.wall()).length === 0) return;
      // Evaluated again when the edit runs, so that an incident never opens twice.
      await log
        .edit((at, event) => ({
          change: { events: changesAt(at).map((draft) => event(draft)) },
          result: undefined,
        }))
        .catch(reportFailureOf('storing incidents'));
    },
    service: {
      list: () => {
        const { incidents, incidentCount } = projection();
        return { open: [...incidents.values()], count: incidentCount };
      },
      own: async (named, owner, actor) => {
        const id = afterMerges(projection(), named);
        if (!projection().incidents.has(id))
          throw refusal('not-found', `no open incident has the number ${id}`);
        const title =
          owner === null ? message('incident.released', { id }) : message('incident.owned', { id, owner });
        await emit({ ...about(id), kind: 'incident.owned', title, detail: { incident: id, owner } }, actor);
      },
      close: (id, actor) =>
        log.edit((at, event) => {
          if (!projection().incidents.has(id))
            throw refusal('not-found', `no open incident has the number ${id}`);
          const drafts = changesAt(at, id);
          const closed = drafts.find(
            ({ kind, title }) => kind === 'incident.closed' && title.params.id === id,
          );
          if (closed === undefined)
            throw refusal('conflict', `incident ${id} can be closed once everything in it has recovered`);
          const events = drafts.map((draft) => (draft === closed ? event(draft, actor) : event(draft)));
          return { change: { events }, result: undefined };
        }),
      note: async (id, note, actor) => {
        if (!/^[1-9]\d*$/.test(id) || Number(id) > projection().incidentCount)
          throw refusal('not-found', `no incident has the number ${id}`);
        await emit(
          {
            ...about(id),
            kind: 'annotation',
            title: message('incident.note', { note }),
            detail: { incident: id, note },
          },
          actor,
        );
      },
    },
  };
};
