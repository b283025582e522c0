import { AT, choice, LANG } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';

import { LookAgainSchema } from './evidence-schema.ts';
import {
  closeIncident,
  INCIDENTS_QUERY,
  lookAgain,
  noteIncident,
  ownIncident,
  readIncident,
  readIncidentHead,
  readIncidents,
} from './incidents.ts';
import { IncidentPageSchema, IncidentsSchema, NoteRequestSchema, OwnerRequestSchema } from './schema.ts';
import type { IncidentDto } from './schema.ts';

const headOf = (id: string): Promise<IncidentDto> => readIncidentHead(id, { at: null, lang: 'en' });

/** For changes. The whole incident has its history, which is slow to read and would fill the audit log. */
const OF_INCIDENT = {
  auditedState: headOf,
  clusterScope: async ({ params }: { readonly params: { readonly incident: string } }): Promise<string[]> =>
    (await headOf(params.incident)).clusters.map(({ id }) => id),
};

export const incidentRoutes = [
  route('get /api/incidents', {
    summary: 'Trouble that belongs together: open incidents, then closed ones, newest first',
    isByCluster: true,
    query: INCIDENTS_QUERY,
    isBatched: true,
    answer: IncidentsSchema,
    handle: ({ query, lang }) => readIncidents({ ...query, lang }),
  }),
  route('get /api/incidents/{incident}', {
    summary: 'One incident with its explanation, evidence, history, alerts and impacts',
    isByCluster: true,
    query: {
      ...LANG,
      ...AT,
      brief: choice(['1'], '1: events about alerts, incidents and diagnoses have no `detail`'),
    },
    isBatched: true,
    answer: IncidentPageSchema,
    handle: ({ params, query, lang }) =>
      readIncident(params.incident, { lang, at: query.at }, query.brief !== null),
  }),
  route('put /api/incidents/{incident}/owner', {
    summary: 'Assign or release an open incident',
    body: OwnerRequestSchema,
    ...OF_INCIDENT,
    handle: ({ params, body }) => ownIncident(params.incident, body.owner),
  }),
  route('post /api/incidents/{incident}/look-again', {
    summary: 'Inspect the members of an open incident again, at most twice a minute',
    answer: LookAgainSchema,
    ...OF_INCIDENT,
    handle: ({ params }) => lookAgain(params.incident),
  }),
  route('post /api/incidents/{incident}/close', {
    summary: 'Close an incident that is over, without waiting for a quiet minute',
    ...OF_INCIDENT,
    handle: ({ params }) => closeIncident(params.incident),
  }),
  route('post /api/incidents/{incident}/notes', {
    summary: 'Add a note to an incident, also after its end',
    body: NoteRequestSchema,
    ...OF_INCIDENT,
    handle: ({ params, body }) => noteIncident(params.incident, body.note, body.author),
  }),
];
