const SEPARATOR = /[\s\-_.:/@]/;

interface Spelling {
  readonly name: string;
  readonly chars: readonly string[];
  /** The positions at which it differs from names that begin alike, ascending. */
  readonly forks: number[];
}

const findForks = (alike: readonly Spelling[], from: number): void => {
  const [first, second] = alike;
  if (first === undefined || second === undefined) return;
  const agreeAt = (i: number): boolean => alike.every(({ chars }) => chars[i] === first.chars[i]);
  let at = from;
  while (agreeAt(at)) at += 1;
  for (const { chars, forks } of alike) forks.push(Math.min(at, chars.length - 1));
  for (const group of Map.groupBy(alike, ({ chars }) => chars[at]).values()) findForks(group, at + 1);
};

/** The positions of each word's characters. */
const wordsOf = (chars: readonly string[]): number[][] => {
  const words: number[][] = [[]];
  for (const [i, char] of chars.entries())
    if (SEPARATOR.test(char)) words.push([]);
    else words.at(-1)?.push(i);
  return words;
};

/** Writes each gap as an ellipsis, unless it is a single character. */
const elide = (chars: readonly string[], kept: readonly number[]): string[] => {
  const shown: string[] = [];
  let next = 0;
  for (const at of [...new Set(kept), chars.length].toSorted((a, b) => a - b)) {
    if (at > next + 1) shown.push('…', ...chars.slice(at, at + 1));
    else shown.push(...chars.slice(next, at + 1));
    next = at + 1;
  }
  return shown;
};

const shorten = ({ name, chars, forks }: Spelling, maxChars: number): string => {
  if (chars.length <= maxChars) return name;
  const kept: number[] = [];
  const keep = (positions: readonly number[]): boolean => {
    const fits = elide(chars, [...kept, ...positions]).length <= maxChars;
    if (fits) kept.push(...positions);
    return fits;
  };
  const words = wordsOf(chars);
  const [last = /\d$/.test(name) ? chars.length - 1 : 0, ...earlier] = forks.toReversed();
  const telling = [last, ...earlier];
  for (const at of telling) keep([at]);
  for (const at of telling) {
    const word = words.find((each) => each.includes(at)) ?? [];
    if (keep(word)) continue;
    for (const i of word.toSorted((a, b) => Math.abs(a - at) - Math.abs(b - at))) if (!keep([i])) break;
  }
  // The rest of the room goes to the neighbors, since a number means little without the word before it.
  const before = words.filter(([start = 0]) => start <= last).toReversed();
  for (const side of [before, words.filter(([start = 0]) => start > last)])
    for (const word of side) if (!keep(word)) break;
  return elide(chars, kept).join('');
};

/**
 * Shortens names to `maxChars` characters, keeping the parts that tell them apart: `prod-eu-worker-0325` becomes
 * `…worker-0325`. No two results are equal: names that can't be told apart in that room stay whole.
 * @returns the text to show, by name
 */
export const shortNames = (names: readonly string[], maxChars: number): ReadonlyMap<string, string> => {
  const spellings = [...new Set(names)].map((name): Spelling => ({
    name,
    chars: Array.from(name),
    forks: [],
  }));
  findForks(spellings, 0);
  const whole = new Set(names);
  const shown = new Map<string, string>();
  for (const [short, group] of Map.groupBy(spellings, (each) => shorten(each, maxChars)))
    for (const { name } of group) shown.set(name, group.length > 1 || whole.has(short) ? name : short);
  return shown;
};
