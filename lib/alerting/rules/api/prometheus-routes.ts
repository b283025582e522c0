import 'server-only';

import { z } from 'zod';

import { live } from '#lib/alerting/api/services.ts';
import { prometheusRoute } from '#lib/http/prometheus/route.ts';

import { alertJson, listRules, RULE_FILTER } from './rule-listing.ts';

const texts = z.record(z.string(), z.string());

export const prometheusRuleRoutes = [
  prometheusRoute('/api/v1/rules', {
    summary: 'Rules, in the Prometheus shape',
    query: RULE_FILTER,
    data: z.object({
      groups: z.array(z.object({ name: z.string(), file: z.string() }).loose()),
      groupNextToken: z.string().optional(),
    }),
    handle: async ({ query }) => ({ data: listRules((await live().rules.list()).groups, query) }),
  }),
  prometheusRoute('/api/v1/alerts', {
    summary: 'Alerts, in the Prometheus shape',
    data: z.object({
      alerts: z.array(
        z.object({
          labels: texts,
          annotations: texts,
          state: z.string(),
          activeAt: z.string(),
          value: z.string(),
        }),
      ),
    }),
    handle: async () => {
      const { groups } = await live().rules.list();
      const alerts = groups.flatMap((group) => group.rules.flatMap((rule) => rule.alerts.map(alertJson)));
      return { data: JSON.stringify({ alerts }) };
    },
  }),
  prometheusRoute('/api/v1/alertmanagers', {
    summary: 'The Alertmanagers that get our alerts, besides the receivers',
    data: z.object({
      activeAlertmanagers: z.array(z.object({ url: z.string() })),
      droppedAlertmanagers: z.array(z.object({})),
    }),
    handle: async () => {
      const activeAlertmanagers = live()
        .config()
        .alertmanagers.map((url) => ({ url }));
      return { data: JSON.stringify({ activeAlertmanagers, droppedAlertmanagers: [] }) };
    },
  }),
];
