import { readOrNull } from './entries.ts';

/** The outermost objects in valid JSON, each on one line. They stay as written, since parsing would round long numbers. */
const objectsIn = (json: string): string[] => {
  const objects: string[] = [];
  let [depth, start, isQuoted] = [0, 0, false];
  for (const { 0: token, index } of json.matchAll(/\\.|["{}]/g)) {
    if (token === '"') isQuoted = !isQuoted;
    if (isQuoted) continue;
    if (token === '{') {
      if (depth === 0) start = index;
      depth += 1;
    } else if (token === '}') {
      depth -= 1;
      if (depth === 0) objects.push(json.slice(start, index + 1).replaceAll(/[\r\n]\s*/g, ''));
    }
  }
  return objects;
};

const isObject = (value: unknown): boolean =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

/** The items of a JSON array of objects; null for any other text. */
const itemsOf = (text: string): string[] | null => {
  const parsed = /^\s*\[\s*\{/.test(text) ? readOrNull((): unknown => JSON.parse(text)) : null;
  return Array.isArray(parsed) && parsed.flat().every(isObject) ? objectsIn(text) : null;
};

/** Objects that are indented over several lines, as `jq` writes them; null for any other text. */
const indentedObjects = (text: string): string[] | null =>
  /^\s*\{\r?\n/.test(text) ? itemsOf(`[${text.replaceAll(/^\}(?=\s*\{)/gm, '},')}]`) : null;

/** The lines of a body. Each object of a JSON array is a line of its own. */
export const linesOf = (body: string): string[] => {
  const text = body.replaceAll(/^\uFEFF/gm, ''); // also of files that were joined
  return (
    itemsOf(text) ??
    indentedObjects(text) ??
    text
      .split(/\r?\n|(?<=[}\]])\r(?!\n)/)
      .flatMap((line) => (line.trim() === '' ? [] : (itemsOf(line) ?? line)))
  );
};
