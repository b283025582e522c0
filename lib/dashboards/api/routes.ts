import 'server-only';

import { z } from 'zod';

import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { parsed } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';

import { DashboardDraftSchema } from '../dashboard.ts';
import { importGrafana } from '../grafana.ts';
import type { Dashboard } from '../service/dashboards.ts';
import { live } from './services.ts';

const DashboardSchema = z.object({
  id: z.string(),
  version: z.int(),
  changedAt: z.iso.datetime(),
  ...DashboardDraftSchema.shape,
});
const DashboardsSchema = z.object({
  dashboards: z.array(
    z.object({
      id: z.string(),
      version: z.int(),
      changedAt: z.iso.datetime(),
      name: z.string(),
      panels: z.int(),
    }),
  ),
});

const dto = ({ id, version, changedAt, draft }: Dashboard): z.output<typeof DashboardSchema> => ({
  id,
  version,
  changedAt: iso(changedAt),
  ...draft,
});

export const dashboardRoutes = [
  route('get /api/dashboards', {
    summary: 'Dashboards by name',
    answer: DashboardsSchema,
    handle: async () => ({
      dashboards: live()
        .dashboards.list()
        .map(({ id, version, changedAt, draft: { name, panels } }) => ({
          id,
          version,
          changedAt: iso(changedAt),
          name,
          panels: panels.length,
        }))
        .toSorted((a, b) => a.name.localeCompare(b.name)),
    }),
  }),
  route('post /api/dashboards', {
    summary: 'A new dashboard',
    body: DashboardDraftSchema,
    answer: DashboardSchema,
    status: 201,
    handle: async ({ body }) => dto(await live().dashboards.create(body)),
  }),
  route('post /api/dashboards/grafana', {
    summary: 'Import a Grafana dashboard from its JSON. Panels that can’t be drawn are marked as unsupported',
    body: z.looseObject({}),
    answer: DashboardSchema,
    status: 201,
    handle: async ({ body }) => {
      const draft = importGrafana(body);
      if (draft === null)
        throw new Problem('bad-request', 'this isn’t a Grafana dashboard: it has neither panels nor rows');
      return dto(await live().dashboards.create(parsed(DashboardDraftSchema, draft, 'body')));
    },
  }),
  route('get /api/dashboards/{dashboard}', {
    summary: 'One dashboard',
    answer: DashboardSchema,
    handle: async ({ params }) => dto(live().dashboards.get(params.dashboard)),
  }),
  route('put /api/dashboards/{dashboard}', {
    summary: 'Edit a dashboard; If-Match carries the version that was read',
    versioned: true,
    body: DashboardDraftSchema,
    answer: DashboardSchema,
    handle: async ({ params, body, version }) =>
      dto(await live().dashboards.edit(params.dashboard, body, version)),
  }),
  route('delete /api/dashboards/{dashboard}', {
    summary: 'Delete a dashboard; If-Match carries the version that was read',
    versioned: true,
    handle: async ({ params, version }) => live().dashboards.remove(params.dashboard, version),
  }),
];
