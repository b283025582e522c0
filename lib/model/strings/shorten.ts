/** Shortens a text to a number of characters (Unicode code points), which end in an ellipsis. */
export const shorten = (text: string, maxCharacters: number): string => {
  if (text.length <= maxCharacters) return text;
  const characters = Array.from(text.slice(0, 2 * maxCharacters + 1)); // a character has up to two code units
  return characters.length <= maxCharacters ? text : `${characters.slice(0, maxCharacters - 1).join('')}…`;
};

export const oneLine = (text = ''): string => text.replace(/\s+/g, ' ').trim();
