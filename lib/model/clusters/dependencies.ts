import { listed } from '../strings/listed.ts';

/** A cluster or job. */
export interface Dependent {
  readonly name: string;
  /** The names of those without which it doesn't work. */
  readonly dependsOn?: readonly string[] | undefined;
}

const EXAMPLES = 10;

/** What is wrong with the dependencies of one of `all`, and how to fix it; null: nothing. */
export const dependencyProblem = (
  { name, dependsOn = [] }: Dependent,
  all: readonly Dependent[],
): string | null => {
  if (dependsOn.length === 0) return null;
  const needs = new Map(all.map((each) => [each.name, each.dependsOn ?? []]));
  const unknown = dependsOn.find((other) => !needs.has(other));
  if (unknown !== undefined) {
    const others = [...needs.keys()].filter((other) => other !== name);
    return `${name} depends on ${unknown}, which is no cluster or job here; add it${others.length === 0 ? '' : `, or use one of ${listed(others, EXAMPLES)}`}`;
  }
  const paths = new Map(dependsOn.map((other) => [other, [name, other]]));
  for (const [last, path] of paths) {
    if (last === name) return `the dependencies ${path.join(' → ')} form a circle; remove one of them`;
    for (const next of needs.get(last) ?? []) if (!paths.has(next)) paths.set(next, [...path, next]);
  }
  return null;
};
