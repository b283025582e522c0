/** A word with the separators before it. A Chinese character is a word, and so is each part of `NodeDown`. */
const WORD = /([\s\-_.:/@]*)([\u2e80-\ud7ff]|\p{Lu}?\p{Ll}+\d*(?=\p{Lu})|[^\s\-_.:/@\u2e80-\ud7ff]+)/gu;
const WIDE = /[\u2e80-\ud7ff]/g;

interface Spelling {
  readonly name: string;
  readonly words: readonly string[];
  /** What stands before each word. */
  readonly separators: readonly string[];
}

/** Whether the word at a position is left out of a name. */
type Omission = (position: number, spelling: Spelling) => boolean;

/** In Latin characters. A Chinese one takes the room of two. */
export const nameLength = (name: string): number => Array.from(name).length + (name.match(WIDE)?.length ?? 0);

const spellingOf = (name: string): Spelling => {
  const found = [...name.matchAll(WORD)];
  return {
    name,
    words: found.map(([, , word = '']) => word),
    separators: found.map(([, before = '']) => before),
  };
};

/** Writes an ellipsis for each run of omitted words. A name keeps its last word if it would lose all. */
const written = (spelling: Spelling, omissions: readonly Omission[]): string => {
  const { name, words, separators } = spelling;
  const kept = words.map((_word, i) => !omissions.some((isOmitted) => isOmitted(i, spelling)));
  if (!kept.includes(true)) kept[words.length - 1] = true;
  if (!kept.includes(false)) return name;
  return words
    .map((word, i) => {
      const isAfterGap = kept[i - 1] === false;
      if (kept[i] === true) return isAfterGap ? word : `${separators[i]}${word}`;
      return isAfterGap ? '' : '…';
    })
    .join('');
};

/** How many words all names have in common at their start (1) or their end (-1). */
const sharedWords = (family: readonly Spelling[], side: 1 | -1): number => {
  const wordAt = ({ words }: Spelling, i: number): string | undefined => words.at(side === 1 ? i : -1 - i);
  const most = family.reduce((least, { words }) => Math.min(least, words.length - 1), Infinity);
  let count = 0;
  while (count < most && new Set(family.map((each) => wordAt(each, count))).size === 1) count += 1;
  return count;
};

const at =
  (position: number): Omission =>
  (i) =>
    i === position;

/** What to leave out of names, the least telling first. */
const omissionsOf = (family: readonly Spelling[]): Omission[] => {
  const [first, second] = family;
  if (first === undefined) return [];
  if (second === undefined) {
    const positions = [...first.words.keys()];
    // `prod-eu-1-orders` narrows down toward its end. A host name or a title begins with what matters.
    const isEndTelling = /^[^\s.]*\d[^\s.]*$|^[\d.:]+$/.test(first.name);
    return (isEndTelling ? positions : positions.toReversed()).slice(0, -1).map(at);
  }
  const prefix = sharedWords(family, 1);
  // A number at the end tells a name from relatives that aren't in this list.
  const suffix = /^\d+$/.test(first.words.at(-1) ?? '') ? 0 : sharedWords(family, -1);
  // A number means little without the word before it.
  const start =
    prefix > 0 && family.every(({ words }) => /^\d/.test(words[prefix] ?? '')) ? prefix - 1 : prefix;
  const longest = family.reduce((most, { words }) => Math.max(most, words.length), 0);
  const variety = (position: number): number => new Set(family.map(({ words }) => words[position])).size;
  const others = Array.from({ length: longest - start }, (_, i) => ({
    position: start + i,
    count: variety(start + i),
  }));
  return [
    (i) => i < start,
    (i, { words }) => i >= Math.max(prefix + 1, words.length - suffix),
    ...others.sort((a, b) => a.count - b.count).map(({ position }) => at(position)),
  ];
};

/** Leaves the same words out of all names, until they fit or would look alike. */
const shortened = (family: readonly Spelling[], maxChars: number): string[] => {
  let shown = family.map(({ name }) => name);
  const fits = (): boolean => shown.every((text) => nameLength(text) <= maxChars);
  const taken: Omission[] = [];
  for (const omission of fits() ? [] : omissionsOf(family)) {
    const next = family.map((each) => written(each, [...taken, omission]));
    if (new Set(next).size < family.length) continue;
    taken.push(omission);
    shown = next;
    if (fits()) break;
  }
  return shown;
};

/** Names that begin alike, apart from a number, or else end alike. */
const familiesOf = (all: readonly Spelling[]): Spelling[][] => {
  const byStart = [...Map.groupBy(all, ({ words }) => words[0]?.replace(/\d+$/, '')).values()];
  const single = byStart.filter(({ length }) => length === 1).flat();
  return [
    ...byStart.filter(({ length }) => length > 1),
    ...Map.groupBy(single, ({ words }) => words.at(-1)).values(),
  ];
};

/**
 * Shortens names that are longer than `maxChars` by whole words, and their relatives in the same way:
 * `prod-eu-worker-0325` becomes `…worker-0325`. No two results are equal, so a name stays longer if it takes that to
 * tell it apart.
 * @returns the text to show, by name
 */
export const shortNames = (names: readonly string[], maxChars: number): ReadonlyMap<string, string> => {
  const whole = new Set(names);
  if (names.every((name) => nameLength(name) <= maxChars)) return new Map(names.map((name) => [name, name]));
  const forms = familiesOf([...whole].map(spellingOf)).flatMap((family) =>
    shortened(family, maxChars).map((short, i) => ({ name: family[i]?.name ?? short, short })),
  );
  const shown = new Map<string, string>();
  for (const [short, group] of Map.groupBy(forms, (each) => each.short))
    for (const { name } of group) shown.set(name, group.length > 1 || whole.has(short) ? name : short);
  return shown;
};

/** The same for names of different kinds, such as a cluster and its member: each keeps as much of itself as fits. */
export const shortMixedNames = (names: readonly string[], maxChars: number): ReadonlyMap<string, string> => {
  const apart = new Map(names.map((name) => [name, shortNames([name], maxChars).get(name) ?? name]));
  return new Set(apart.values()).size === apart.size ? apart : shortNames(names, maxChars);
};
