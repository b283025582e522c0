import type { NodeId } from '#lib/model/clusters/node.ts';
import type { Reading } from '#lib/model/clusters/reading.ts';
import type { SelfReport } from '#lib/model/clusters/self-report.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';

import type { Adapter, Endpoint } from './adapter.ts';
import { bodyOf } from './body.ts';
import type { RepeatedBodies } from './repeated-bodies.ts';
import { evaluateAll, listError, MAX_LISTED } from './rules.ts';
import type { Rules, Scope } from './rules.ts';

/** Outcomes with a constant error text, which can be part of the status. Other texts contain elapsed times. */
const VERBATIM: readonly ProbeAnswer['outcome'][] = ['http-status', 'tls'];
const DENIED: readonly number[] = [401, 403];

/** Whether the server says that it has no such endpoint. */
export const isAbsent = ({ status }: ProbeAnswer): boolean =>
  status === 404 || status === 405 || status === 501;

/** Whether a request had to wait for another one, so that its result is no evidence of anything. */
export const isUnasked = ({ hold, outcome }: ProbeAnswer): boolean =>
  hold?.reason === 'busy' && outcome === 'timeout';

export type Read = Pick<Reading, 'error' | 'isDenied' | 'fields'>;

/** Names and errors are quoted in every verdict. The longest honest text is a set of GTIDs from thousands of servers. */
const MAX_TEXT_KIB = 128;

const hasLongText = (value: unknown): boolean => {
  if (typeof value === 'string') return value.length > MAX_TEXT_KIB * 1024;
  if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return false;
  return (value instanceof Map ? [...value] : Object.values(value)).some(hasLongText);
};

/** Reads a response body, using the adapter's rules. */
const readBody = (
  endpoint: Endpoint | undefined,
  rules: Rules,
  bytes: Uint8Array,
  { node, known }: { readonly node: NodeId; readonly known: () => Reading['fields'] },
): Read => {
  const body = bodyOf(endpoint?.parse ?? 'json', bytes, rules);
  if (body === null) return { error: 'unreadable', isDenied: false, fields: {} };
  // Each entry takes at least a character and a separator.
  const error = bytes.length > 2 * MAX_LISTED ? listError(rules, body) : null;
  if (error !== null) return { error, isDenied: true, fields: {} };
  const fields = evaluateAll(rules, body, node, known);
  if (bytes.length > MAX_TEXT_KIB * 1024 && hasLongText(fields))
    return { error: `it reports a text of more than ${MAX_TEXT_KIB} KiB`, isDenied: true, fields: {} };
  return typeof fields.denial === 'string'
    ? { error: fields.denial, isDenied: true, fields: {} }
    : { error, isDenied: false, fields };
};

/** Converts a probe result to a reading. */
export const readingOf = (
  adapter: Adapter,
  endpoint: string,
  spec: ProbeSpec,
  answer: ProbeAnswer,
  { reported, bodies }: { readonly reported: () => Reading['fields']; readonly bodies: RepeatedBodies<Read> },
): Reading => {
  const { monoAt: observedAt, rttMs } = answer;
  const base = { node: spec.node, endpoint, sentAt: observedAt - (rttMs ?? 0), observedAt, fields: {} };
  const rules = adapter.fields[endpoint];
  const { optional, ofLeader, needsLogin } = adapter.endpoints[endpoint] ?? {};
  const isWrongRole =
    adapter.wrongRoleText !== undefined && answer.error?.includes(adapter.wrongRoleText) === true;
  if (answer.outcome !== 'ok' || answer.body === null || rules === undefined)
    return {
      ...base,
      error: VERBATIM.includes(answer.outcome) ? (answer.error ?? answer.outcome) : answer.outcome,
      isAbsent: isAbsent(answer),
      isDenied:
        optional !== true &&
        !isWrongRole &&
        (answer.outcome === 'tls' ||
          (answer.status !== null &&
            [...DENIED, ...(adapter.deniedStatus ?? [])].includes(answer.status) &&
            (ofLeader !== true || needsLogin === true))),
    };
  const { body } = answer;
  let before: Scope['fields'] | undefined;
  const known = () =>
    (before ??= { ...reported(), cluster: spec.job, httpStatus: answer.status, url: spec.url, observedAt });
  const read = (): Read => readBody(adapter.endpoints[endpoint], rules, body, { node: spec.node, known });
  // A refusal also depends on earlier responses.
  const isRepeatable = 'groups' in rules && !('refusal' in rules);
  const { error, isDenied, fields } = isRepeatable ? bodies.of(endpoint, body, read) : read();
  return { node: spec.node, endpoint, sentAt: base.sentAt, observedAt, fields, error, isDenied };
};

export const reportOf = ({ observedAt, fields }: Reading): SelfReport => {
  const { machineUptimeMs, longestPauseMs } = fields;
  return {
    at: observedAt,
    machineUptimeMs: typeof machineUptimeMs === 'number' ? machineUptimeMs : null,
    longestPauseMs: typeof longestPauseMs === 'number' ? longestPauseMs : null,
  };
};
