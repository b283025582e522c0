const LIMIT = 100_000;

let texts = new Map<string, string>();

/**
 * The same text. If it was seen recently, the earlier string is returned, so that it is in memory once: thousands of
 * targets expose the same label values.
 */
export const sharedText = (text: string): string => {
  const known = texts.get(text);
  if (known !== undefined) return known;
  if (texts.size === LIMIT) texts = new Map();
  texts.set(text, text);
  return text;
};
