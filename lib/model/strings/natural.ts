/**
 * A sort key for natural order: `n-2` before `n-10`. Each number begins with its length, so that longer ones come
 * later. Comparing keys with `<` is far cheaper than using a collator for thousands of names.
 */
export const naturalKey = (name: string): string =>
  name.replace(/0*(\d+)/g, (_all, digits: string) => `0${String.fromCharCode(48 + digits.length)}${digits}`);

/** Sorts items by name in natural order. Names with equal keys are sorted as text. */
export const naturally = <T>(items: readonly T[], nameOf: (item: T) => string): T[] =>
  items
    .map((item) => ({ item, name: nameOf(item), key: naturalKey(nameOf(item)) }))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
    .map(({ item }) => item);

/** Compares names in natural order. With these options, `localeCompare` would create a collator for each comparison. */
export const compareNaturally = new Intl.Collator('en', { numeric: true }).compare;
