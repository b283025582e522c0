const NAME = /^[ \t]*([a-zA-Z_:][a-zA-Z0-9_:]*)/;
const NEWLINE = 0x0a;
const SPACE = 0x20;
const decoder = new TextDecoder();

/** Compares from the end, because the names of one program share their prefix. */
const hasAt = (body: Uint8Array, start: number, name: string): boolean => {
  for (let i = name.length - 1; i >= 0; i -= 1) if (body[start + i] !== name.charCodeAt(i)) return false;
  return true;
};

/** Whether a line is worth decoding. A byte order mark or an indent may precede its name. */
const mayBeWanted = (
  body: Uint8Array,
  start: number,
  byInitial: ReadonlyMap<number, readonly string[]>,
): boolean => {
  const initial = body[start] ?? 0;
  if (start === 0 || initial <= SPACE) return true;
  for (const name of byInitial.get(initial) ?? []) if (hasAt(body, start, name)) return true;
  return false;
};

/**
 * Filters an exposition down to the samples of the given metrics, without comments, so that the parser can skip the
 * rest of a large body. Doesn't support quoted metric names: lines that start with one are dropped.
 */
export const onlyNames = (body: Uint8Array, names: ReadonlySet<string>): Uint8Array => {
  const wanted = Map.groupBy(names, (name) => name.charCodeAt(0));
  let kept = '';
  for (let start = 0; start < body.length;) {
    const found = body.indexOf(NEWLINE, start);
    const end = found < 0 ? body.length : found;
    if (mayBeWanted(body, start, wanted)) {
      const line = decoder.decode(body.subarray(start, end));
      if (names.has(NAME.exec(line)?.[1] ?? '')) kept += `${line}\n`;
    }
    start = end + 1;
  }
  return new TextEncoder().encode(kept);
};
