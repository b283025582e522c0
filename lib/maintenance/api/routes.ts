import { randomUUID } from 'node:crypto';

import { z } from 'zod';

import { scopeOfNodes, scopeOfSilence } from '#lib/alerting/api/cluster-scopes.ts';
import { endOf } from '#lib/alerting/silences/api/silences.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { LANG, TimeSchema } from '#lib/http/query.ts';
import { parsed, queryOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import type { Lang } from '#lib/messages/lang.ts';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Ms } from '#lib/model/time.ts';

import { confinedAnswer, requireReadable } from './confined.ts';
import { clusterAnswerDto, hinderedDto, maintenanceDto, stopAnswerDto } from './dto.ts';
import {
  MaintenanceDraftSchema,
  MaintenanceSchema,
  MaintenancesSchema,
  ProgressSchema,
  RestartPlanSchema,
  SelectorSchema,
  StopAnswerSchema,
} from './schema.ts';
import type { MaintenanceDto } from './schema.ts';
import { live } from './services.ts';

const DEFAULT_MS: Ms = 1_800_000;
const TITLED = 3;
const EndSchema = z.object({ endsAt: TimeSchema.optional() });

const QUESTION = {
  node: SelectorSchema.describe('the name or address of a node; may be repeated'),
  host: SelectorSchema.describe('a label `host`, or the host in the addresses of nodes; may be repeated'),
  rack: SelectorSchema.describe('a label `rack`; may be repeated'),
  zone: SelectorSchema.describe('a label `zone`; may be repeated'),
  askedAgoMs: z.coerce
    .number()
    .min(0)
    .optional()
    .describe(
      'when you repeat a question: the time since you first asked it, so that readings from then on count',
    ),
  ...LANG,
};

const selectionOf = ({ node, host, rack, zone }: NodeSelection): NodeSelection => {
  if (node.length + host.length + rack.length + zone.length > 0) return { node, host, rack, zone };
  throw new Problem('bad-request', 'name what stops: a node, host, rack or zone', 'node');
};

const titleOf = (selection: NodeSelection): string => {
  const names = SELECTOR_KINDS.flatMap((kind) => selection[kind]);
  return `${names.slice(0, TITLED).join(', ').slice(0, 190)}${names.length > TITLED ? `, +${names.length - TITLED}` : ''}`;
};

const begin = async (body: z.output<typeof MaintenanceDraftSchema>, lang: Lang): Promise<MaintenanceDto> => {
  const { id = randomUUID(), title, comment, createdBy, force, forMs } = body;
  const selection = selectionOf(body);
  const endsAt =
    endOf(parsed(EndSchema, body, 'body').endsAt, forMs, Date.now(), 'endsAt') ?? Date.now() + DEFAULT_MS;
  const refused = await live().maintenance.begin({
    id,
    selection,
    endsAt,
    title: title || titleOf(selection),
    comment,
    createdBy: createdBy || actor(),
    force,
    forMs,
    isHeld: body.hold,
    askedAgoMs: body.askedAgoMs,
  });
  if (refused === null) return maintenanceDto(await live().maintenance.get(id));
  const reasons = stopAnswerDto(refused, lang)
    .clusters.filter(({ answer }) => answer !== 'yes')
    .flatMap(({ reason, notCounted }) => [reason, ...notCounted.map(({ why }) => why)]);
  throw new Problem('not-safe', reasons.map(({ text }) => text).join(' '));
};

export const maintenanceRoutes = [
  route('get /api/ok-to-stop', {
    summary: 'Whether all clusters keep working if some nodes, hosts, racks or zones stop now',
    isByCluster: true,
    query: QUESTION,
    answer: StopAnswerSchema,
    handle: async ({ request, query, lang }) => {
      // A misspelled selector would leave nodes unchecked.
      const other = [...queryOf(request).keys()].find((name) => !Object.hasOwn(QUESTION, name));
      if (other !== undefined)
        throw new Problem('bad-request', `${other}: unknown parameter; use node, host, rack or zone`, other);
      const selection = selectionOf(query);
      await requireReadable(selection);
      const found = await live().maintenance.okToStop(selection, query.askedAgoMs);
      return stopAnswerDto(confinedAnswer(found), lang);
    },
  }),
  route('get /api/clusters/{cluster}/restart-plan', {
    summary:
      'A safe order to restart the members in, and the hosts, racks and zones whose loss alone stops the cluster',
    isByCluster: true,
    query: LANG,
    answer: RestartPlanSchema,
    handle: async ({ params, lang }) => {
      const { order, singlePoints } = await live().maintenance.restartPlan(params.cluster);
      return {
        order: order.map((step) => ({ ...step, ...clusterAnswerDto(step, lang) })),
        singlePoints:
          singlePoints && singlePoints.map((place) => ({ ...place, ...clusterAnswerDto(place, lang) })),
      };
    },
  }),
  route('get /api/maintenance', {
    summary: 'The maintenances of nodes that are planned, under way or overdue',
    answer: MaintenancesSchema,
    handle: async () => ({ maintenances: (await live().maintenance.list()).map(maintenanceDto) }),
  }),
  route('post /api/maintenance', {
    summary: 'Check that nodes may stop, and reserve them; 409 with the code `not-safe` if they may not',
    body: MaintenanceDraftSchema,
    answer: MaintenanceSchema,
    status: 201,
    // A whole host has alerts that belong to no cluster.
    clusterScope: async ({ body }) =>
      body.host.length + body.rack.length + body.zone.length > 0
        ? null
        : scopeOfNodes((await live().maintenance.okToStop(selectionOf(body), Infinity)).nodes),
    handle: ({ body, lang }) => begin(body, lang),
  }),
  route('get /api/maintenance/{maintenance}', {
    summary: 'One maintenance',
    answer: MaintenanceSchema,
    handle: async ({ params }) => maintenanceDto(await live().maintenance.get(params.maintenance)),
  }),
  route('get /api/maintenance/{maintenance}/progress', {
    summary: 'The nodes of a maintenance that aren’t back, or haven’t caught up',
    query: LANG,
    answer: ProgressSchema,
    handle: async ({ params, lang }) => {
      const { waiting, ageMs } = await live().maintenance.progress(params.maintenance);
      return { waiting: waiting.map((each) => hinderedDto(each, lang)), ageMs };
    },
  }),
  route('post /api/maintenance/{maintenance}/hold', {
    summary: 'Keep the nodes of an overdue maintenance reserved for two more minutes',
    clusterScope: ({ params }) => scopeOfSilence(params.maintenance, null),
    handle: ({ params }) => live().maintenance.hold(params.maintenance),
  }),
  route('delete /api/maintenance/{maintenance}', {
    summary: 'End a maintenance now, and release its nodes',
    clusterScope: ({ params }) => scopeOfSilence(params.maintenance, null),
    handle: ({ params }) => live().maintenance.end(params.maintenance, actor()),
  }),
];
