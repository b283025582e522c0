import type { z } from 'zod';

import {
  MaintenanceSchema,
  MaintenancesSchema,
  ProgressSchema,
  StopAnswerSchema,
} from '#lib/maintenance/api/schema.ts';
import type { MaintenanceDraftSchema } from '#lib/maintenance/api/schema.ts';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import type { Ms } from '#lib/model/time.ts';

import { call } from '../client.ts';
import { DEFAULT_URL } from '../options.ts';

export type Draft = NodeSelection & z.input<typeof MaintenanceDraftSchema>;
export type Api = ReturnType<typeof createApi>;

/** A frozen leader never responds, but its successor will. */
const TIMEOUT_MS: Ms = 10_000;

const pathOf = (id: string): string => `/api/maintenance/${encodeURIComponent(id)}`;
const queryOf = (selection: NodeSelection): string =>
  new URLSearchParams(
    SELECTOR_KINDS.flatMap((kind) => selection[kind].map((name) => [kind, name])),
  ).toString();

/** Each function sends one request, and rejects with a `RequestError` if that fails. */
export const createApi = (url: string = DEFAULT_URL) => {
  const send = (path: string, method = 'GET', body?: object): Promise<unknown> =>
    call(url, path, {
      method,
      signal: AbortSignal.timeout(TIMEOUT_MS),
      ...(body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
    });
  return {
    ask: async (selection: NodeSelection, askedAgoMs: Ms) =>
      StopAnswerSchema.parse(await send(`/api/ok-to-stop?${queryOf(selection)}&askedAgoMs=${askedAgoMs}`)),
    begin: async (draft: Draft) => MaintenanceSchema.parse(await send('/api/maintenance', 'POST', draft)),
    list: async () => MaintenancesSchema.parse(await send('/api/maintenance')),
    get: async (id: string) => MaintenanceSchema.parse(await send(pathOf(id))),
    progress: async (id: string) => ProgressSchema.parse(await send(`${pathOf(id)}/progress`)),
    hold: (id: string) => send(`${pathOf(id)}/hold`, 'POST'),
    end: (id: string) => send(pathOf(id), 'DELETE'),
  };
};
