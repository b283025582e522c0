import 'server-only';

import { finished } from 'node:stream';

import { z } from 'zod';

import { requireLoopback } from '#lib/http/loopback.ts';
import { patiently } from '#lib/http/patiently.ts';
import { principal } from '#lib/http/principal.ts';
import { parameter } from '#lib/http/query.ts';
import { bytesOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { currentResponse } from '#lib/http/server.ts';

import { live } from './services.ts';

/** A whole backup may take longer to arrive than a request may. */
const PART_BYTES = 4 * 1024 * 1024;

/** A backup has the secrets, which nothing else reveals. Without accounts, a reverse proxy may let anybody in. */
const requireTrusted = (request: Request): void => {
  if (principal().kind === 'local')
    requireLoopback(
      request,
      'without accounts, backups are made and restored only on the machine that runs Quorate',
    );
};

/** A backup contains secrets, and a restore replaces the accounts, so both are for administrators. */
export const backupRoutes = [
  route('post /api/backup', {
    summary: 'All stored data as one tar archive, including secrets',
    access: 'administer',
    answer: 'application/x-tar',
    handle: async ({ request }) => {
      requireTrusted(request);
      return new Response(await patiently(live().backups.create(request.signal)), {
        headers: { 'content-type': 'application/x-tar', 'cache-control': 'no-store, no-transform' },
      });
    },
  }),
  route('put /api/restore/file', {
    summary: 'Uploads the backup to restore, in parts of up to 4 MiB',
    access: 'administer',
    isDryRun: true,
    query: {
      offset: parameter('how many bytes the parts before have; absent: this is the first', (value, reject) =>
        /^\d{1,15}$/.test(value) ? Number(value) : reject(`"${value}" is not a number of bytes`),
      ),
    },
    handle: async ({ request, query }) => {
      requireTrusted(request);
      return live().backups.upload(query.offset ?? 0, await bytesOf(request, PART_BYTES));
    },
  }),
  route('post /api/restore', {
    summary:
      'Checks the uploaded backup, and restarts with its data. The replaced data stays in the data folder',
    access: 'administer',
    isSelfAudited: true, // in the restored log
    body: z.strictObject({ bytes: z.int().min(1).describe('the size of the backup') }),
    handle: async ({ request, body }) => {
      requireTrusted(request);
      const { backups } = live();
      const { name, kind } = principal();
      const response = currentResponse();
      await patiently(backups.stage(body.bytes, { actor: name, by: kind }));
      if (response === null) backups.restart();
      else finished(response, backups.restart);
    },
  }),
];
