import {
  Composer,
  CST,
  isAlias,
  isCollection,
  isNode,
  isPair,
  isScalar,
  Lexer,
  Parser,
  YAMLParseError,
} from 'yaml';
import type { Document, LineCounter, SchemaOptions } from 'yaml';

import { lenientLexemes } from './lexemes.ts';

const MAX_CHARACTERS = 16 * 1024 * 1024;
/** Nodes are scalars, collections and aliases: enough for about 15,000 rules. */
const USUAL_LIMITS = { nodes: 200_000, aliases: 1000 };
const MAX_DEPTH = 100;

const NODES: ReadonlySet<string | null> = new Set([
  'doc-start',
  'doc-end',
  'alias',
  'scalar',
  'single-quoted-scalar',
  'double-quoted-scalar',
  'block-scalar-header',
  'flow-map-start',
  'flow-seq-start',
  'seq-item-ind',
]);

/** The text exceeds one of the limits above. */
export class LimitExceeded extends Error {
  readonly offset: number;
  constructor(offset: number, message: string) {
    super(message);
    this.offset = offset;
  }
}

/** The tokens of a text, in linear time. @throws LimitExceeded before any nodes are built from them */
function* limitedTokens(
  lexemes: Iterable<string>,
  lines: LineCounter,
  limits: typeof USUAL_LIMITS,
): Generator<CST.Token> {
  const parser = new Parser(lines.addNewLine);
  lines.lineStarts = [0];
  let nodes = 0;
  let aliases = 0;
  let isContent = false; // whether the lexeme is the content of a scalar, which may look like any token
  for (const lexeme of lexemes) {
    const { offset } = parser;
    const type = isContent ? null : CST.tokenType(lexeme);
    isContent = lexeme === CST.SCALAR;
    yield* parser.next(lexeme);
    if (NODES.has(type)) nodes += 1;
    if (type === 'alias') aliases += 1;
    if (nodes > limits.nodes) throw new LimitExceeded(offset, `more than ${limits.nodes} values; split it`);
    if (aliases > limits.aliases)
      throw new LimitExceeded(offset, `more than ${limits.aliases} aliases; write the values out`);
    if (parser.stack.length > MAX_DEPTH)
      throw new LimitExceeded(offset, `nested deeper than ${MAX_DEPTH} levels; make it flatter`);
  }
  yield* parser.end();
}

/** @throws LimitExceeded if the documents would exceed a limit with their aliases written out */
const checkExpansion = (documents: readonly Document[], maxNodes: number): void => {
  const anchors = new Map<string, { nodes: number; characters: number; levels: number }>();
  let [nodes, characters] = [0, 0];
  /** @returns how many levels the node has */
  const walk = (node: unknown): number => {
    if (isPair(node)) return Math.max(walk(node.key), walk(node.value));
    if (!isNode(node)) return 0;
    if (isAlias(node)) {
      const size = anchors.get(node.source) ?? { nodes: 0, characters: 0, levels: 0 };
      nodes += size.nodes;
      characters += size.characters;
      if (nodes > maxNodes || characters > MAX_CHARACTERS || size.levels > MAX_DEPTH)
        throw new LimitExceeded(
          node.range?.[0] ?? 0,
          'its aliases make it too large; use fewer aliases within anchors',
        );
      return size.levels;
    }
    const before = { nodes, characters };
    const size = { nodes: Number.POSITIVE_INFINITY, characters: 0, levels: 0 }; // for an alias within its own anchor
    if (node.anchor !== undefined) anchors.set(node.anchor, size);
    nodes += 1;
    if (isScalar(node)) characters += node.source?.length ?? 0;
    if (isCollection(node))
      for (const item of node.items) size.levels = Math.max(size.levels, 1 + walk(item));
    size.nodes = nodes - before.nodes;
    size.characters = characters - before.characters;
    return size.levels;
  };
  for (const { contents } of documents) walk(contents);
};

/** For `toJS` of a document within the limits. The library's own limit refuses an anchor that is merely used often. */
export const ALL_ALIASES = { maxAliasCount: -1 };

/** Such as what follows a `---` at the end. */
const isEmpty = ({ contents, errors }: Document): boolean =>
  errors.length === 0 && (contents === null || (isScalar(contents) && contents.source === ''));

/** What comes along when YAML is copied from a web page, and is hard to tell from the errors that it causes. */
const PASTED = /^```|(?:^ *-?|:)\u00A0/m;

/** Puts the likely cause before the errors of a document, if there is one. */
const explainPasted = (document: Document, text: string): void => {
  const found = PASTED.exec(text);
  if (found === null) return;
  const message =
    found[0] === '```'
      ? 'this line belongs to Markdown; remove it'
      : 'this line has a no-break space; type an ordinary one';
  document.errors.unshift(new YAMLParseError([found.index, found.index], 'UNEXPECTED_TOKEN', message));
};

const errorCount = (documents: readonly Document[]): number =>
  documents.reduce((sum, { errors }) => sum + errors.length, 0);

/**
 * Parses the documents of a text that aren't empty, with the liberties that Prometheus allows. They have errors if the
 * text is invalid.
 * @throws LimitExceeded
 */
export const limitedDocuments = (
  written: string,
  lines: LineCounter,
  schema: SchemaOptions,
  limits = USUAL_LIMITS,
): Document[] => {
  if (written.length > MAX_CHARACTERS)
    throw new LimitExceeded(0, `more than ${MAX_CHARACTERS} characters; split it`);
  const text = written.replaceAll(/\r(?!\n)/g, '\n');
  const compose = (lexemes: Iterable<string>): Document[] => {
    const composer = new Composer({ ...schema, merge: true, logLevel: 'error', uniqueKeys: false }); // `errorsIn` finds duplicates
    const all = [...composer.compose(limitedTokens(lexemes, lines, limits), true, text.length)];
    for (const each of all)
      each.errors = each.errors.filter(({ message }) => !message.startsWith('Comments must be separated'));
    return all.filter((each) => !isEmpty(each));
  };
  // The strict reading is better at locating a quote or bracket that is never closed.
  const strict = compose(new Lexer().lex(text));
  const lenient = errorCount(strict) === 0 ? strict : compose(lenientLexemes(text));
  const documents = errorCount(lenient) < errorCount(strict) ? lenient : strict;
  const invalid = documents.find(({ errors }) => errors.length > 0);
  if (invalid !== undefined) explainPasted(invalid, text);
  checkExpansion(documents, limits.nodes);
  return documents;
};
