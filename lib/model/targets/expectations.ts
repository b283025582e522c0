import { compileRegex } from '../strings/regex.ts';
import { formatDuration } from '../time.ts';
import type { Ms } from '../time.ts';
import { plainNumber } from '../yaml/scalar.ts';
import { isAmong, NUMBER_TESTS } from './condition.ts';
import type { Condition } from './condition.ts';

/** What a check demands of a response, beyond its protocol's own sign of success. */
export interface Expectations {
  /** For HTTP. */
  readonly conditions?: readonly Condition[] | undefined;
  readonly withinMs?: Ms | undefined;
  /** For how long the server's certificates must stay valid. */
  readonly certificateMs?: Ms | undefined;
}

/** By their names in lower case. */
export type ResponseHeaders = Readonly<Record<string, string | readonly string[] | undefined>>;

interface Response {
  readonly body: Uint8Array | null;
  readonly headers?: ResponseHeaders | undefined;
  readonly rttMs: Ms | null;
  /** Undefined: no certificate was seen. */
  readonly certificateLeftMs: Ms | undefined;
}

/** A response as conditions see it. `json` returns undefined if the body isn't JSON. */
interface Content {
  readonly text: string;
  readonly json: () => unknown;
  readonly headers: ResponseHeaders;
}

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null
    ? Object.getOwnPropertyDescriptor(value, name)?.value
    : undefined;

const contentOf = ({ body, headers = {} }: Response): Content => {
  const text = new TextDecoder().decode(body ?? undefined);
  let parsed: { readonly value: unknown } | undefined;
  const parse = (): unknown => {
    try {
      return JSON.parse(text);
    } catch {
      return undefined;
    }
  };
  return { text, headers, json: () => (parsed ??= { value: parse() }).value };
};

const textOf = (value: unknown): string => (typeof value === 'string' ? value : JSON.stringify(value));

/** What a condition is about; undefined: the response doesn't have it. */
const subjectIn = (content: Content, { json, header, length }: Condition): unknown => {
  if (json !== undefined) return json.split('.').reduce(fieldOf, content.json());
  if (header === undefined)
    return length === true && Array.isArray(content.json()) ? content.json() : content.text;
  const values = fieldOf(content.headers, header.toLowerCase());
  return Array.isArray(values) ? values.join(', ') : values;
};

const COMPARISONS = {
  below: [(a, b) => a < b, 'below'],
  at_most: [(a, b) => a <= b, 'at most'],
  above: [(a, b) => a > b, 'above'],
  at_least: [(a, b) => a >= b, 'at least'],
} satisfies Record<string, [(actual: number, limit: number) => boolean, string]>;

/** The pattern of a condition may match any part of a text. */
export const compilePattern = (pattern: string): ReturnType<typeof compileRegex> => {
  const alone = compileRegex(pattern);
  return 'error' in alone ? alone : compileRegex(`.*(?:${pattern}).*`);
};

/** Returns a function that says how a text fails the test of a condition, or null. */
const compileTest = ({ test, value, json }: Condition): ((text: string) => string | null) => {
  const wanted = String(value);
  if (isAmong(NUMBER_TESTS, test)) {
    const [[holds, words], limit] = [COMPARISONS[test], plainNumber(wanted) ?? Number.NaN];
    return (text) => {
      const actual = plainNumber(text);
      if (actual === null) return 'isn’t a number';
      return holds(actual, limit) ? null : `isn’t ${words} ${wanted}`;
    };
  }
  if (test === 'contains') return (text) => (text.includes(wanted) ? null : `lacks "${wanted}"`);
  if (test === 'not_contains') return (text) => (text.includes(wanted) ? `contains "${wanted}"` : null);
  // Most bodies end with a newline.
  const whole = (text: string): string => (json === undefined ? text.trim() : text);
  if (test === 'equals') return (text) => (whole(text) === wanted ? null : `isn’t "${wanted}"`);
  if (test === 'not_equals') return (text) => (whole(text) === wanted ? `is "${wanted}"` : null);
  const pattern = compilePattern(wanted);
  const matches = (text: string): boolean => 'test' in pattern && pattern.test(whole(text));
  return test === 'matches'
    ? (text) => (matches(text) ? null : `doesn’t match ${wanted}`)
    : (text) => (matches(text) ? `matches ${wanted}` : null);
};

const compileCondition = (condition: Condition): ((content: Content) => string | null) => {
  const { json, header, length, optional, test } = condition;
  const [name, absence] =
    json === undefined
      ? header === undefined
        ? ['its body', 'its body is empty']
        : [`its header ${header}`, `it has no header ${header}`]
      : [`its field ${json}`, `its body has no field ${json}`];
  const failureOf = compileTest(condition);
  return (content) => {
    const subject = subjectIn(content, condition);
    if (optional === true && subject == null) return null;
    if (json !== undefined && content.json() === undefined) return 'its body isn’t JSON';
    const isPresent = subject != null && ((json ?? header) !== undefined || content.text.trim() !== '');
    if (test === 'exists') return isPresent ? null : absence;
    if (test === 'not_exists') return isPresent ? `${name} is there` : null;
    // Also for a negative test: a misspelled name would otherwise pass forever.
    if (subject === undefined || (subject === null && length === true)) return absence;
    const text = textOf(subject);
    const failure = failureOf(
      length === true
        ? String(Array.isArray(subject) ? subject.length : new TextEncoder().encode(text).length)
        : text,
    );
    return failure && `${length === true ? `the length of ${name}` : name} ${failure}`;
  };
};

/** Returns a function that names the first expectation that a response fails, or null. It never quotes the response. */
export const compileExpectations = ({
  conditions = [],
  withinMs = Infinity,
  certificateMs,
}: Expectations): ((response: Response) => string | null) => {
  const tests = conditions.map(compileCondition);
  return (response) => {
    const content = contentOf(response);
    for (const failureOf of tests) {
      const failure = failureOf(content);
      if (failure !== null) return failure;
    }
    if (certificateMs !== undefined && (response.certificateLeftMs ?? Infinity) < certificateMs)
      return `its certificate expires in less than ${formatDuration(certificateMs)}`;
    return (response.rttMs ?? 0) > withinMs ? `it took more than ${withinMs} ms` : null;
  };
};
