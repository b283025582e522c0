import 'server-only';

import { AT, LANG } from '#lib/http/query.ts';
import { route } from '#lib/http/route.ts';

import { acknowledge, readLinkedAlerts, respondToAlerts } from './acknowledgements.ts';
import { explainNotifications } from './alert-notifications.ts';
import { ALERTS_QUERY, readAlerts } from './alerts.ts';
import { scopeOfAlerts } from './cluster-scopes.ts';
import {
  AcknowledgeRequestSchema,
  AlertNotificationsSchema,
  AlertsSchema,
  LinkedAlertsSchema,
  ResponseRequestSchema,
} from './schema.ts';

export const alertRoutes = [
  route('get /api/alerts', {
    summary: 'Alerts, the most urgent first',
    isByCluster: true,
    query: ALERTS_QUERY,
    answer: AlertsSchema,
    isBatched: true,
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
];
