import { Document, isAlias, isMap, isNode, isPair, isScalar, isSeq, LineCounter, visit } from 'yaml';
import type { ScalarTag, YAMLParseError } from 'yaml';

import { messageOf } from '../message-of.ts';
import { ALL_ALIASES, limitedDocuments, LimitExceeded } from './limits.ts';

export interface Place {
  readonly line: number;
  readonly column: number;
}

export type YamlPath = readonly PropertyKey[];

type YamlError = Place & { readonly message: string };

/** A parsed YAML text in which every scalar is a string (the failsafe schema), with source positions. */
export interface PlacedYaml {
  readonly value: unknown;
  readonly errors: readonly YamlError[];
  /** The position of a key or item, or of its nearest ancestor if it is missing. */
  placeOf(path: YamlPath): Place;
  /** The position of a character within a value, for any scalar style: block, folded, quoted or plain. */
  placeInText(path: YamlPath, offset: number): Place;
}

/** The offset of a key or item in the text, or of its nearest ancestor if it is missing. */
export const offsetOf = (document: Document, path: YamlPath): number => {
  let at: unknown = document.contents;
  let offset = isNode(at) ? (at.range?.[0] ?? 0) : 0;
  for (const step of path) {
    if (isMap(at)) {
      const pair = at.items.find((item) => isScalar(item.key) && String(item.key.value) === String(step));
      if (!isPair(pair)) break;
      if (isNode(pair.key)) offset = pair.key.range?.[0] ?? offset;
      at = pair.value;
    } else if (isSeq(at) && typeof step === 'number') {
      at = at.items[step];
      if (isNode(at)) offset = at.range?.[0] ?? offset;
    } else break;
  }
  return offset;
};

/** An escape sequence, or one non-whitespace character. */
const DOUBLE_QUOTED = /\\(?:x([\da-fA-F]{2})|u([\da-fA-F]{4})|U([\da-fA-F]{8})|([^]))|\S/g;
/** Escape sequences of one letter that stand for whitespace, or for nothing at the end of a line. */
const BLANK_ESCAPES = new Set(' \t\n\rtnvfr_LP');

/** How many non-whitespace characters of the value an escape sequence or character stands for. */
const charactersIn = ([, hex, short, long, letter]: RegExpMatchArray): number => {
  const code = hex ?? short ?? long;
  if (code !== undefined) return String.fromCodePoint(Number.parseInt(code, 16)).replace(/\s/g, '').length;
  return letter !== undefined && BLANK_ESCAPES.has(letter) ? 0 : 1;
};

/** The sources of all non-whitespace characters of a scalar, in order. */
const charactersOf = (source: string, style: string | undefined): RegExpMatchArray[] =>
  style === 'QUOTE_DOUBLE'
    ? [...source.matchAll(DOUBLE_QUOTED)].flatMap((found) =>
        Array.from({ length: charactersIn(found) }, () => found),
      )
    : [...source.matchAll(style === 'QUOTE_SINGLE' ? /''|\S/g : /\S/g)];

/** Where the content of a scalar's source starts: after the quote, or after the header line of a block. */
const contentStart = (source: string, style: string | undefined): number => {
  if (style?.startsWith('QUOTE') === true) return 1;
  return style?.startsWith('BLOCK') === true ? source.indexOf('\n') + 1 : 0;
};

/**
 * The source offset of the character at `offset` in a scalar's value. Styles differ only in whitespace, so the n-th
 * non-whitespace character is the same in both.
 */
const sourceOffset = (source: string, style: string | undefined, value: string, offset: number): number => {
  const nth = value.slice(0, offset).replace(/\s/g, '').length;
  const start = contentStart(source, style);
  const characters = charactersOf(source.slice(start), style);
  const found = characters[nth];
  if (found !== undefined && offset < value.trimEnd().length) return start + (found.index ?? 0);
  const last = characters.at(style?.startsWith('QUOTE') === true ? -2 : -1);
  return last === undefined ? 0 : start + (last.index ?? 0) + last[0].length;
};

/** Offsets of duplicate keys. The library's own check compares each key with every other one. */
const repeatedKeys = (document: Document): number[] => {
  const offsets: number[] = [];
  visit(document, {
    Map: (_key, { items }) => {
      const seen = new Set<unknown>();
      for (const { key } of items) {
        if (!isScalar(key)) continue;
        if (seen.has(key.value)) offsets.push(key.range?.[0] ?? 0);
        seen.add(key.value);
      }
    },
  });
  return offsets;
};

/** Offsets of values that start with `*` but refer to no anchor, such as a password without quotes. */
const unresolvedAliases = (document: Document): number[] => {
  const offsets: number[] = [];
  const anchors = new Set<string>();
  visit(document, {
    Node: (_key, node) => {
      if (!isAlias(node)) anchors.add(node.anchor ?? '');
      else if (!anchors.has(node.source)) offsets.push(node.range?.[0] ?? 0);
    },
  });
  return offsets;
};

/** An error of the library, without what it quotes from the text: that may be a password. */
const withoutQuotes = ({ code, message }: YAMLParseError): string =>
  code === 'TAG_RESOLVE_FAILED'
    ? 'a value that begins with ! names a tag, and there is none; put it in quotes'
    : message.replace(/((?<! ):| \\).*/s, '');

/** The errors of a document by offset, found in linear time. They quote nothing of it. */
export const errorsIn = (document: Document): { readonly offset: number; readonly message: string }[] => [
  ...document.errors.map((error) => ({ offset: error.pos[0], message: withoutQuotes(error) })),
  ...repeatedKeys(document).map((offset) => ({ offset, message: 'Map keys must be unique' })),
  ...unresolvedAliases(document).map((offset) => ({
    offset,
    message: 'a value that begins with * refers to an anchor, and there is none; put it in quotes',
  })),
];

/** Prometheus reads null as an empty text. */
const NULL_AS_TEXT: ScalarTag = {
  tag: 'tag:yaml.org,2002:null',
  default: true,
  test: /^(?:~|[Nn]ull|NULL)$/,
  resolve: () => '',
};

/**
 * Parses the documents of a text, and locates errors by line and column. Exceeding a limit is an error, too.
 * @param options.hasNulls whether `null`, `~` and missing values are null instead of empty texts
 */
export const readYamlDocuments = (
  written: string,
  { hasNulls = false } = {},
): [PlacedYaml, ...PlacedYaml[]] => {
  const text = written.replace(/^\uFEFF/, '');
  const lines = new LineCounter();
  const placeAt = (offset: number): Place => {
    const { line, col } = lines.linePos(offset);
    return { line: Math.max(1, line), column: Math.max(1, col) };
  };
  try {
    const [first = new Document(), ...more] = limitedDocuments(text, lines, {
      schema: 'failsafe',
      customTags: [hasNulls ? 'null' : NULL_AS_TEXT],
    });
    return [placed(first, text, placeAt), ...more.map((each) => placed(each, text, placeAt))];
  } catch (cause) {
    if (!(cause instanceof LimitExceeded)) throw cause;
    const place = placeAt(cause.offset);
    const error = { ...place, message: cause.message };
    return [{ value: null, errors: [error], placeOf: () => place, placeInText: () => place }];
  }
};

/** Like `readYamlDocuments`, for a text that must be one document. */
export const readYaml = (text: string, options: { readonly hasNulls?: boolean } = {}): PlacedYaml => {
  const [first, second] = readYamlDocuments(text, options);
  if (second === undefined) return first;
  const error = { ...second.placeOf([]), message: 'more than one document; remove one' };
  return { ...first, value: null, errors: [...first.errors, error] };
};

/** What to say about a second document in a file of which Prometheus reads only the first. */
export const IGNORED_DOCUMENT = 'only the first document of this file is read; remove the --- above';

const placed = (document: Document, text: string, placeAt: (offset: number) => Place): PlacedYaml => {
  const errors: YamlError[] = errorsIn(document).map(({ offset, message }) => ({
    ...placeAt(offset),
    message,
  }));
  return {
    value: errors.length > 0 ? null : toJs(document, errors),
    errors,
    placeOf: (path) => placeAt(offsetOf(document, path)),
    placeInText: (path, offset) => {
      const node: unknown = document.getIn(path, true);
      if (!isScalar(node) || node.range === undefined || node.range === null)
        return placeAt(offsetOf(document, path));
      const [from, to] = node.range;
      const source = text.slice(from, to);
      return placeAt(from + sourceOffset(source, node.type, String(node.value), offset));
    },
  };
};

/** The library rejects invalid merge keys while it creates the value. */
const toJs = (document: Document, errors: YamlError[]): unknown => {
  try {
    return document.toJS(ALL_ALIASES);
  } catch (cause) {
    errors.push({ line: 1, column: 1, message: messageOf(cause) });
    return null;
  }
};
