import 'server-only';

import { Problem, problemOf, retryHeaders } from '#lib/http/problem.ts';
import { lengthOf, partsOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { Reservation } from '#lib/runtime/body-budget.ts';
import { valuesInProtobuf, valuesInText } from '#lib/runtime/count-values.ts';
import { withUnpacked } from '#lib/runtime/push-bodies.ts';

import { exportResponse } from '../otlp/response.ts';
import { describeRejected } from '../tsdb/ordered-writes.ts';
import { live } from './services.ts';

const MAX_BYTES = 32 * 1024 * 1024;
const TYPES = { protobuf: 'application/x-protobuf', json: 'application/json' } as const;

/** Their decoder makes several objects of each value. */
const COUNTS = { protobuf: (body: Uint8Array) => 4 * valuesInProtobuf(body), json: valuesInText };

const store = (request: Request, format: keyof typeof TYPES) =>
  new Reservation('push').during(async (room) => {
    const encoding = request.headers.get('content-encoding') ?? 'identity';
    if (encoding !== 'identity' && encoding !== 'gzip')
      throw new Problem('bad-request', `send ${encoding} bodies as gzip, or uncompressed`);
    const body = await room.read(partsOf(request), lengthOf(request.headers), MAX_BYTES);
    return withUnpacked(body, { encoding, maxBytes: MAX_BYTES, countValues: COUNTS[format] }, (plain) =>
      live().remoteWrite.receiveOtlp(plain, format),
    );
  });

const receive = async (request: Request): Promise<Response> => {
  const type = (request.headers.get('content-type') ?? '').split(';')[0]?.trim() ?? '';
  const format = type === TYPES.json ? 'json' : type === TYPES.protobuf ? 'protobuf' : null;
  if (format === null)
    return new Response(`unsupported content type: ${type}, supported: [${TYPES.json}, ${TYPES.protobuf}]`, {
      status: 415,
    });
  try {
    const { rejected } = await store(request, format);
    const count = rejected.reduce((sum, [, points]) => sum + points, 0);
    const answer = exportResponse('rejectedDataPoints', count, describeRejected(rejected), format === 'json');
    return new Response(Buffer.from(answer), {
      headers: { 'content-type': TYPES[format] },
    });
  } catch (cause) {
    const { status, body } = problemOf(cause);
    return new Response(body.message, { status, headers: retryHeaders(status) });
  }
};

/** Receives metrics of OpenTelemetry, at Prometheus's address and at the protocol's own. */
export const otlpRoutes = (['/api/v1/otlp/v1/metrics', '/v1/metrics'] as const).map((path) =>
  route(`post ${path}`, {
    summary: 'Receives metrics of OpenTelemetry (OTLP/HTTP), as protobuf or JSON',
    access: 'ingest',
    answer: 'application/',
    handle: ({ request }) => receive(request),
  }),
);
