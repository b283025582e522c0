import 'server-only';

import { ALERTS_QUERY } from '#lib/api/alerts.ts';
import { INCIDENTS_QUERY } from '#lib/api/incidents.ts';
import { AT, LANG } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';

import { acknowledge, readLinkedAlerts, respondToAlerts } from '../acknowledgements.ts';
import { explainNotifications } from '../alert-notifications.ts';
import { readAlerts } from '../alerts.ts';
import { scopeOfAlerts, scopeOfIncident, scopeOfSilence } from '../cluster-scopes.ts';
import { closeIncident, noteIncident, ownIncident, readIncident, readIncidents } from '../incidents.ts';
import { live } from '../live.ts';
import {
  createReceiver,
  deleteReceiver,
  editReceiver,
  previewReceiver,
  readReceivers,
  testNewReceiver,
  testReceiver,
} from '../receivers.ts';
import { deleteRotation, readRotations, saveRotation } from '../rotations.ts';
import {
  AcknowledgeRequestSchema,
  AlertNotificationsSchema,
  AlertsSchema,
  LinkedAlertsSchema,
  PushKeySchema,
  ReceiverDraftSchema,
  ReceiverPreviewSchema,
  ReceiverSchema,
  ReceiversSchema,
  ReceiverTestRequestSchema,
  ReceiverTestSchema,
  ResponseRequestSchema,
  RotationDraftSchema,
  RotationSchema,
  RotationsSchema,
  SilenceDraftSchema,
  SilencePreviewRequestSchema,
  SilencePreviewSchema,
  SilenceSchema,
  SilencesSchema,
} from '../schema-alerts.ts';
import {
  IncidentPageSchema,
  IncidentsSchema,
  NoteRequestSchema,
  OwnerRequestSchema,
} from '../schema-incidents.ts';
import { expireSilence, previewSilence, readSilence, readSilences, saveSilence } from '../silences.ts';

export const alertRoutes = [
  route('get /api/alerts', {
    summary: 'Alerts, the most urgent first',
    query: ALERTS_QUERY,
    answer: AlertsSchema,
    handle: ({ query, lang }) => readAlerts({ ...query, lang }),
  }),
  route('get /api/alerts/{alert}/notifications', {
    summary: 'Why each receiver was or wasn’t notified of an alert, and what happens next',
    query: { ...LANG, ...AT },
    answer: AlertNotificationsSchema,
    handle: ({ params, query, lang }) => explainNotifications(params.alert, query.at, lang),
  }),
  route('post /api/alerts/acknowledge', {
    summary: 'Take care of alerts, or no longer: messages about acknowledged alerts aren’t repeated',
    body: AcknowledgeRequestSchema,
    clusterScope: ({ body }) => scopeOfAlerts(body.alerts),
    handle: ({ body }) => acknowledge(body),
  }),
  route('get /api/responses/{token}', {
    summary: 'The alerts of a message that still fire; the token is from the link in the message',
    access: 'open',
    query: LANG,
    answer: LinkedAlertsSchema,
    handle: ({ params, lang }) => readLinkedAlerts(params.token, lang),
  }),
  route('post /api/responses/{token}', {
    summary: 'Acknowledge or silence the alerts of a message',
    access: 'open',
    body: ResponseRequestSchema,
    handle: ({ params, body }) => respondToAlerts(params.token, body),
  }),
  route('get /api/incidents', {
    summary: 'Trouble that belongs together: open incidents, then closed ones, newest first',
    query: INCIDENTS_QUERY,
    answer: IncidentsSchema,
    handle: ({ query, lang }) => readIncidents({ ...query, lang }),
  }),
  route('get /api/incidents/{incident}', {
    summary: 'One incident with its explanation, history, alerts and impacts',
    query: { ...LANG, ...AT },
    answer: IncidentPageSchema,
    handle: ({ params, query, lang }) => readIncident(params.incident, { lang, at: query.at }),
  }),
  route('put /api/incidents/{incident}/owner', {
    summary: 'Assign or release an open incident',
    body: OwnerRequestSchema,
    clusterScope: ({ params }) => scopeOfIncident(params.incident),
    handle: ({ params, body }) => ownIncident(params.incident, body.owner),
  }),
  route('post /api/incidents/{incident}/close', {
    summary: 'Close an incident that is over, without waiting for a quiet minute',
    clusterScope: ({ params }) => scopeOfIncident(params.incident),
    handle: ({ params }) => closeIncident(params.incident),
  }),
  route('post /api/incidents/{incident}/notes', {
    summary: 'Add a note to an incident, also after its end',
    body: NoteRequestSchema,
    clusterScope: ({ params }) => scopeOfIncident(params.incident),
    handle: ({ params, body }) => noteIncident(params.incident, body.note, body.author),
  }),
  route('get /api/silences', {
    summary: 'Silences: active, pending, and those that expired in the last five days',
    query: AT,
    answer: SilencesSchema,
    handle: ({ query }) => readSilences(query.at),
  }),
  route('post /api/silences', {
    summary: 'Silence all alerts that some matchers select',
    body: SilenceDraftSchema,
    answer: SilenceSchema,
    status: 201,
    clusterScope: ({ body }) => scopeOfSilence(null, body.matchers),
    handle: ({ body }) => saveSilence(null, body, null),
  }),
  route('get /api/silences/{silence}', {
    summary: 'One silence',
    query: AT,
    answer: SilenceSchema,
    handle: ({ params, query }) => readSilence(params.silence, query.at),
  }),
  route('put /api/silences/{silence}', {
    summary:
      'Edit a silence; If-Match carries the version that was read. If the edit would change the past, the silence ends, and the answer is a new one',
    versioned: true,
    body: SilenceDraftSchema,
    answer: SilenceSchema,
    clusterScope: ({ params, body }) => scopeOfSilence(params.silence, body.matchers),
    handle: ({ params, body, version }) => saveSilence(params.silence, body, version),
  }),
  route('delete /api/silences/{silence}', {
    summary: 'End a silence now; If-Match carries the version that was read',
    versioned: true,
    clusterScope: ({ params }) => scopeOfSilence(params.silence, null),
    handle: ({ params, version }) => expireSilence(params.silence, version),
  }),
  route('post /api/silences/preview', {
    summary: 'The alerts that matchers select now',
    access: 'read',
    body: SilencePreviewRequestSchema,
    answer: SilencePreviewSchema,
    handle: ({ body }) => previewSilence(body.matchers),
  }),
  route('get /api/receivers', {
    summary: 'Where notifications go, and how the last one on each way went',
    query: AT,
    answer: ReceiversSchema,
    handle: ({ query }) => readReceivers(query.at),
  }),
  route('post /api/receivers', {
    summary: 'A new receiver',
    body: ReceiverDraftSchema,
    answer: ReceiverSchema,
    status: 201,
    handle: ({ body }) => createReceiver(body),
  }),
  route('put /api/receivers/{receiver}', {
    summary:
      'Edit a receiver; If-Match carries the version that was read. A URL that is sent back as it was shown stays as it is',
    versioned: true,
    body: ReceiverDraftSchema,
    answer: ReceiverSchema,
    handle: ({ params, body, version }) => editReceiver(params.receiver, body, version),
  }),
  route('delete /api/receivers/{receiver}', {
    summary: 'Delete a receiver; If-Match carries the version that was read',
    versioned: true,
    handle: ({ params, version }) => deleteReceiver(params.receiver, version),
  }),
  route('post /api/receivers/{receiver}/test', {
    summary: 'Send a test message to a receiver, as it is or as a draft would make it',
    isDryRun: true,
    body: ReceiverTestRequestSchema,
    answer: ReceiverTestSchema,
    handle: ({ params, body }) => testReceiver(params.receiver, body.draft ?? null),
  }),
  route('get /api/receivers/{receiver}/preview', {
    summary: 'The test message of a receiver, exactly as it would be sent, but without its secrets',
    access: 'write', // the texts in the configuration file are hidden from readers
    answer: ReceiverPreviewSchema,
    handle: ({ params }) => live().receivers.preview(params.receiver),
  }),
  route('get /api/receivers/push-key', {
    summary: 'The public key (VAPID) that browsers subscribe to push messages with',
    answer: PushKeySchema,
    handle: async () => ({ publicKey: await live().receivers.pushKey() }),
  }),
  route('post /api/receivers/preview', {
    summary: 'The test message of a draft, exactly as it would be sent, but without its secrets',
    isDryRun: true,
    body: ReceiverDraftSchema,
    answer: ReceiverPreviewSchema,
    handle: async ({ body }) => previewReceiver(body),
  }),
  route('get /api/rotations', {
    summary: 'On-call rotations: receivers that take turns, and who is on call now',
    answer: RotationsSchema,
    handle: readRotations,
  }),
  route('post /api/rotations', {
    summary: 'A new on-call rotation',
    body: RotationDraftSchema,
    answer: RotationSchema,
    status: 201,
    handle: ({ body }) => saveRotation(null, body, null),
  }),
  route('put /api/rotations/{rotation}', {
    summary: 'Edit an on-call rotation; If-Match carries the version that was read',
    versioned: true,
    body: RotationDraftSchema,
    answer: RotationSchema,
    handle: ({ params, body, version }) => saveRotation(params.rotation, body, version),
  }),
  route('delete /api/rotations/{rotation}', {
    summary: 'Delete an on-call rotation; its receivers are always notified again',
    versioned: true,
    handle: ({ params, version }) => deleteRotation(params.rotation, version),
  }),
  route('post /api/receivers/test', {
    summary: 'Send a test message to a draft',
    isDryRun: true,
    body: ReceiverDraftSchema,
    answer: ReceiverTestSchema,
    handle: ({ body }) => testNewReceiver(body),
  }),
];
