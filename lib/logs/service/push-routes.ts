import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import { lossText, otlpReceiver } from '#lib/runtime/otlp-push.ts';
import { decompressed, encodingOf, receivedBody, refusalOf } from '#lib/runtime/push-body.ts';
import { contentTypeOf, PUSH_MAX_BYTES, SYSLOG_PATH } from '#lib/runtime/push-route.ts';
import type { PushRequest, PushRoute } from '#lib/runtime/push-route.ts';
import { decompressBlock } from '#lib/runtime/snappy-block.ts';
import { SyslogFrames } from '#lib/runtime/syslog-frames.ts';

import { parseLokiJson, parseLokiProtobuf } from '../formats/loki.ts';
import { groupLines, parseNdjson } from '../formats/ndjson.ts';
import { decodeOtlpLogsJson, decodeOtlpLogsProtobuf } from '../formats/otlp.ts';
import { parseSyslog } from '../formats/syslog.ts';
import type { LogStream } from '../log-stream.ts';

import type { Receiver } from './receiver.ts';

const JSON_TYPE = 'application/json';
const TEXT_TYPE = 'text/plain; charset=utf-8';

/** Runs a decoder. @throws Error with code `malformed` */
const decode = (read: () => readonly LogStream[]): readonly LogStream[] => {
  try {
    return read();
  } catch (cause) {
    throw refusal('malformed', messageOf(cause));
  }
};

/** Loki’s clients send everything but JSON as a protobuf message in a snappy block, whatever the headers say. */
const readLoki = async (request: PushRequest): Promise<readonly LogStream[]> => {
  const body = receivedBody(request);
  if (contentTypeOf(request) === JSON_TYPE) {
    const json = await decompressed(body, encodingOf(request));
    return decode(() => parseLokiJson(Buffer.from(json).toString()));
  }
  const message = await decompressBlock(body, PUSH_MAX_BYTES).catch((cause: unknown) => {
    const isTooLarge = cause instanceof Error && 'code' in cause && cause.code === 'too-large';
    throw isTooLarge ? cause : refusal('malformed', messageOf(cause));
  });
  return decode(() => parseLokiProtobuf(message));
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
    (read: (request: PushRequest) => Promise<readonly LogStream[]>): PushRoute['receive'] =>
    async (request) => {
      const headers = { 'content-type': TEXT_TYPE };
      try {
        const result = await append(await read(request));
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

  const receiveOtlp = otlpReceiver('rejectedLogRecords', async (request, isJson) => {
    const body = await decompressed(receivedBody(request), encodingOf(request));
    const streams = decode(() => (isJson ? decodeOtlpLogsJson : decodeOtlpLogsProtobuf)(body));
    return append(withTime(streams, clock.wall()));
  });

  const readNdjson = async (request: PushRequest): Promise<readonly LogStream[]> => {
    const body = await decompressed(receivedBody(request), encodingOf(request));
    return parseNdjson(Buffer.from(body).toString(), clock.wall());
  };

  const readSyslog = async (request: PushRequest): Promise<readonly LogStream[]> =>
    groupLines(
      new SyslogFrames()
        .add(receivedBody(request))
        .map((message) => parseSyslog(message.toString(), request.headers.peer ?? '', clock.wall())),
    );

  return [
    { path: SYSLOG_PATH, format: 'syslog', receive: inText(readSyslog) },
    { path: '/loki/api/v1/push', format: 'loki', receive: inText(readLoki) },
    { path: '/api/prom/push', format: 'loki', receive: inText(readLoki) },
    { path: '/v1/logs', format: 'otlp-logs', receive: receiveOtlp },
    { path: '/otlp/v1/logs', format: 'otlp-logs', receive: receiveOtlp },
    { path: '/api/ingest/logs', format: 'ndjson', receive: inText(readNdjson) },
  ];
};
