import { attributeOf } from '#lib/model/attributes.ts';
import type { Attributes } from '#lib/model/attributes.ts';
import { SAMPLE_NAMESPACE } from '#lib/model/sample-cluster.ts';

export const SPAN_KINDS = ['unspecified', 'internal', 'server', 'client', 'producer', 'consumer'] as const;
export type SpanKind = (typeof SPAN_KINDS)[number];
export type SpanStatus = 'unset' | 'ok' | 'error';

/**
 * A time in nanoseconds since 1970, which a number can't represent exactly: whole microseconds, and the rest from 0 to
 * 999 nanoseconds.
 */
export interface Instant {
  readonly us: number;
  readonly ns: number;
}

/** Nanoseconds from one time to another. */
export const nsBetween = (from: Instant, to: Instant): number => (to.us - from.us) * 1000 + (to.ns - from.ns);

export interface SpanEvent {
  readonly at: Instant;
  readonly name: string;
  readonly attributes: Attributes;
  readonly droppedAttributes: number;
}

export interface SpanLink {
  readonly traceId: string;
  readonly spanId: string;
  readonly traceState: string;
  readonly flags: number;
  readonly attributes: Attributes;
  readonly droppedAttributes: number;
}

/** Who sent a span. All spans of a request with the same resource and scope share one object. */
export interface SpanSource {
  /** `service.name` of the resource, or of Zipkin's local endpoint; '' if it is missing. */
  readonly service: string;
  readonly resource: Attributes;
  readonly scope: { readonly name: string; readonly version: string; readonly attributes: Attributes };
}

/** An address of Zipkin's model. Missing parts are '' or 0. */
export interface Endpoint {
  readonly service: string;
  readonly ipv4: string;
  readonly ipv6: string;
  readonly port: number;
}

/** What only Zipkin's model has. */
export interface ZipkinParts {
  readonly local: Endpoint | null;
  readonly remote: Endpoint | null;
  /** The server's half of a span whose id the client chose. */
  readonly isShared: boolean;
  readonly isDebug: boolean;
}

/** An operation of a service within a trace, as it was received. */
export interface Span {
  /** 32 or 16 lower-case hexadecimal digits. Both forms may occur in one trace: the last 16 identify it. */
  readonly traceId: string;
  /** 16 lower-case hexadecimal digits. Only unique together with `isShared`. */
  readonly id: string;
  readonly parentId: string | null;
  readonly name: string;
  readonly kind: SpanKind;
  /** Null if the sender reported only a part of the span. */
  readonly start: Instant | null;
  readonly durationNs: number | null;
  readonly status: SpanStatus;
  readonly statusMessage: string;
  readonly attributes: Attributes;
  readonly events: readonly SpanEvent[];
  readonly links: readonly SpanLink[];
  readonly traceState: string;
  readonly flags: number;
  readonly dropped: { readonly attributes: number; readonly events: number; readonly links: number };
  readonly source: SpanSource;
  /** Null for spans of other protocols. */
  readonly zipkin: ZipkinParts | null;
}

/** Whether the sender reported an error. In Zipkin’s model, the tag `error` says so, whatever its value. */
export const isFailed = (span: Span): boolean =>
  span.status === 'error' || (span.zipkin !== null && attributeOf(span.attributes, 'error') !== undefined);

/** The part of a trace's id that all its spans share. */
export const shortTraceId = (traceId: string): string => traceId.slice(-16);

export const isOfSampleCluster = ({ source }: Span): boolean =>
  attributeOf(source.resource, 'service.namespace') === SAMPLE_NAMESPACE;
