import { GrafanaSourceSchema, RuleSourceSchema, RuleYamlSchema } from '#lib/alerting/rules/api/schema.ts';
import { Problem } from '#lib/http/problem.ts';
import { route } from '#lib/http/route.ts';

import { live } from './services.ts';

export const ruleSourceRoutes = [
  route('post /api/rules/grafana', {
    summary: 'The alert rules of a running Grafana as it exports them, which can then be taken over',
    isDryRun: true,
    body: GrafanaSourceSchema,
    answer: RuleYamlSchema,
    handle: async ({ body }) => ({ yaml: await live().targets.readGrafanaRules(body.url, body.token) }),
  }),
  route('post /api/rules/prometheus', {
    summary: 'The rules of a running Prometheus server as a rule file, which can then be taken over',
    isDryRun: true,
    body: RuleSourceSchema,
    answer: RuleYamlSchema,
    handle: async ({ body }) => {
      const yaml = await live().targets.readRules(body.url);
      if (yaml === null) throw new Problem('bad-request', `no Prometheus answers at ${body.url}`, 'url');
      return { yaml };
    },
  }),
];
