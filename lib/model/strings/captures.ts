import { RE2JS } from 're2js';

/** The text of a group, by its number or name; '' for unknown groups. */
export type GroupOf = (name: string) => string;

/** Matches a whole text. @returns its groups, or null if it doesn't match */
export type Captures = (text: string) => GroupOf | null;

/** Compiles an RE2 pattern whose dot also matches newlines (Prometheus 3). @throws Error if the pattern is invalid */
export const compileCaptures = (pattern: string): Captures => {
  const regex = RE2JS.compile(`^(?s:${pattern})$`);
  const named = new Map(Object.entries(regex.namedGroups()));
  return (text) => {
    const matcher = regex.matcher(text);
    if (!matcher.matches()) return null;
    return (name) => {
      const index = /^(?:0|[1-9]\d*)$/.test(name) ? Number(name) : (named.get(name) ?? -1);
      return index < 0 || index > matcher.groupCount() ? '' : (matcher.group(index) ?? '');
    };
  };
};

const REFERENCE = /\$(?:(\$)|([\p{L}\p{Nd}_]+)|\{([\p{L}\p{Nd}_]+)\})/gu;

/** Whether a template refers to a group. */
export const hasReference = (template: string): boolean => template.search(REFERENCE) !== -1;

/**
 * The parts of a template whose references `$1`, `${1}`, `$name` and `${name}` are replaced like Go's `Expand` does: a
 * name extends over all letters of any script, so `$1号` needs braces. `$$` is a dollar sign.
 */
export function* expand(template: string, groupOf: GroupOf): Generator<string> {
  let end = 0;
  for (const reference of template.matchAll(REFERENCE)) {
    const [all, dollar, bare, braced] = reference;
    yield template.slice(end, reference.index);
    yield dollar === undefined ? groupOf(bare ?? braced ?? '') : '$';
    end = reference.index + all.length;
  }
  yield template.slice(end);
}
