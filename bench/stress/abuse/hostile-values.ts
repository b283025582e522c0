import type { Random } from '#bench/harness/random.ts';

/** Strings with a special meaning in JavaScript, paths, URLs, HTML, terminals or SQL. */
const TOKENS = [
  '',
  ' ',
  '__proto__',
  'constructor',
  'prototype',
  'hasOwnProperty',
  'toString',
  '%',
  '%zz',
  '%E0%A4%A',
  '%00',
  '\0',
  'a\0b',
  '\r\nx-injected: 1',
  '\ud800',
  '\udfff\ud800',
  '\u202eevil',
  '\ufeff',
  '../../../../etc/passwd',
  '..%2f..%2fetc%2fpasswd',
  '<script>alert(1)</script>',
  "' OR 1=1; --",
  '{{ template "x" }}',
  '{{ $labels.__proto__ }}',
  '${process.exit(1)}',
  '👩‍👩‍👧‍👦',
  'null',
  'undefined',
  'x'.repeat(20_000),
];
const NUMBERS = [
  0,
  -0,
  -1,
  0.5,
  1e-320,
  2 ** 31,
  2 ** 32,
  2 ** 53,
  2 ** 64,
  Number.MAX_VALUE,
  -Number.MAX_VALUE,
  8.64e15,
  8.64e15 + 1,
];
const INSTANTS = [
  '1970-01-01T00:00:00Z',
  '0000-01-01T00:00:00Z',
  '+275760-09-13T00:00:00Z',
  '+275760-09-13T00:00:01Z',
  '-271821-04-20T00:00:00Z',
  '2024-02-30T25:61:61Z',
  '9999-12-31T23:59:59.999999999Z',
  'NaN',
  'Infinity',
  '-Infinity',
  '1e400',
  '9'.repeat(400),
  '0x10',
];

const repeat = (open: string, middle: string, close: string, depth: number): string =>
  open.repeat(depth) + middle + close.repeat(depth);

/** PromQL that is expensive to parse, check or evaluate. */
const QUERIES = [
  repeat('label_join(', 'up', ',"a",",","job","a")', 2000),
  repeat('(', '1', ')', 50_000),
  repeat('-', '1', '', 50_000),
  `up{job=~"${'(a+)+'.repeat(2000)}$"}`,
  'up{job=~"(x{1000}){1000}"}',
  `up{job=~"${'a|'.repeat(20_000)}b"}`,
  Array.from({ length: 5000 }, () => 'up').join(' + '),
  'count_over_time(up[1000y:1ms])',
  'sum(rate({__name__=~".+"}[1d])) by (__name__)',
  'max_over_time((sum(rate({__name__=~".+"}[5m])))[1d:1s])',
  '{__name__=~".*",__proto__="x"}',
  'up offset -1000000y',
  'up @ 1e300',
  'label_replace(up, "__proto__", "$1", "job", "(.*)")',
  'count_values("__name__", {__name__=~".+"})',
  'topk(1e300, up)',
  'quantile(NaN, up)',
  'vector(1) == bool on() group_left() vector(1)',
  'up{job="\\xff"}',
  "'unclosed",
];

const group = (rules: string): string => `groups:\n  - name: hostile\n    rules:\n${rules}`;

/** Rule files that are expensive or dangerous to parse. */
const FILES = [
  (): string => Array.from({ length: 300_000 }, (_, i) => `k${i}: 1\n`).join(''),
  (): string => repeat('[', '', ']', 50_000),
  (): string =>
    `a0: &a0 [x, x]\n${Array.from({ length: 30 }, (_, i) => `a${i + 1}: &a${i + 1} [*a${i}, *a${i}]\n`).join('')}`,
  (): string => 'a: &a\n  b: *a\n',
  (): string => 'groups: !!js/function "function () { process.exit() }"\n',
  (): string => '__proto__: { polluted: true }\n',
  (): string => group('      - { alert: "\\0", expr: "up", labels: { __proto__: x } }\n'),
  (): string =>
    group(Array.from({ length: 20_000 }, (_, i) => `      - { record: r${i}, expr: up }\n`).join('')),
];

export const hostileText = (random: Random): string => random.pick(TOKENS);
export const hostileInstant = (random: Random): string => random.pick(INSTANTS);
export const hostileQuery = (random: Random): string => random.pick(QUERIES);
export const hostileFile = (random: Random): string => random.pick(FILES)();

/** An arbitrary JSON value, hardly ever a valid one. */
export const hostileJson = (random: Random): unknown =>
  random.pick([
    () => hostileText(random),
    () => random.pick(NUMBERS),
    () => hostileInstant(random),
    () => null,
    () => random.chance(0.5),
    () => [],
    () => [[hostileText(random)]],
    () => ({ [hostileText(random)]: random.pick(NUMBERS) }),
    () =>
      JSON.parse('{"__proto__":{"polluted":true},"constructor":{"prototype":{"polluted":true}}}') as unknown,
  ])();

/** Request bodies that are invalid JSON, have the wrong type, or are expensive to parse. */
export const hostileBody = (random: Random): string =>
  random.pick([
    () => '',
    () => '{',
    () => 'null',
    () => '[]',
    () => '"text"',
    () => '{"a":1e999}',
    () => '\ufeff{}',
    () => '{"a":"\0"}',
    () => repeat('[', '', ']', 100_000),
    () => repeat('{"a":', '1', '}', 100_000),
    () => `{${Array.from({ length: 20_000 }, (_, i) => `"k${i}":${i}`).join(',')}}`,
    () => 'x'.repeat(5 * 1024 * 1024),
  ])();
