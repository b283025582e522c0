import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { parseArgs } from 'node:util';

/**
 * Serves the API from source, without a build and without pages. Takes the same options as `quorate serve`, as far as
 * tests need them.
 */
const { values } = parseArgs({
  options: { listen: { type: 'string', default: '' }, data: { type: 'string' }, config: { type: 'string' } },
});
Object.assign(process.env, {
  QUORATE_LISTEN: values.listen,
  QUORATE_DATA: values.data,
  QUORATE_CONFIG: values.config,
});
const { boot } = await import('#lib/engine/boot.ts');
const { handle } = await import('#lib/engine/api/router.ts');
const { hostname, port } = new URL(`http://${values.listen}`);

createServer((request, response) => {
  const { method = 'GET', url } = request;
  delete request.headers['accept-encoding']; // the response is passed on as text
  const headers = Object.entries(request.headers).map(([name, value]): [string, string] => [
    name,
    String(value),
  ]);
  void buffer(request).then(async (body) => {
    const content = body.length === 0 ? {} : { body: new Uint8Array(body) };
    const answer = await handle(
      new Request(`http://${values.listen}${url}`, { method, headers, ...content }),
    );
    response.writeHead(answer.status, Object.fromEntries(answer.headers)).end(await answer.text());
  });
}).listen(Number(port), hostname);
await boot(() => process.exit(1));
