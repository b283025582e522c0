/** Something that people have stored, such as a rule or an API token. */
export interface StoredItem {
  readonly kind: string;
  readonly id: string;
  /** For people. It has no secrets. */
  readonly name: string;
  /** Differs if the item was edited. */
  readonly content: string;
}

export type Differences = Readonly<Record<'back' | 'gone' | 'changed', readonly StoredItem[]>>;

/** What grants access comes first, because a notice has room for only a few names. */
const ACCESS_KINDS = new Set(['user', 'token', 'reporter_token', 'embed']);

const keyOf = ({ kind, id }: StoredItem): string => `${kind} ${id}`;

/** What a restore has done to the items that were known. */
export const differencesOf = (known: readonly StoredItem[], restored: readonly StoredItem[]): Differences => {
  const before = new Map(known.map((item) => [keyOf(item), item.content]));
  const after = new Set(restored.map(keyOf));
  return {
    back: restored.filter((item) => !before.has(keyOf(item))),
    gone: known.filter((item) => !after.has(keyOf(item))),
    changed: restored.filter((item) => (before.get(keyOf(item)) ?? item.content) !== item.content),
  };
};

/** A sentence with at most `limit` of the names; empty if there are none. */
export const listed = (heading: string, names: readonly string[], limit: number): string => {
  const more = names.length > limit ? ` and ${names.length - limit} more` : '';
  return names.length === 0 ? '' : `${heading}: ${names.slice(0, limit).join(', ')}${more}.`;
};

/** The differences in English. @param limit the most names in each list */
export const differencesText = ({ back, gone, changed }: Differences, limit: number): string =>
  Object.entries({ 'Back again': back, Gone: gone, 'Changed back': changed })
    .filter(([, items]) => items.length > 0)
    .map(([heading, items]) => {
      const names = items
        .toSorted((a, b) => Number(ACCESS_KINDS.has(b.kind)) - Number(ACCESS_KINDS.has(a.kind)))
        .map(({ kind, name }) => `${kind.replaceAll('_', ' ')} ${name}`.trim());
      return listed(heading, names, limit);
    })
    .join(' ') || 'No settings differ.';
