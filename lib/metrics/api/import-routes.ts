import 'server-only';

import { patiently } from '#lib/http/patiently.ts';
import { choice } from '#lib/http/query.ts';
import { bytesOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import {
  ImportCountsSchema,
  ImportProgressSchema,
  ImportStatusSchema,
  MAX_IMPORT_BYTES,
} from '#lib/model/series/history-import.ts';

import { live } from './services.ts';

/** What `quorate import` uses. It changes the past, so it is for administrators. */
export const importRoutes = [
  route('get /api/imports/{source}', {
    summary: 'How far the import of another server’s history has come',
    access: 'administer',
    answer: ImportStatusSchema,
    handle: ({ params }) => live().imports.status(params.source),
  }),
  route('put /api/imports/{source}', {
    summary: 'Remembers how far an import has come',
    access: 'administer',
    body: ImportProgressSchema,
    handle: ({ params, body, request }) =>
      patiently(live().imports.keepProgress(params.source, body, request.signal)),
  }),
  route('put /api/imported-samples', {
    summary: 'Stores samples of one day (UTC), in the format of remote write 1.0',
    access: 'administer',
    isDryRun: true, // the audit log has the progress instead of each part
    query: { recent: choice(['include'], 'also store samples that rules take for the present') },
    answer: ImportCountsSchema,
    handle: async ({ request, query }) => {
      const body = await bytesOf(request, MAX_IMPORT_BYTES);
      return patiently(live().imports.add(body, query.recent !== null, request.signal));
    },
  }),
];
