/** A word, a quoted phrase or a condition such as `node:n3`, which a minus excludes. */
const TERM = /(-?)(?:([A-Za-z_][\w.]*):(?:"((?:[^"\\]|\\.)*)"|(\S+))|"((?:[^"\\]|\\.)*)"?|(\S+))/g;

const quoted = (text: string): string => JSON.stringify(text);
const unescaped = (text: string): string => text.replaceAll(/\\(.)/g, '$1');
/** A regular expression that matches this text. */
export const literal = (text: string): string => text.replaceAll(/[\\.+*?()|[\]{}^$]/g, String.raw`\$&`);
/** Ids are the same in every log, so that their case matters. */
const isId = (word: string): boolean => /\d/.test(word) && word.length >= 8;

/** `n*` stands for all values that begin with `n`. */
const condition = (name: string, value: string, isExcluded: boolean): string => {
  if (!value.includes('*')) return `${name}${isExcluded ? '!=' : '='}${quoted(value)}`;
  const pattern = value.split('*').map(literal).join('.*');
  return `${name}${isExcluded ? '!~' : '=~'}${quoted(pattern)}`;
};

/**
 * Translates what a user types into a search box to LogQL: `words "exact phrase" level:error node:n3 -heartbeat`. Words
 * match in any case. Text that begins with `{` is LogQL already.
 * @param labels the names of the labels that streams have; other names are looked up in each line's metadata
 */
export const searchQuery = (text: string, labels: readonly string[]): string => {
  if (text.trimStart().startsWith('{')) return text.trim();
  const streams: string[] = [];
  const lines: string[] = [];
  const metadata: string[] = [];
  for (const [, minus, key, quotedValue, value, phrase, word] of text.matchAll(TERM)) {
    const isExcluded = minus === '-';
    if (key !== undefined && value?.startsWith('//') !== true) {
      const name = key.replaceAll('.', '_');
      const wanted = unescaped(quotedValue ?? value ?? '');
      if (name === 'level')
        metadata.push(`| ${condition('detected_level', wanted.toLowerCase(), isExcluded)}`);
      else if (labels.includes(name)) streams.push(condition(name, wanted, isExcluded));
      else metadata.push(`| ${condition(name, wanted, isExcluded)}`);
      continue;
    }
    const exact = phrase === undefined ? null : unescaped(phrase);
    const plain = word ?? (key === undefined ? '' : `${key}:${value ?? ''}`);
    if (exact === '' || (exact === null && plain === '')) continue;
    if (exact !== null || isId(plain)) lines.push(`${isExcluded ? '!=' : '|='} ${quoted(exact ?? plain)}`);
    else lines.push(`${isExcluded ? '!~' : '|~'} ${quoted(`(?i)${literal(plain)}`)}`);
  }
  // Loki needs a condition that some streams don't meet.
  const selector = streams.some((each) => /^\w+=/.test(each)) ? streams : ['service_name=~".+"', ...streams];
  return [`{${selector.join(', ')}}`, ...lines, ...metadata].join(' ');
};
