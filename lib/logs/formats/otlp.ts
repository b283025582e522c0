import { attributeText } from '#lib/model/attributes.ts';
import type { Attributes } from '#lib/model/attributes.ts';
import type { Labels } from '#lib/model/labels.ts';
import {
  attributesOf,
  countOf,
  instantFrom,
  listOf,
  objectOf,
  parseJson,
  scopeOf,
  textOf,
  valueOf,
} from '#lib/traces/otlp/json-values.ts';
import { WireReader } from '#lib/traces/otlp/wire.ts';
import type { WireAttributes } from '#lib/traces/otlp/wire.ts';
import type { Instant, SpanSource } from '#lib/traces/span.ts';

import type { LogEntry, LogStream } from '../log-stream.ts';

/** The attributes of a resource that identify a stream: those of Loki ("Ingesting logs to Loki using OpenTelemetry"), and the host. */
const STREAM_ATTRIBUTES: ReadonlySet<string> = new Set(
  (
    'service.name service.namespace service.instance.id host.name deployment.environment deployment.environment.name ' +
    'cloud.region cloud.availability_zone k8s.cluster.name k8s.namespace.name k8s.pod.name k8s.container.name ' +
    'container.name k8s.replicaset.name k8s.deployment.name k8s.statefulset.name k8s.daemonset.name k8s.cronjob.name ' +
    'k8s.job.name'
  ).split(' '),
);

const labelName = (key: string): string => key.replaceAll(/[^A-Za-z0-9_]/g, '_').replace(/^(?=\d)/, 'key_');
const labelsOf = (attributes: Attributes): Labels =>
  Object.fromEntries(attributes.map(([key, value]) => [labelName(key), attributeText(value)]));

/** The fields of another server as labels, without the empty ones. */
export const labelsOfFields = (fields: Labels): Labels =>
  labelsOf(Object.entries(fields).filter(([, value]) => value !== ''));

const ATTRIBUTE_NAMES = new Map([...STREAM_ATTRIBUTES].map((key) => [labelName(key), key]));

/** OpenTelemetry's name for the label of a stream, such as `host.name` for `host_name`. Others keep their names. */
export const attributeName = (label: string): string => ATTRIBUTE_NAMES.get(label) ?? label;

/** A record as it was received (opentelemetry-proto, `logs.proto`). Missing parts are '' or 0. */
interface LogRecord {
  readonly at: Instant;
  readonly observedAt: Instant;
  readonly severityNumber: number;
  readonly severityText: string;
  readonly body: string;
  readonly attributes: Attributes;
  readonly traceId: string;
  readonly spanId: string;
  readonly eventName: string;
}

/** The names of the severity numbers, four for each. */
export const SEVERITIES = ['TRACE', 'DEBUG', 'INFO', 'WARN', 'ERROR', 'FATAL'];
const severityOf = (number: number): string => SEVERITIES[Math.ceil(number / 4) - 1] ?? '';

const entryOf = (record: LogRecord, shared: Labels): LogEntry => {
  const { at, observedAt, severityNumber, severityText, body, attributes, traceId, spanId, eventName } =
    record;
  const own = {
    severity_text: severityText === '' ? severityOf(severityNumber) : severityText,
    event_name: eventName,
    trace_id: /^0*$/.test(traceId) ? '' : traceId,
    span_id: /^0*$/.test(spanId) ? '' : spanId,
  };
  return {
    ...(at.us === 0 ? observedAt : at),
    line: body,
    metadata: {
      ...shared,
      ...labelsOf(attributes),
      ...Object.fromEntries(Object.entries(own).filter(([, value]) => value !== '')),
    },
  };
};

const streamOf = (
  resource: Attributes,
  { name, version, attributes }: SpanSource['scope'],
  records: readonly LogRecord[],
): LogStream => {
  const scope = {
    ...(name === '' ? {} : { scope_name: name }),
    ...(version === '' ? {} : { scope_version: version }),
  };
  const shared = {
    ...labelsOf(resource.filter(([key]) => !STREAM_ATTRIBUTES.has(key))),
    ...labelsOf(attributes),
    ...scope,
  };
  return {
    labels: labelsOf(resource.filter(([key]) => STREAM_ATTRIBUTES.has(key))),
    entries: records.map((record) => entryOf(record, shared)),
  };
};

/** Values of attributes are shortened, but not the line itself. */
const bodyFrom = (value: unknown): string => {
  const { stringValue } = objectOf(value);
  return typeof stringValue === 'string' ? stringValue : bodyText(valueOf(value));
};
const bodyText = (value: Parameters<typeof attributeText>[0]): string =>
  value === null ? '' : attributeText(value);

const recordFrom = (from: unknown): LogRecord => {
  const record = objectOf(from);
  return {
    at: instantFrom(record.timeUnixNano),
    observedAt: instantFrom(record.observedTimeUnixNano),
    severityNumber: countOf(record.severityNumber),
    severityText: textOf(record.severityText),
    body: bodyFrom(record.body),
    attributes: attributesOf(record.attributes),
    traceId: textOf(record.traceId).toLowerCase(),
    spanId: textOf(record.spanId).toLowerCase(),
    eventName: textOf(record.eventName),
  };
};

/** Decodes the lines of OTLP in JSON. @throws Error if it is malformed */
export const decodeOtlpLogsJson = (body: Uint8Array): readonly LogStream[] =>
  listOf(objectOf(parseJson(body)).resourceLogs).flatMap((one) => {
    const { resource, scopeLogs } = objectOf(one);
    const attributes = attributesOf(objectOf(resource).attributes);
    return listOf(scopeLogs).map((each) => {
      const { scope, logRecords } = objectOf(each);
      return streamOf(attributes, scopeOf(scope), listOf(logRecords).map(recordFrom));
    });
  });

const UNKNOWN: Instant = { us: 0, ns: 0 };

const readBody = (reader: WireReader): string => {
  const start = reader.pos;
  const end = reader.enter();
  if (reader.isWithin(end) && reader.uint32() === 0x0a) {
    const text = reader.text();
    if (reader.pos === end) return text;
  }
  reader.pos = start;
  return bodyText(reader.value());
};

const readRecord = (reader: WireReader): LogRecord => {
  const attributes: WireAttributes = { entries: [], dropped: 0 };
  let [at, observedAt] = [UNKNOWN, UNKNOWN];
  let [severityNumber, severityText, body, traceId, spanId, eventName] = [0, '', '', '', '', ''];
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x09) at = reader.instant();
    else if (tag === 0x10) severityNumber = reader.uint32();
    else if (tag === 0x1a) severityText = reader.text();
    else if (tag === 0x2a) body = readBody(reader);
    else if (tag === 0x32) reader.attribute(attributes);
    else if (tag === 0x4a) traceId = reader.hex();
    else if (tag === 0x52) spanId = reader.hex();
    else if (tag === 0x59) observedAt = reader.instant();
    else if (tag === 0x62) eventName = reader.text();
    else reader.skipField(tag);
  }
  const { entries } = attributes;
  return {
    at,
    observedAt,
    severityNumber,
    severityText,
    body,
    attributes: entries,
    traceId,
    spanId,
    eventName,
  };
};

const readScope = (reader: WireReader, resource: Attributes): LogStream => {
  const records: LogRecord[] = [];
  let scope: SpanSource['scope'] = { name: '', version: '', attributes: [] };
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x0a) scope = reader.scope();
    else if (tag === 0x12) records.push(readRecord(reader));
    else reader.skipField(tag);
  }
  return streamOf(resource, scope, records);
};

/** Decodes the `ExportLogsServiceRequest` of OTLP (opentelemetry-proto, `logs.proto`). @throws Error if it is malformed */
export const decodeOtlpLogsProtobuf = (body: Uint8Array): readonly LogStream[] => {
  const reader = new WireReader(body);
  const streams: LogStream[] = [];
  while (reader.isWithin(reader.len)) {
    const tag = reader.uint32();
    if (tag !== 0x0a) {
      reader.skipField(tag);
      continue;
    }
    const scopes: number[] = [];
    let resource: Attributes = [];
    const end = reader.enter();
    while (reader.isWithin(end)) {
      const field = reader.uint32();
      if (field === 0x0a) resource = reader.resource();
      else {
        if (field === 0x12) scopes.push(reader.pos); // the resource may follow
        reader.skipField(field);
      }
    }
    for (const start of scopes) {
      reader.pos = start;
      streams.push(readScope(reader, resource));
    }
    reader.pos = end;
  }
  return streams;
};
