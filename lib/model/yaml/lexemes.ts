import { CST, Lexer } from 'yaml';

/** Lexemes that stand for no text. */
const MARKS: ReadonlySet<string> = new Set([CST.DOCUMENT, CST.FLOW_END, CST.SCALAR]);

/** A text in double quotes with `'` for `\'`, and spaces that keep the offsets of what follows. */
const withPlainApostrophes = (quoted: string): string[] => {
  const plain = quoted.replaceAll(/\\[^]/g, (escape) => (escape === "\\'" ? "'" : escape));
  return plain === quoted ? [quoted] : [plain, ' '.repeat(quoted.length - plain.length)];
};

/**
 * The lexemes of a text as Prometheus and Alertmanager read it. Unlike YAML 1.2, they ignore indentation within
 * brackets and quotes. So does a lexer that starts there, because it knows of no enclosing block.
 */
export function* lenientLexemes(text: string): Generator<string> {
  let lexemes = new Lexer().lex(text);
  let [offset, depth] = [0, 0];
  let isContent = false; // of a scalar, which may look like any token
  let hasRestarted = false; // in this line
  for (let next = lexemes.next(); next.done !== true; next = lexemes.next()) {
    const lexeme = next.value;
    const type: string | null = isContent ? null : CST.tokenType(lexeme);
    const opens = type === 'flow-map-start' || type === 'flow-seq-start';
    const mayBeCut =
      type?.endsWith('quoted-scalar') === true && /[\r\n]/.test(text.charAt(offset + lexeme.length));
    if ((opens || mayBeCut) && depth === 0 && !hasRestarted) {
      lexemes = new Lexer().lex(text.slice(offset));
      lexemes.next(); // the start of a document
      hasRestarted = true;
      continue;
    }
    if (opens) depth += 1;
    if (type === 'flow-map-end' || type === 'flow-seq-end') depth -= 1;
    if (type === 'newline') hasRestarted = false;
    if (isContent || !MARKS.has(lexeme)) offset += lexeme.length;
    isContent = type === 'scalar';
    yield* type === 'double-quoted-scalar' ? withPlainApostrophes(lexeme) : [lexeme];
  }
}
