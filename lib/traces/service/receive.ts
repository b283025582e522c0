import type { PushLoss } from '#lib/model/push-loss.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { lossText, otlpReceiver } from '#lib/ingest/otlp-push.ts';
import { decompressed, encodingOf, receivedBody, refusalOf } from '#lib/runtime/push-body.ts';
import { contentTypeOf, PUSH_MAX_BYTES } from '#lib/runtime/push-route.ts';
import type { PushRequest, PushResponse, PushRoute } from '#lib/runtime/push-route.ts';
import { valuesInProtobuf, valuesInText } from '#lib/runtime/count-values.ts';
import { withUnpacked } from '#lib/runtime/push-bodies.ts';

import { decodeSpans, SPAN_FORMATS } from '../decode.ts';
import type { DecodedSpans, SpanFormat } from '../decode.ts';
import type { Span } from '../span.ts';
import type { SpanStore } from './span-store.ts';
import type { SpanRequest } from './span-table.ts';

const MAX_AGE_MS: Ms = 7 * 86_400_000;
const MAX_AHEAD_MS: Ms = 600_000;

const timeProblem = ({ start }: Span, now: Ms): PushLoss | null => {
  if (start === null) return null;
  const at = start.us / 1000;
  return at < now - MAX_AGE_MS ? 'too-old' : at > now + MAX_AHEAD_MS ? 'in-future' : null;
};

const ENCODINGS = ['identity', 'gzip', 'deflate'] as const;

/**
 * Decodes the spans of a request, without those of impossible times.
 * @throws Error with code `malformed` or `too-large`
 */
export const readSpans = async (request: SpanRequest, receivedAt: Ms): Promise<DecodedSpans> => {
  const [name, compression] = request.format.split('+');
  const format = SPAN_FORMATS.find((one) => one === name);
  if (format === undefined) throw refusal('malformed', `the format ${request.format} is unknown`);
  const encoding = ENCODINGS.find((one) => one === compression) ?? 'identity';
  const body = await decompressed(request.body, encoding);
  try {
    const decoded = decodeSpans(body, format);
    const lost = new Map(decoded.lost);
    const spans = decoded.spans.filter((span) => {
      const problem = timeProblem(span, receivedAt);
      if (problem !== null) lost.set(problem, (lost.get(problem) ?? 0) + 1);
      return problem === null;
    });
    return { spans, lost: [...lost] };
  } catch (cause) {
    throw refusal('malformed', messageOf(cause));
  }
};

const PROTOBUF_TYPE = 'application/x-protobuf';

/**
 * The routes that receive spans.
 * @param assertRoom is asked before a request is decoded
 */
export const createSpanRoutes = (
  append: SpanStore['append'],
  clock: Clock,
  assertRoom?: SpanStore['assertRoom'],
): PushRoute[] => {
  const receive = async (request: PushRequest, format: SpanFormat): Promise<DecodedSpans> => {
    const encoding = encodingOf(request);
    const received = { format: `${format}+${encoding}`, body: receivedBody(request) };
    await assertRoom?.();
    const countValues = format.endsWith('json') ? valuesInText : valuesInProtobuf;
    return withUnpacked(received.body, { encoding, maxBytes: PUSH_MAX_BYTES, countValues }, async (body) => {
      const decoded = await readSpans({ format, body }, clock.wall());
      if (decoded.spans.length > 0) await append(decoded.spans, received);
      return decoded;
    });
  };

  const receiveOtlp = otlpReceiver('rejectedSpans', async (request, isJson) => {
    const { spans, lost } = await receive(request, isJson ? 'otlp-json' : 'otlp-protobuf');
    return { accepted: spans.length, lost };
  });

  const receiveZipkin = async (request: PushRequest, json: SpanFormat): Promise<PushResponse> => {
    try {
      const type = contentTypeOf(request);
      if (type === 'application/x-thrift')
        throw refusal('unsupported', `content type ${type} isn’t supported; send spans as JSON`);
      const { spans, lost } = await receive(request, type === PROTOBUF_TYPE ? 'zipkin-protobuf' : json);
      const body = lost.length === 0 ? null : `not all spans were stored: ${lossText(lost)}\n`;
      return { status: 202, headers: {}, body, accepted: spans.length, lost };
    } catch (cause) {
      const { status, headers, reason, message } = refusalOf(cause);
      const type = { 'content-type': 'text/plain; charset=utf-8' };
      return { status, headers: { ...type, ...headers }, body: message, accepted: 0, lost: [[reason, 1]] };
    }
  };

  return [
    { path: '/v1/traces', format: 'otlp-traces', receive: receiveOtlp },
    {
      path: '/api/v2/spans',
      format: 'zipkin',
      receive: (request) => receiveZipkin(request, 'zipkin-json'),
    },
    {
      path: '/api/v1/spans',
      format: 'zipkin',
      receive: (request) => receiveZipkin(request, 'zipkin-v1-json'),
    },
  ];
};
