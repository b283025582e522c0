import type { ConfigProblem } from './problem.ts';
import type { Places } from './reading.ts';

/** Reports names that aren't unique within a list. */
export const duplicates = (
  list: readonly { readonly name: string }[],
  block: string,
  what: string,
  places: Places,
): ConfigProblem[] => {
  const first = new Map<string, number>();
  return list.flatMap(({ name }, index) => {
    const before = first.get(name);
    first.set(name, before ?? index);
    if (before === undefined) return [];
    const { line } = places([block, before], '');
    return [
      places(
        [block, index],
        `${what} ${name} is defined twice, first at line ${line}; give each its own name`,
      ),
    ];
  });
};
