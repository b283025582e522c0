/** Takes users' data and secrets out of what members say. Whatever can't be told apart is left out. */

const MAX_STATEMENT = 300;
/** Longer texts are cut before they are searched. */
const MAX_SEARCHED = 2000;
const HIDDEN = '***';

export const cut = (text: string, most: number): string =>
  text.length <= most ? text : `${text.slice(0, most - 1).toWellFormed()}…`;

/** What may begin a literal, a quoted name or a comment. */
const OPENING = /['"`#]|--|\/\*|\$(?:[\p{L}_][\p{L}\w]*)?\$|(?<![\p{L}\w$])\.?\d[\w.]*/u;

/** MySQL reads `"…"` as a text and `#` as a comment, and PostgreSQL as a name and an operator. */
export type Dialect = 'postgresql' | 'mysql';

/** What replaces the token that begins a text, and how long it is. Null: its end isn't certain. */
const tokenAt = (text: string, opening: string, dialect: Dialect): readonly [string, number] | null => {
  if (/^\.?\d/.test(opening)) return ['?', opening.length];
  if (opening === '#' && dialect === 'postgresql') return ['#', 1];
  const isComment = ['#', '--', '/*'].includes(opening);
  const closing = opening === '/*' ? '*/' : isComment ? '\n' : opening;
  const end = text.indexOf(closing, opening.length);
  const inner = text.slice(opening.length, end);
  // Whether a backslash escapes a quote, and whether comments nest, depends on the server and its settings.
  if (end < 0 || (opening === '/*' ? inner.includes('/*') : !isComment && inner.includes('\\'))) return null;
  const length = end + closing.length;
  const isName = dialect === 'mysql' ? opening === '`' : opening === '"';
  return [isName ? text.slice(0, length) : isComment ? ' ' : '?', length];
};

/** A statement of SQL with `?` for each literal, and without comments. It may have been cut anywhere. */
export const withoutLiterals = (statement: string, dialect: Dialect): string => {
  let [rest, done] = [statement.slice(0, MAX_SEARCHED), ''];
  for (let found = OPENING.exec(rest); found !== null; found = OPENING.exec(rest)) {
    const [replacement, length] = tokenAt(rest.slice(found.index), found[0], dialect) ?? ['…', Infinity];
    done += rest.slice(0, found.index) + replacement;
    rest = rest.slice(found.index + length);
  }
  const plain = (done + rest).replaceAll(/\s+/g, ' ').replaceAll(/\?(?:,? ?\?)+/g, '?');
  return cut(plain.trim(), MAX_STATEMENT);
};

const SECRET = String.raw`pass(?:word|wd|phrase)?|pwd|secret|token|credentials?|api[_.-]?key|access[_.-]?key|private[_.-]?key|authorization`;
const IN_TEXT: readonly (readonly [RegExp, string])[] = [
  [/(:\/\/[^\s/:@]*:)\S*@/g, `$1${HIDDEN}@`],
  [/\b(Bearer|Basic) [\w+/=.~-]{8,}/g, `$1 ${HIDDEN}`],
  [
    new RegExp(
      String.raw`((?:${SECRET})\\?["']?(?:\s*[=:]\s*|\s+(?=["'])))(?!YES\)|NO\))(?:"[^"]*"?|'(?:\\.|[^'\\])*'?|\S+)`,
      'gi',
    ),
    `$1${HIDDEN}`,
  ],
  // PostgreSQL and MySQL repeat the values that a statement has failed on.
  [/(\)=\(|Failing row contains \().*/s, '$1…'],
  [/(Duplicate entry ')(?:.*(' for key )|.*)/s, '$1…$2'],
];
const STATEMENT =
  /\b(?:STATEMENT|statement|Query|QUERY|was running|SQL statement):? +['"]?(?=[A-Za-z]+ )|\b(?=IDENTIFIED |identified (?:by|with|via|as) )/;

/** A line of a log, an error or a value, without what looks like a password, and without the literals of a statement in it. */
export const withoutSecrets = (text: string): string => {
  const start = text.slice(0, MAX_SEARCHED);
  const found = STATEMENT.exec(start);
  const at = found === null ? start.length : found.index + found[0].length;
  return IN_TEXT.reduce(
    (line, [pattern, replacement]) => line.replace(pattern, replacement),
    start.slice(0, at) + withoutLiterals(start.slice(at), 'mysql'),
  );
};

/** Commands, connection strings and options of other programs may have a password in any form. */
const SECRET_NAME =
  /pass|pwd|secret|token|credential|auth|conninfo|connect(?:ion)?[_.-]?str|command|cmd|jaas|dsn|salt|licen[sc]e|cookie|encrypt|webhook|init_(?:connect|replica|slave)|(?:^|[_.-])(?:ur[il]|env|args|options)s?$|keys?(?:$|[_.-]id$)/i;

/** The value of such a setting is the secret itself, which may be a number. */
const IS_THE_SECRET = /(?:pass(?:word|wd|phrase)?|pwd|secret|token|auth|key|salt|cookie)$/i;

/** Whether the value of a setting must not be kept. */
export const isSecretSetting = (name: string, value: string): boolean => {
  if (!SECRET_NAME.test(name)) return value.length > MAX_SEARCHED || withoutSecrets(value) !== value;
  const isAmount = /^-?\d{1,10}(?: ?[a-z]{1,3})?$/i.test(value) && !IS_THE_SECRET.test(name);
  return !isAmount && !/^(?:on|off|yes|no|true|false|)$/i.test(value);
};
