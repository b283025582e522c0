import { attributeOf, attributeText } from '#lib/model/attributes.ts';
import type { RequestOutcome } from '#lib/model/clusters/symptom.ts';

import { isFailed } from './span.ts';
import type { Span } from './span.ts';

const HTTP_STATUS = ['http.response.status_code', 'http.status_code'];
const GRPC_STATUS = ['rpc.grpc.status_code', 'rpc.response.status_code'];
/** gRPC's codes for calls without a response: cancelled, deadline exceeded, unavailable. */
const NO_GRPC_RESPONSE = new Set([1, 4, 14]);
/** How clients name a call without a response: in the error codes of systems, and in words. */
const UNREACHABLE =
  /\b(ECONN\w*|ETIMEDOUT|EHOST\w*|ENET\w*|ENOTFOUND|EPIPE|UND_ERR\w*)\b|time[ds]?[ -]?out|timeout|deadline|refused|reset by|unreachable|unavailable|no route|socket hang up|connection (?:closed|lost|failed)|fetch failed/i;

const numberOf = (span: Span, keys: readonly string[]): number | null => {
  for (const key of keys) {
    const value = attributeOf(span.attributes, key);
    const number = value === undefined || value === null ? NaN : Number(attributeText(value));
    if (Number.isFinite(number)) return number;
  }
  return null;
};

/** The first of these attributes that is a text and not empty; '' if none is. */
export const textOf = ({ attributes }: Pick<Span, 'attributes'>, ...keys: readonly string[]): string => {
  for (const key of keys) {
    const value = attributeOf(attributes, key);
    if (typeof value === 'string' && value !== '') return value;
  }
  return '';
};

/** What the client says about an error. */
const reasonsOf = (span: Span): string[] => [
  span.statusMessage,
  ...['error.type', 'error', 'error.message'].map((key) =>
    attributeText(attributeOf(span.attributes, key) ?? ''),
  ),
  ...span.events.flatMap(({ attributes }) => attributes.map(([, value]) => attributeText(value))),
];

/** Whether a request was answered with an HTTP error. Servers don’t report 404 and the like as errors of their own. */
export const isRejected = (span: Span): boolean => (numberOf(span, HTTP_STATUS) ?? 0) >= 400;

export const isNotFound = (span: Span): boolean => numberOf(span, HTTP_STATUS) === 404;

/**
 * Whether a failed call got a response, by what its client reports.
 * @returns null if the client doesn't say
 */
export const gotResponse = (span: Span): boolean | null => {
  if (numberOf(span, HTTP_STATUS) !== null) return true;
  const code = numberOf(span, GRPC_STATUS);
  if (code !== null) return !NO_GRPC_RESPONSE.has(code);
  return reasonsOf(span).some((reason) => UNREACHABLE.test(reason)) ? false : null;
};

const REFUSED = /ECONNREFUSED|connection refused/i;
const TIMEOUT = /ETIMEDOUT|time[ds]?[ -]?out|timeout|deadline/i;

/** How the called service responded, and the error in words. Null: the client doesn’t say. */
export const outcomeOf = (
  span: Span,
): { readonly outcome: RequestOutcome; readonly reason: string } | null => {
  const isAnswered = gotResponse(span);
  const status = numberOf(span, HTTP_STATUS) ?? 0;
  if (isAnswered === true) {
    const hasFailed = isFailed(span) && (status === 0 || status >= 500);
    return hasFailed
      ? { outcome: 'failed', reason: reasonsOf(span).find(Boolean) ?? String(status) }
      : { outcome: 'answered', reason: '' };
  }
  if (!isFailed(span)) return null;
  for (const [outcome, words] of [
    ['refused', REFUSED],
    ['timeout', TIMEOUT],
  ] as const) {
    const reason = reasonsOf(span).find((each) => words.test(each));
    if (reason !== undefined) return { outcome, reason };
  }
  return null;
};

/** The address that a client called, by its own account; '' and null if it doesn’t say. */
export const addressCalled = (
  span: Pick<Span, 'attributes' | 'zipkin'>,
): { readonly host: string; readonly port: number | null } => {
  const remote = span.zipkin?.remote;
  const port =
    attributeOf(span.attributes, 'server.port') ??
    attributeOf(span.attributes, 'net.peer.port') ??
    remote?.port;
  return {
    host:
      textOf(span, 'server.address', 'net.peer.name', 'network.peer.address', 'net.peer.ip') ||
      remote?.ipv4 ||
      remote?.ipv6 ||
      '',
    port: typeof port === 'number' ? port : null,
  };
};
