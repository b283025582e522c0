/** Whether every word of a search occurs in one of the texts, ignoring case. */
export const matchesAll = (search: string, texts: readonly string[]): boolean => {
  const known = texts.join('\n').toLowerCase();
  return search
    .toLowerCase()
    .split(/\s+/)
    .every((word) => known.includes(word));
};
