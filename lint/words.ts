import ts from 'typescript';

/** Words that this project once used for things that have a usual name, and that name. Not matched in identifiers. */
const IN_TEXT: readonly (readonly [RegExp, string])[] = [
  [/\b(told|telling)\b/i, 'reported, notified, recorded'],
  [/\bwhoever\b/i, 'the user, the caller, the client'],
  [/\banew\b/i, 'again'],
  [/\bready[- ]rules?\b/i, 'built-in rules'],
  [/\bown health\b|\b(dazed|unwell)\b/i, 'self-monitoring, degraded'],
  [/\bstall ledger\b/i, 'stall log'],
  [/\bsilent place\b/i, 'failure domain'],
  [/\blooked at\b/i, 'evaluated'],
  [/\bmend(s|ed|ing)?\b/i, 'correct, repair'],
  [/\bpictures?\b/i, 'snapshot, image'],
  [/\b(is|are) watched\b/i, 'monitored'],
];

/** The same for identifiers: whole words of a name, as `told` in `lastTold`. */
const IN_NAMES: readonly (readonly [RegExp, string])[] = [
  [/^(tell|told|telling)$/, 'emit, record, notify'],
  [/^(picture|pictured|pictures)$/, 'snapshot'],
  [/^mirror$/, 'cache'],
  [/^recognise[ds]?$/, 'detect'],
  [/^(conclusion|conclusions)$/, 'derivedMetrics'],
  [/^(underway|dazed|unwell|fused)$/, 'inFlight, degraded, phi'],
  [/^(sliced|ledger|strangers?)$/, 'task, log, foreignMember'],
  [/^(channel|channels)$/, 'receiver'],
  [/^(MOST|LEAST)$/, 'MAX, MIN'],
];
/** Names given by libraries and Node. */
const FOREIGN = new Set([
  'BroadcastChannel',
  'MessageChannel',
  'createConfirmChannel',
  'diagnostics_channel',
  'channel',
]);

export interface FoundWord {
  readonly line: number;
  readonly word: string;
  readonly instead: string;
}

const lineAt = (text: string, index: number): number => text.slice(0, index).split('\n').length;

const inText = (text: string, whole: string, offset: number): FoundWord[] =>
  IN_TEXT.flatMap(([pattern, instead]) => {
    const match = pattern.exec(text);
    return match === null ? [] : [{ line: lineAt(whole, offset + match.index), word: match[0], instead }];
  });

/** Finds the words in a document. */
export const wordsInDocument = (text: string): FoundWord[] =>
  text.split('\n').flatMap((line, i) => inText(line, line, 0).map((found) => ({ ...found, line: i + 1 })));

const COMMENT = /\/\*[\s\S]*?\*\/|(?<![:'"`\w])\/\/ .*/g;

const isText = (node: ts.Node): boolean =>
  ts.isStringLiteralLike(node) ||
  ts.isTemplateHead(node) ||
  ts.isTemplateMiddleOrTemplateTail(node) ||
  ts.isJsxText(node);

/** Finds the words in the comments, strings, JSX texts and identifiers of code. */
export const wordsInCode = (text: string, file: string): FoundWord[] => {
  const source = ts.createSourceFile(file, text, ts.ScriptTarget.Latest);
  const found = [...text.matchAll(COMMENT)].flatMap((match) => inText(match[0], text, match.index));
  const visit = (node: ts.Node): void => {
    if (isText(node)) found.push(...inText(node.getText(source), text, node.getStart(source)));
    if (ts.isIdentifier(node) && !FOREIGN.has(node.text)) {
      for (const part of node.text.split(/(?<=[a-z0-9])(?=[A-Z])|_/)) {
        const word = /^[A-Z0-9]+$/.test(part) ? part : part.toLowerCase();
        const rule = IN_NAMES.find(([pattern]) => pattern.test(word));
        if (rule !== undefined)
          found.push({ line: lineAt(text, node.getStart(source)), word: node.text, instead: rule[1] });
      }
    }
    ts.forEachChild(node, visit);
  };
  visit(source);
  return found;
};
