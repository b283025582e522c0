import { message } from '#lib/messages/message.ts';
import { takes } from '#lib/model/targets/check-settings.ts';
import type { Condition } from '#lib/model/targets/condition.ts';
import { DNS_RCODES } from '#lib/model/targets/dns-check.ts';
import { codesIn, HIGHEST_STATUS, LOWEST_STATUS, statusEntries } from '#lib/model/targets/status-codes.ts';
import { parseGoDuration } from '#lib/model/units/go-duration.ts';
import { plainNumber } from '#lib/model/yaml/scalar.ts';

import type { Candidate, Draft } from './candidate.ts';

/** In the order in which Gatus looks for them, each with what it becomes if the sides are swapped. */
const MIRRORED = { '==': '==', '!=': '!=', '<=': '>=', '>=': '<=', '>': '<', '<': '>' } as const;
type Operator = keyof typeof MIRRORED;
const OPERATORS = Object.values(MIRRORED).map((each) => MIRRORED[each]);
const TESTS = {
  '==': 'equals',
  '!=': 'not_equals',
  '<=': 'at_most',
  '>=': 'at_least',
  '>': 'above',
  '<': 'below',
} as const;

/** Such as `len([BODY].items)`. */
const SUBJECT = /^(?:(len|has)\()?\[([A-Z_]+)\](.*?)(?:(?<=^(?:len|has)\(.*)\))?$/is;

interface Comparison {
  readonly placeholder: string;
  readonly wrapper: string | undefined;
  readonly path: string;
  readonly operator: Operator;
  readonly value: string;
}

const comparisonOf = (text: string): Comparison | null => {
  const found = OPERATORS.find((each) => text.includes(` ${each} `));
  if (found === undefined || / \|\| (?:len\(|has\()?\[/.test(text)) return null;
  const [left = '', right = ''] = text.split(` ${found} `).map((side) => side.trim());
  const [subject, operator, value] = SUBJECT.test(left)
    ? [left, found, right]
    : [right, MIRRORED[found], left];
  const [, wrapper, placeholder, path = ''] = SUBJECT.exec(subject) ?? [];
  return placeholder === undefined || /^(?:(?:len|has)\()?\[[A-Z_]+\]/.test(value)
    ? null
    : { placeholder: placeholder.toUpperCase(), wrapper, path, operator, value };
};

const escaped = (text: string): string => text.replaceAll(/[\\.+*?()|[\]{}^$]/g, String.raw`\$&`);

/** A shell pattern in RE2. Both write a class of characters alike. */
const fromGlob = (glob: string): string =>
  glob.replaceAll(/\\(.)|\[[^\]]+\]|[^]/gs, (part, literal: string | undefined) => {
    if (part === '*' || part === '?') return part === '*' ? '.*' : '.';
    return literal === undefined && part.length > 1 ? part : escaped(literal ?? part);
  });

/** The RE2 pattern for `pat(…)` or `any(…)`; null: the value is plain. */
const patternOf = (value: string): string | null => {
  const [, name, inner = ''] = /^(pat|any)\((.*)\)$/s.exec(value) ?? [];
  if (name === undefined) return null;
  const choices = inner.split(',').map((each) => escaped(each.trim()));
  return name === 'pat' ? `^${fromGlob(inner)}$` : `^(?:${choices.join('|')})$`;
};

/** A number, or a duration in milliseconds. */
const amountOf = (value: string): number | null => plainNumber(value) ?? parseGoDuration(value);

/** The status codes that pass; null: the comparison makes no sense for them. */
const statusTestOf = ({ operator, value }: Comparison): ((code: number) => boolean) | null => {
  const listed = /^(?:any|pat)\((.*)\)$/.exec(value)?.[1] ?? value;
  const codes = listed.split(',').flatMap((each) => codesIn(each.replace(/^(\d)(?:\*|\?\?)$/, '$1xx')));
  if (operator === '==' || operator === '!=') {
    // Without a response, Gatus has the status 0.
    if (value === '0' && operator === '!=') return () => true;
    return codes.length === 0 ? null : (code) => codes.includes(code) === (operator === '==');
  }
  const limit = plainNumber(value);
  if (limit === null) return null;
  return (code) =>
    ({ '<=': code <= limit, '>=': code >= limit, '>': code > limit, '<': code < limit })[operator];
};

/** `.items[0].id` as `items.0.id`; null: a key has a dot, which our paths can't say. */
const jsonPathOf = (path: string): string | null =>
  /\[["'][^\]]*\./.test(path) ? null : path.replaceAll(/\[["']?(.*?)["']?\]/g, '.$1').replace(/^\.+/, '');

const bodyConditionOf = ({ wrapper, path, operator, value }: Comparison): Condition | null => {
  const json = jsonPathOf(path);
  if (json === null) return null;
  const subject = { ...(json !== '' && { json }), ...(wrapper === 'len' && { length: true }) };
  const isEquality = operator === '==' || operator === '!=';
  if (wrapper === 'has') {
    if (!isEquality || !/^(?:true|false)$/.test(value)) return null;
    return { ...subject, test: (value === 'true') === (operator === '==') ? 'exists' : 'not_exists' };
  }
  if (!isEquality) {
    const limit = plainNumber(value);
    return limit === null ? null : { ...subject, test: TESTS[operator], value: limit };
  }
  // For Gatus, a missing field differs from every value.
  const compared = { ...subject, ...(operator === '!=' && json !== '' && { optional: true }) };
  const contained = /^pat\(\*([^*?[\\]+)\*\)$/.exec(value)?.[1];
  if (contained !== undefined)
    return { ...compared, test: operator === '==' ? 'contains' : 'not_contains', value: contained };
  const pattern = patternOf(value);
  if (pattern === null) return { ...compared, test: TESTS[operator], value };
  return { ...compared, test: operator === '==' ? 'matches' : 'not_matches', value: pattern };
};

const bodySettingsOf = (check: Draft, comparison: Comparison): Partial<Draft> | null => {
  const { wrapper, path, operator, value } = comparison;
  if (check.kind === 'heartbeat') {
    const condition = bodyConditionOf(comparison);
    return condition && { conditions: [...(check.conditions ?? []), condition] };
  }
  if (operator !== '==' || wrapper !== undefined || patternOf(value) !== null) return null;
  if (check.kind === 'grpc') return path === '.status' && value === 'SERVING' ? {} : null;
  // Gatus writes these records without their priorities.
  const isComparable =
    check.kind === 'dns' && path === '' && check.dnsType !== 'MX' && check.dnsType !== 'SRV';
  return isComparable && value !== '' ? { dnsAnswers: [...(check.dnsAnswers ?? []), value] } : null;
};

/** The settings that say what a comparison says; null: there are none. */
const settingsOf = (check: Draft, comparison: Comparison): Partial<Draft> | null => {
  const { placeholder, wrapper, path, operator, value } = comparison;
  if (placeholder === 'BODY') return bodySettingsOf(check, comparison);
  if (wrapper !== undefined || path !== '') return null;
  const amount = Math.round(amountOf(value) ?? Number.NaN);
  // Every check fails without a connection.
  if (placeholder === 'CONNECTED')
    return ['== true', '!= false'].includes(`${operator} ${value}`) ? {} : null;
  if (placeholder === 'RESPONSE_TIME' && operator.startsWith('<') && amount > 0)
    return { maxResponseMs: Math.min(amount, check.maxResponseMs ?? amount) };
  const hasCertificate = takes(check.kind, 'certificateValidMs') && check.scheme === 'https';
  if (placeholder === 'CERTIFICATE_EXPIRATION' && hasCertificate && operator.startsWith('>') && amount >= 0)
    return { certificateValidMs: Math.max(amount, check.certificateValidMs ?? 0) };
  const dnsRcode = DNS_RCODES.find((each) => each === value);
  return placeholder === 'DNS_RCODE' && check.kind === 'dns' && operator === '==' && dnsRcode
    ? { dnsRcode }
    : null;
};

/** Gatus has no `&&` and `||`, and compares with the rest of such a line. Files have them anyway, and what they mean is plain. */
const partsOf = (condition: string): string[] => {
  const choices = condition.split(' || ').map((each) => /^\s*\[STATUS\] == (\d+)\s*$/.exec(each)?.[1]);
  return choices.length > 1 && !choices.includes(undefined)
    ? [`[STATUS] == any(${choices.join(', ')})`]
    : condition.split(/ && (?=(?:len\(|has\()?\[[A-Z_]+\])/);
};

/** Gives a check the conditions of its endpoint, and notes those that it can't have. */
export const applyConditions = (candidate: Candidate, conditions: readonly string[]): void => {
  // Gatus accepts any status that no condition excludes.
  let codes = codesIn(`${LOWEST_STATUS}-${HIGHEST_STATUS}`);
  for (const what of conditions.flatMap(partsOf)) {
    const { check } = candidate;
    if (check === null) return;
    const comparison = comparisonOf(what);
    const { placeholder, operator, value } = comparison ?? {};
    const accepts =
      placeholder === 'STATUS' && check.kind === 'heartbeat' && comparison && statusTestOf(comparison);
    const settings = comparison && settingsOf(check, comparison);
    if (accepts && codes.some(accepts)) codes = codes.filter(accepts);
    else if (settings !== null) candidate.set(settings);
    else if (placeholder === 'CONNECTED' && `${operator} ${value}` === '== false')
      candidate.skip(message('import.inverted'));
    else if (placeholder === 'DOMAIN_EXPIRATION') candidate.leaveOut(message('import.domain', { what }));
    else if (placeholder === 'STATUS' && check.kind === 'heartbeat')
      candidate.pause(message('import.condition', { what }));
    else candidate.leaveOut(message('import.condition', { what }));
  }
  if (candidate.check?.kind === 'heartbeat')
    candidate.acceptStatus(statusEntries(codes), candidate.check.followRedirects ?? true);
};
