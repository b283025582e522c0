import { compileRegex, type TextTest } from '../strings/regex.ts';

/** A label matcher. `=~` and `!~` are RE2, anchored at both ends (Prometheus documentation, "Querying basics"). */
export interface Matcher {
  readonly name: string;
  readonly op: '=' | '!=' | '=~' | '!~';
  readonly value: string;
}

const positive = (matcher: Matcher): TextTest => {
  if (matcher.op === '=' || matcher.op === '!=') return (text) => text === matcher.value;
  const compiled = compileRegex(matcher.value);
  return 'test' in compiled ? compiled.test : () => false;
};

/** The test for a label's value; a missing label counts as empty. Compiles the pattern: call it once per query. */
export const matcherTest = (matcher: Matcher): TextTest => {
  const test = positive(matcher);
  return matcher.op === '=' || matcher.op === '=~' ? test : (text) => !test(text);
};
