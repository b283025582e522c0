import { spawn } from 'node:child_process';
import { json } from 'node:stream/consumers';

import { NewReporterSchema } from '#lib/accounts/api/schema.ts';
import { read, send } from '#lib/engine/testdata/quorate.ts';
import { serve } from '#lib/engine/testdata/servers.ts';

/** Adds an observer to the running engine. @returns its token */
export const addObserver = async (name: string): Promise<string> =>
  (await read(NewReporterSchema, 'POST /api/observers', { body: { name } })).token;

/** Adds an observer and runs `quorate observe` for it. @returns a function that stops it */
export const startObserver = async (name: string): Promise<() => Promise<void>> => {
  const api = await serve(async (request, response) => {
    const headers = { authorization: request.headers.authorization ?? '' };
    const answer = await send(`POST ${request.url}`, { headers, body: await json(request).catch(() => null) });
    response.writeHead(answer.status).end(await answer.text());
  });
  const observer = spawn(process.execPath, ['bin/quorate.ts', 'observe', '--url', `http://${api.address}`], {
    env: { NODE_ENV: 'test', QUORATE_DEFAULT_CANARIES: 'off', QUORATE_TOKEN: await addObserver(name) },
    stdio: ['ignore', 'ignore', 'inherit'],
  });
  return () => {
    observer.kill();
    return api.stop();
  };
};
