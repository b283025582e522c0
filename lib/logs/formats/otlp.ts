import { attributeText } from '#lib/model/attributes.ts';
import type { Attributes } from '#lib/model/attributes.ts';
import type { Labels } from '#lib/model/series/labels.ts';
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
import { shortened } from '#lib/traces/otlp/limits.ts';
import type { AttributeLimits } from '#lib/traces/otlp/limits.ts';
import { WireReader } from '#lib/traces/otlp/wire.ts';
import type { WireAttributes } from '#lib/traces/otlp/wire.ts';
import type { Instant, SpanSource } from '#lib/traces/span.ts';

import { levelOfWord } from '../level.ts';
import { MAX } from '../limits.ts';
import type { LogEntry, LogStream } from '../log-stream.ts';

import { metadataOf, readableStream, readOrNull } from './entries.ts';
import type { Field } from './entries.ts';

/** Lines have their own limits, which are reported. */
const WHOLE: AttributeLimits = { entries: Number.POSITIVE_INFINITY, text: (text) => text };

/** Learns beforehand how many fields and characters are copied from a resource to its lines. It may throw. */
type OnCopy = (fields: number, characters: number) => void;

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
const fieldsOf = (attributes: Attributes): Field[] =>
  attributes.map(([key, value]) => [labelName(key), attributeText(value)]);
const labelsOf = (attributes: Attributes): Labels => Object.fromEntries(fieldsOf(attributes));
const sizeOf = (fields: readonly Field[]): number =>
  fields.reduce((sum, [name, value]) => sum + name.length + value.length, 0);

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

/** Libraries for protobuf's own JSON send a name, such as `SEVERITY_NUMBER_WARN2`. */
const severityFrom = (value: unknown): number => {
  const [, name, step = 1] =
    (typeof value === 'string' && /^SEVERITY_NUMBER_([A-Z]+)([2-4])?$/.exec(value)) || [];
  return name === undefined ? countOf(value) : Math.max(0, SEVERITIES.indexOf(name) * 4 + Number(step));
};

const entryOf = (record: LogRecord, shared: readonly Field[]): LogEntry => {
  const { at, observedAt, severityNumber, severityText, body, attributes, traceId, spanId, eventName } =
    record;
  const usual = severityOf(severityNumber);
  const isImplied =
    severityNumber % 4 === 1 && (severityText === '' || levelOfWord(severityText) === levelOfWord(usual));
  const own = {
    severity_text: severityText === '' ? usual : severityText,
    severity_number: severityNumber === 0 || isImplied ? '' : String(severityNumber),
    event_name: eventName,
    trace_id: /^0*$/.test(traceId) ? '' : traceId,
    span_id: /^0*$/.test(spanId) ? '' : spanId,
  };
  const fields = [
    ...shared,
    ...fieldsOf(attributes),
    ...Object.entries(own).filter(([, value]) => value !== ''),
  ];
  const { us, ns } = at.us === 0 ? observedAt : at;
  // A value that says how much of it is missing is better than a line that is refused.
  const kept =
    sizeOf(fields) <= MAX.metadataBytes
      ? fields
      : fields.map(([name, value]): Field => [name, shortened(value)]);
  return { us, ns, line: body, metadata: metadataOf(kept) };
};

const streamOf = (
  resource: Attributes,
  { name, version, attributes }: SpanSource['scope'],
  records: readonly (LogRecord | null)[],
  onCopy: OnCopy | undefined,
): LogStream => {
  const scope = {
    ...(name === '' ? {} : { scope_name: name }),
    ...(version === '' ? {} : { scope_version: version }),
  };
  const shared = [
    ...fieldsOf(resource.filter(([key]) => !STREAM_ATTRIBUTES.has(key))),
    ...fieldsOf(attributes),
    ...Object.entries(scope),
  ];
  onCopy?.(records.length * shared.length, records.length * sizeOf(shared));
  return readableStream(
    labelsOf(resource.filter(([key]) => STREAM_ATTRIBUTES.has(key))),
    records.map((record) => record && entryOf(record, shared)),
  );
};

const bodyText = (value: Parameters<typeof attributeText>[0]): string =>
  value === null ? '' : attributeText(value);

const recordFrom = (from: unknown): LogRecord => {
  const record = objectOf(from);
  return {
    at: instantFrom(record.timeUnixNano),
    observedAt: instantFrom(record.observedTimeUnixNano),
    severityNumber: severityFrom(record.severityNumber),
    severityText: textOf(record.severityText),
    body: bodyText(valueOf(record.body, WHOLE)),
    attributes: attributesOf(record.attributes, WHOLE),
    traceId: textOf(record.traceId).toLowerCase(),
    spanId: textOf(record.spanId).toLowerCase(),
    eventName: textOf(record.eventName),
  };
};

/** Decodes the lines of OTLP in JSON. @throws Error if it is malformed */
export const decodeOtlpLogsJson = (body: Uint8Array, onCopy?: OnCopy): readonly LogStream[] =>
  listOf(objectOf(parseJson(body)).resourceLogs).flatMap((one) => {
    const { resource, scopeLogs } = objectOf(one);
    const attributes = readOrNull(() => attributesOf(objectOf(resource).attributes, WHOLE));
    return listOf(scopeLogs).map((each) => {
      const { scope, logRecords } = objectOf(each);
      const records = listOf(logRecords).map((record) => readOrNull(() => recordFrom(record)));
      const source = readOrNull(() => scopeOf(scope));
      return attributes === null || source === null
        ? readableStream(
            null,
            records.map(() => null),
          )
        : streamOf(attributes, source, records, onCopy);
    });
  });

const UNKNOWN: Instant = { us: 0, ns: 0 };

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
    else if (tag === 0x2a) body = bodyText(reader.value());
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

const readScope = (reader: WireReader, resource: Attributes, onCopy: OnCopy | undefined): LogStream => {
  const records: (LogRecord | null)[] = [];
  let scope: SpanSource['scope'] = { name: '', version: '', attributes: [] };
  const end = reader.enter();
  while (reader.isWithin(end)) {
    const tag = reader.uint32();
    if (tag === 0x0a) scope = reader.scope();
    else if (tag === 0x12) records.push(reader.isolated(() => readOrNull(() => readRecord(reader))));
    else reader.skipField(tag);
  }
  return streamOf(resource, scope, records, onCopy);
};

/** Decodes the `ExportLogsServiceRequest` of OTLP (opentelemetry-proto, `logs.proto`). @throws Error if it is malformed */
export const decodeOtlpLogsProtobuf = (body: Uint8Array, onCopy?: OnCopy): readonly LogStream[] => {
  const reader = new WireReader(body, WHOLE);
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
      streams.push(readScope(reader, resource, onCopy));
    }
    reader.pos = end;
  }
  return streams;
};
