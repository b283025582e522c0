import 'server-only';

import { problemOf, retryHeaders } from '#lib/http/problem.ts';
import { lengthOf, partsOf } from '#lib/http/request.ts';
import { route } from '#lib/http/route.ts';
import { Reservation } from '#lib/runtime/body-budget.ts';

import type { WriteReceipt } from '../service/remote-write.ts';
import { createWriteGroups } from '../service/write-groups.ts';
import { describeRejected } from '../tsdb/ordered-writes.ts';
import { live } from './services.ts';
import type { WriteAnswer } from './services.ts';

export const MAX_WRITE_BYTES = 32 * 1024 * 1024;
const PROTOBUF = /^application\/x-protobuf\s*(?:;|$)/i;
/** The name of the message in `Content-Type`; without it, version 1.0 is meant. */
const VERSION_2 = /;\s*proto\s*=\s*io\.prometheus\.write\.v2\.Request\b/i;
const OTHER_PROTO = /;\s*proto\s*=\s*(?!prometheus\.WriteRequest\b)/i;

const store = createWriteGroups((requests) => live().remoteWrite.receive(requests));

const answerOf = (
  { samples, histograms, exemplars, rejected }: WriteReceipt,
  isSecond: boolean,
): WriteAnswer => {
  const written: Readonly<Record<string, string>> = isSecond
    ? {
        'x-prometheus-remote-write-samples-written': String(samples),
        'x-prometheus-remote-write-histograms-written': String(histograms),
        'x-prometheus-remote-write-exemplars-written': String(exemplars),
      }
    : {};
  return rejected.length === 0
    ? { status: 204, text: null, headers: written }
    : { status: 400, text: `not all samples were stored: ${describeRejected(rejected)}`, headers: written };
};

/** The slower of two copies of a request stores nothing, which senders must not take for a failure. */
const asCopy = (receipt: WriteReceipt): WriteReceipt => {
  const rejected = receipt.rejected.filter(([reason]) => reason !== 'out of order sample');
  return { ...receipt, ...(rejected.length === 0 ? receipt.received : {}), rejected };
};

/** Stores the samples of a request. Never rejects: errors are answers. */
export const receiveWrite = async (
  headers: Pick<Headers, 'get'>,
  readBody: (room: Reservation) => Promise<Uint8Array>,
): Promise<WriteAnswer> => {
  const type = headers.get('content-type') ?? '';
  const isSecond = VERSION_2.test(type);
  if (!PROTOBUF.test(type) || (!isSecond && OTHER_PROTO.test(type)))
    return { status: 415, text: `content-type ${type} isn’t supported; send application/x-protobuf` };
  if ((headers.get('content-encoding') ?? 'snappy') !== 'snappy')
    return { status: 415, text: 'compress the body with snappy' };
  try {
    return await new Reservation('push').during(async (room) => {
      room.fit(lengthOf(headers), MAX_WRITE_BYTES);
      const body = await readBody(room);
      const { writeRelay } = live();
      // The leader comes first: samples that were stored here would be out of order when the sender repeats them.
      const passed = (await writeRelay?.pass(headers, body)) ?? null;
      if (passed !== null && (passed.status >= 500 || passed.status === 429)) return passed;
      const mayBeCopy = writeRelay?.mayBeCopy(headers) === true;
      const receipt = await store({ body, version: isSecond ? 2 : 1 });
      return passed ?? answerOf(mayBeCopy ? asCopy(receipt) : receipt, isSecond);
    });
  } catch (cause) {
    const { status, body } = problemOf(cause);
    return { status, text: body.message, headers: retryHeaders(status) };
  }
};

/** Receives samples from other Prometheus servers and agents (Prometheus specification, "Remote-Write" 1.0 and 2.0). */
export const writeRoute = route('post /api/v1/write', {
  summary: 'Receives samples by Prometheus’s remote write, versions 1.0 and 2.0',
  access: 'ingest',
  answer: 'text/plain',
  status: 204,
  handle: async ({ request }) => {
    const { text, ...init } = await receiveWrite(request.headers, (room) =>
      room.read(partsOf(request), 0, MAX_WRITE_BYTES),
    );
    return new Response(text, init);
  },
});
