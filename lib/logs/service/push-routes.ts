import { codeOf } from '#lib/model/code-of.ts';
import { decodeText } from '#lib/model/strings/decode-text.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { lossText, otlpReceiver } from '#lib/ingest/otlp-push.ts';
import { encodingOf, receivedBody, refusalOf } from '#lib/runtime/push-body.ts';
import { contentTypeOf, PUSH_MAX_BYTES, SYSLOG_PATH } from '#lib/runtime/push-route.ts';
import type { PushRequest, PushRoute } from '#lib/runtime/push-route.ts';
import { COST_PER_BYTE, COST_PER_VALUE } from '#lib/runtime/body-budget.ts';
import type { Reservation } from '#lib/runtime/body-budget.ts';
import { valuesInProtobuf, valuesInText } from '#lib/runtime/count-values.ts';
import { withUnpacked } from '#lib/runtime/push-bodies.ts';
import type { Packing } from '#lib/runtime/push-bodies.ts';
import { SyslogFrames } from '#lib/ingest/syslog-frames.ts';

import { parseLokiJson, parseLokiProtobuf } from '../formats/loki.ts';
import { groupLines, parseNdjson } from '../formats/ndjson.ts';
import { decodeOtlpLogsJson, decodeOtlpLogsProtobuf } from '../formats/otlp.ts';
import { parseSyslog } from '../formats/syslog.ts';
import type { LogStream } from '../log-stream.ts';

import type { Receiver } from './receiver.ts';

const JSON_TYPE = 'application/json';
const TEXT_TYPE = 'text/plain; charset=utf-8';

/** Runs a decoder. @throws Error with code `malformed`, unless the budget for bodies refuses */
const decode = (read: () => readonly LogStream[]): readonly LogStream[] => {
  try {
    return read();
  } catch (cause) {
    if (codeOf(cause) === 'full' || codeOf(cause) === 'too-large') throw cause;
    throw refusal('malformed', messageOf(cause));
  }
};

/** Lines without a time get that of their arrival (opentelemetry-proto, `logs.proto`: `observed_time_unix_nano`). */
const withTime = (streams: readonly LogStream[], now: Ms): readonly LogStream[] =>
  streams.map(({ entries, ...stream }) => ({
    ...stream,
    entries: entries.map((entry) => (entry.us === 0 ? { ...entry, us: now * 1000 } : entry)),
  }));

/** The routes that receive log lines. */
export const createLogRoutes = (append: Receiver, clock: Clock): readonly PushRoute[] => {
  /** Responds in plain text, as Loki does. Lines that are left out don't prevent others from being stored. */
  const inText =
    (receive: (request: PushRequest) => ReturnType<Receiver>): PushRoute['receive'] =>
    async (request) => {
      const headers = { 'content-type': TEXT_TYPE };
      try {
        const result = await receive(request);
        if (result.lost.length === 0) return { status: 204, headers: {}, body: null, ...result };
        return {
          status: 400,
          headers,
          body: `not all lines were stored: ${lossText(result.lost)}\n`,
          ...result,
        };
      } catch (cause) {
        const { status, headers: more, reason, message } = refusalOf(cause);
        return {
          status,
          headers: { ...headers, ...more },
          body: `${message}\n`,
          accepted: 0,
          lost: [[reason, 1]],
        };
      }
    };

  const store = (
    request: PushRequest,
    countValues: Packing['countValues'],
    read: (body: Uint8Array, room: Reservation) => readonly LogStream[],
    encoding: Packing['encoding'] = encodingOf(request),
  ): ReturnType<Receiver> =>
    withUnpacked(receivedBody(request), { encoding, maxBytes: PUSH_MAX_BYTES, countValues }, (body, room) =>
      append(decode(() => read(body, room))),
    );

  /** Loki’s clients send everything but JSON as a protobuf message in a snappy block, whatever the headers say. */
  const receiveLoki = inText((request) =>
    contentTypeOf(request) === JSON_TYPE
      ? store(request, valuesInText, (body) => parseLokiJson(decodeText(body, 'the body')))
      : store(request, valuesInProtobuf, parseLokiProtobuf, 'snappy'),
  );

  const receiveOtlp = otlpReceiver('rejectedLogRecords', (request, isJson) =>
    store(request, isJson ? valuesInText : valuesInProtobuf, (body, room) => {
      let cost = 0;
      const streams = (isJson ? decodeOtlpLogsJson : decodeOtlpLogsProtobuf)(body, (fields, characters) => {
        // Copies share their texts until they are stored, so they cost less than what is received.
        cost += Math.max(fields * COST_PER_VALUE, characters * COST_PER_BYTE) / 4;
        room.growTo(cost);
      });
      return withTime(streams, clock.wall());
    }),
  );

  const receiveNdjson = inText((request) =>
    store(request, valuesInText, (body) => parseNdjson(decodeText(body, 'the body'), clock.wall())),
  );

  const receiveSyslog = inText((request) =>
    append(
      groupLines(
        new SyslogFrames()
          .add(receivedBody(request))
          .map((message) => parseSyslog(message.toString(), request.headers.peer ?? '', clock.wall())),
      ),
    ),
  );

  return [
    { path: SYSLOG_PATH, format: 'syslog', receive: receiveSyslog },
    { path: '/loki/api/v1/push', format: 'loki', receive: receiveLoki },
    { path: '/api/prom/push', format: 'loki', receive: receiveLoki },
    { path: '/v1/logs', format: 'otlp-logs', receive: receiveOtlp },
    { path: '/otlp/v1/logs', format: 'otlp-logs', receive: receiveOtlp },
    { path: '/api/ingest/logs', format: 'ndjson', receive: receiveNdjson },
  ];
};
