import assert from 'node:assert/strict';

import { CALL } from './server.ts';
import type { Check } from './server.ts';

const TRACE = `/api/v2/trace/${CALL.traceId}`;
const NAMES = ['services', 'spans?serviceName=mail', 'remoteServices?serviceName=mail'];

const returns = (path: string, expected: unknown, spans: readonly object[] = [CALL]): Check => async (server) => {
  await server.send(...spans);
  assert.equal(await (await server.get(path)).text(), JSON.stringify(expected));
};
const fails = (path: string, status: number, reason: RegExp): Check => async (server) => {
  const response = await server.get(path);
  assert.equal(response.status, status);
  assert.match(response.headers.get('content-type') ?? '', /^text\/plain/);
  assert.match(await response.text(), reason);
};
const spansOf = (...services: string[]): object[] => services.map((serviceName) => ({ ...CALL, localEndpoint: { serviceName } }));
const mayKeepNames = (services: readonly string[], isKept: boolean): Check => async (server) => {
  await server.send(...spansOf(...services));
  for (const path of NAMES) {
    const control = (await server.get(`/api/v2/${path}`)).headers.get('cache-control') ?? 'no-store';
    assert.equal(control, isKept ? 'max-age=300, must-revalidate' : 'no-store', path);
  }
  assert.deepEqual(await server.read('/api/v2/services'), services.toSorted());
};

/** How the server responds over HTTP. */
export const SERVER_CASES: Readonly<Record<string, Check>> = {
  'a trace by its id': returns(TRACE, [CALL]),
  'a space after the id is ignored': returns(`${TRACE}%20`, [CALL]),
  'an unknown trace': fails(TRACE, 404, new RegExp(`^${CALL.traceId} not found$`)),
  'a malformed id': fails('/api/v2/trace/12-ab', 400, /12-ab/),
  'several traces, of which one exists': returns(`/api/v2/traceMany?traceIds=beef,${CALL.traceId}`, [[CALL]]),
  'several traces without ids': fails('/api/v2/traceMany?traceIds=', 400, /traceIds/),
  'several traces with one id': fails('/api/v2/traceMany?traceIds=beef', 400, /two/),
  'several traces with a malformed id': fails('/api/v2/traceMany?traceIds=beef,12-ab', 400, /12-ab/),
  'a search without parameters': returns('/api/v2/traces', [[CALL]]),
  'the services of an empty store': returns('/api/v2/services', [], []),
  'names aren’t cached with three services': mayKeepNames(['web', 'app', 'db'], false),
  'names are sorted, and cached with four services': mayKeepNames(['web', 'app', 'db', 'cart'], true),
  'the spans of a service whose name isn’t ASCII': returns('/api/v2/spans?serviceName=注文', ['get'], spansOf('注文')),
  'the callees of a service whose name isn’t ASCII': returns('/api/v2/remoteServices?serviceName=注文', ['app'], spansOf('注文')),
  'a tab in the name of a service': returns('/api/v2/services', ['a\tb'], spansOf('a\tb')),
  'the API is also below /zipkin': returns('/zipkin/api/v2/traces', [[CALL]]),
  'pages of any origin may read': async (server) => {
    const response = await server.get('/api/v2/traces', { origin: 'http://elsewhere.example' });
    assert.equal(response.headers.get('access-control-allow-origin'), '*');
  },
  'the first page redirects to /zipkin/': async (server) =>
    assert.equal((await server.get('/')).headers.get('location'), '/zipkin/'),
  '/info gives Zipkin’s version': async (server) => assert.match(await (await server.get('/info')).text(), /"zipkin"/),
  'the method TRACE is rejected': async (server) => assert.equal(await server.statusOf('TRACE', '/api/v2/traces'), 405),
};
