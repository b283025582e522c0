import { randomBytes } from 'node:crypto';
import { Agent, request } from 'node:http';

import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';

/** What continues a trace in another process. */
export interface TraceContext {
  readonly traceId: string;
  readonly spanId: string;
}

type Values = Readonly<Record<string, string | number>>;

export interface OpenSpan extends TraceContext {
  /** Ends the span. A second end is ignored. @param error why it failed; null: it didn't */
  end(error: string | null, attributes?: Values): void;
}

const SEVERITIES = { DEBUG: 5, INFO: 9, WARN: 13, ERROR: 17 } as const;
const KINDS = { internal: 1, server: 2, client: 3 } as const;

const SEND_EVERY_MS = 2000;
const SEND_TIMEOUT_MS = 5000;
/** A receiver that is away for longer than that many spans or lines misses the rest. */
const QUEUE = 1000;

const attributesOf = (values: Values) =>
  Object.entries(values).map(([key, value]) => ({
    key,
    value: typeof value === 'string' ? { stringValue: value } : { intValue: value },
  }));

const B3 = /^((?:[\da-f]{16}){1,2})-([\da-f]{16})(?:-|$)/;

/** The header or field `b3`, which carries a trace to the next process. */
export const b3Of = ({ traceId, spanId }: TraceContext): string => `${traceId}-${spanId}-1`;

/** What the field says; null if it is missing or malformed. */
export const contextOf = (b3: unknown): TraceContext | null => {
  const [, traceId, spanId] = typeof b3 === 'string' ? (B3.exec(b3.toLowerCase()) ?? []) : [];
  return traceId === undefined || spanId === undefined ? null : { traceId, spanId };
};

/**
 * Writes spans and log lines, and sends them to `OTEL_EXPORTER_OTLP_ENDPOINT` as OTLP/HTTP JSON. They are dropped
 * without a word if nothing receives them.
 * @param clockAheadMs by how much the process's clock is wrong
 */
export const createTelemetry = (node: string, clockAheadMs: () => number) => {
  const endpoint = process.env.OTEL_EXPORTER_OTLP_ENDPOINT;
  /** `name=value,…`, with percent-encoded values (OpenTelemetry specification, "OTLP Exporter"). */
  const given = (process.env.OTEL_EXPORTER_OTLP_HEADERS ?? '').split(',').flatMap((pair) => {
    const [name = '', value = ''] = pair.split('=', 2);
    return name === '' ? [] : [[name.trim(), decodeURIComponent(value)]];
  });
  const agent = new Agent({ keepAlive: true, maxSockets: 1 });
  const resource = {
    attributes: attributesOf({
      'service.name': process.env.OTEL_SERVICE_NAME ?? 'unknown_service',
      'service.namespace': SAMPLE_NAMESPACE,
      'service.instance.id': node,
    }),
  };
  let spans: object[] = [];
  let logRecords: object[] = [];

  const nanoseconds = (): string =>
    `${Math.round((performance.timeOrigin + performance.now() + clockAheadMs()) * 1000)}000`;
  const keep = (queue: object[], item: object): void => {
    if (endpoint !== undefined && queue.length < QUEUE) queue.push(item);
  };
  const send = (path: string, body: object): Promise<unknown> => {
    const sent = request(`${endpoint}${path}`, {
      method: 'POST',
      agent,
      headers: { ...Object.fromEntries(given), 'content-type': 'application/json', b3: '0' }, // b3: the upload itself isn't traced
      timeout: SEND_TIMEOUT_MS,
    });
    sent.on('response', (response) => response.resume());
    sent.on('timeout', () => sent.destroy());
    sent.on('error', () => undefined);
    return new Promise((resolve) => sent.end(JSON.stringify(body)).once('close', resolve));
  };
  const flush = (): Promise<unknown> => {
    const sent = [
      spans.length > 0 && send('/v1/traces', { resourceSpans: [{ resource, scopeSpans: [{ spans }] }] }),
      logRecords.length > 0 &&
        send('/v1/logs', { resourceLogs: [{ resource, scopeLogs: [{ logRecords }] }] }),
    ];
    spans = [];
    logRecords = [];
    return Promise.all(sent);
  };
  if (endpoint !== undefined) setInterval(flush, SEND_EVERY_MS).unref();

  return {
    /** Sends what is waiting. It never rejects. */
    flush,
    /** @param parent null starts a trace */
    start: (
      name: string,
      kind: keyof typeof KINDS,
      parent: TraceContext | null,
      attributes: Values = {},
    ): OpenSpan => {
      const traceId = parent?.traceId ?? randomBytes(16).toString('hex');
      const spanId = randomBytes(8).toString('hex');
      const startTimeUnixNano = nanoseconds();
      let isOpen = true;
      return {
        traceId,
        spanId,
        end: (error, more = {}) => {
          if (!isOpen) return;
          isOpen = false;
          keep(spans, {
            traceId,
            spanId,
            ...(parent === null ? {} : { parentSpanId: parent.spanId }),
            name,
            kind: KINDS[kind],
            startTimeUnixNano,
            endTimeUnixNano: nanoseconds(),
            attributes: attributesOf({ ...attributes, ...more }),
            status: error === null ? {} : { code: 2, message: error },
          });
        },
      };
    },
    log: (severity: keyof typeof SEVERITIES, line: string, context: TraceContext | null = null): void =>
      keep(logRecords, {
        timeUnixNano: nanoseconds(),
        severityNumber: SEVERITIES[severity],
        severityText: severity,
        body: { stringValue: line },
        ...context,
      }),
  };
};
