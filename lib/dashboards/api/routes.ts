import 'server-only';

import { z } from 'zod';

import { iso } from '#lib/http/dto.ts';
import { Problem } from '#lib/http/problem.ts';
import { parsed } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { renderText } from '#lib/messages/render.ts';

import { DashboardDraftSchema, GapSchema } from '../dashboard.ts';
import { importGrafana } from '../grafana/import.ts';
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

const ImportedSchema = DashboardSchema.extend({
  /** What couldn't be taken over. `panel` is a title; null: it concerns the whole dashboard. */
  missing: z.array(GapSchema.extend({ panel: z.string().nullable(), message: z.string() })),
});
/** Programs may send back what an import returned. */
const SentSchema = DashboardDraftSchema.extend({ missing: z.array(z.unknown()).optional() });

/** Reads a dashboard of Grafana, or one that Quorate exported. */
const readImport = (
  body: Readonly<Record<string, unknown>>,
): NonNullable<ReturnType<typeof importGrafana>> => {
  const isOurs = 'name' in body && 'variables' in body && !('title' in body);
  const imported = isOurs
    ? { draft: { name: body.name, panels: body.panels, variables: body.variables }, gaps: [] }
    : importGrafana(body);
  if (imported === null)
    throw new Problem(
      'bad-request',
      'this isn’t a Grafana dashboard: it has neither panels nor rows. In Grafana, export the “Classic” model',
    );
  return { draft: parsed(DashboardDraftSchema, imported.draft, 'body'), gaps: imported.gaps };
};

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
    body: SentSchema,
    answer: DashboardSchema,
    status: 201,
    handle: async ({ body: { missing: _missing, ...draft } }) => dto(await live().dashboards.create(draft)),
  }),
  route('post /api/dashboards/grafana', {
    summary:
      'Import a dashboard that Grafana or Quorate exported. `missing` lists what couldn’t be taken over',
    body: z.looseObject({}),
    answer: ImportedSchema,
    status: 201,
    handle: async ({ body, lang }) => {
      const { draft, gaps } = readImport(body);
      const missing = [
        ...gaps.map((gap) => ({ panel: null, ...gap })),
        ...draft.panels.flatMap((panel) => (panel.gaps ?? []).map((gap) => ({ panel: panel.title, ...gap }))),
      ].map((gap) => ({
        ...gap,
        message: renderText({ code: `dashboards.gap.${gap.what}`, params: { detail: gap.detail } }, lang),
      }));
      return { ...dto(await live().dashboards.create(draft)), missing };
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
    body: SentSchema,
    answer: DashboardSchema,
    handle: async ({ params, body: { missing: _missing, ...draft }, version }) =>
      dto(await live().dashboards.edit(params.dashboard, draft, version)),
  }),
  route('delete /api/dashboards/{dashboard}', {
    summary: 'Delete a dashboard; If-Match carries the version that was read',
    versioned: true,
    handle: async ({ params, version }) => live().dashboards.remove(params.dashboard, version),
  }),
];
