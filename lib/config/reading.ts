import { isMap, isNode, isScalar, isSeq, LineCounter, visit } from 'yaml';
import type { Document } from 'yaml';
import type { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';
import { ALL_ALIASES, limitedDocument, LimitExceeded } from '#lib/model/yaml-limits.ts';
import { errorsIn, offsetOf } from '#lib/model/yaml-place.ts';

import { createAccessReader } from './access.ts';
import type { AccessReader, Path } from './access.ts';
import type { PlacedHost } from './addresses.ts';
import type { ConfigProblem } from './config.ts';
import { INERT } from './schema.ts';

/** The name of a text that isn't from a file, in messages. */
export const NO_FILE = 'configuration';

/** Locates a path in the text: its key, or its nearest ancestor if the key is missing. */
export const createPlaces =
  (document: Document, lines: LineCounter, file: string) =>
  (path: Path, message: string): ConfigProblem => {
    const { line, col } = lines.linePos(offsetOf(document, path));
    return { file, line: Math.max(1, line), column: Math.max(1, col), message };
  };
export type Places = ReturnType<typeof createPlaces>;

/** Removes keys without effect from a parsed document, with one warning for each kind of key. */
const setAsideInert = (document: Document, places: Places): ConfigProblem[] => {
  const warnings: ConfigProblem[] = [];
  const warned = new Set<string>();
  const sweep = (at: unknown, path: Path, name: string): void => {
    if (isSeq(at)) {
      at.items.forEach((item, index) => sweep(item, [...path, index], `${name}.*`));
      return;
    }
    if (!isMap(at)) return;
    for (const key of INERT[name] ?? []) {
      if (!at.has(key)) continue;
      const id = `${name}.${key}`;
      if (!warned.has(id))
        warnings.push(
          places([...path, key], `${key} is a setting of Prometheus that has no effect here yet`),
        );
      warned.add(id);
      at.delete(key);
    }
    for (const { key, value } of at.items) {
      if (!isScalar(key)) continue;
      const inner = name === '' ? String(key.value) : `${name}.${String(key.value)}`;
      if (Object.keys(INERT).some((each) => each.startsWith(inner)))
        sweep(value, [...path, String(key.value)], inner);
    }
  };
  sweep(document.contents, [], '');
  return warnings;
};

/** An empty value turns these on. */
const PRESENT: ReadonlySet<unknown> = new Set(['tcp']);

/**
 * Makes every scalar of a document the text that was written, because its key decides about its type: the label
 * `version: 1.10` isn't a number. A key without a value counts as absent. Both are as in Prometheus.
 */
const asWritten = (document: Document): void =>
  visit(document, {
    Pair: (_key, { key, value }) =>
      isScalar(value) && value.value === null && !(isScalar(key) && PRESENT.has(key.value))
        ? visit.REMOVE
        : undefined,
    Scalar: (_key, node) => {
      if (typeof node.value === 'number' || typeof node.value === 'boolean')
        node.value = node.source ?? String(node.value);
    },
  });

const TYPES: Readonly<Record<string, string>> = {
  array: 'a list',
  object: 'a mapping of keys to values',
  record: 'a mapping of keys to values',
  string: 'a text',
};

/** What is wrong with a value of another type than its key needs. */
export const typeError: z.core.$ZodErrorMap = ({ code, input, ...issue }) => {
  if (code !== 'invalid_type') return undefined;
  return input === undefined
    ? 'is missing; add it'
    : `must be ${TYPES[String(issue.expected)] ?? issue.expected}`;
};

export const pathText = (path: Path): string =>
  path.reduce<string>(
    (text, step) =>
      typeof step === 'number' ? `${text}[${step}]` : `${text}${text === '' ? '' : '.'}${String(step)}`,
    '',
  );

export const issueProblems = (issue: z.core.$ZodIssue, places: Places): ConfigProblem[] => {
  if (issue.code === 'unrecognized_keys')
    return issue.keys.map((key) =>
      places(
        [...issue.path, key],
        `unknown key ${key}${issue.path.length === 0 ? '' : ` in ${pathText(issue.path)}`}; remove it or correct the spelling`,
      ),
    );
  const reason = issue.code === 'invalid_key' ? issue.issues[0]?.message : issue.message;
  return [places(issue.path, `${pathText(issue.path)}: ${reason ?? issue.message}`)];
};

/** Shared by all steps of reading a configuration. */
export interface Reading {
  /** The settings as written, for those that are parsed again later. */
  readonly writtenAt: (path: Path) => unknown;
  readonly problems: ConfigProblem[];
  readonly warnings: ConfigProblem[];
  readonly places: Places;
  readonly access: AccessReader;
  /** The hosts of receivers, which may be in another file. */
  readonly hosts: (PlacedHost & { readonly places: Places })[];
}

/** @param file null if there is none; other files are relative to its folder */
export const createReading = (document: Document, lines: LineCounter, file: string | null): Reading => {
  const places = createPlaces(document, lines, file ?? NO_FILE);
  const problems: ConfigProblem[] = [];
  return {
    problems,
    warnings: setAsideInert(document, places),
    places,
    access: createAccessReader(file, (at, message) => problems.push(places(at, message))),
    hosts: [],
    writtenAt: (path) => {
      const node = document.getIn(path, true);
      return isNode(node) ? node.toJS(document, ALL_ALIASES) : node;
    },
  };
};

export type Parsed =
  | { readonly ok: true; readonly document: Document; readonly lines: LineCounter }
  | { readonly ok: false; readonly problems: readonly ConfigProblem[] };

/** A generated configuration lists tens of thousands of targets with their labels. */
const LIMITS = { nodes: 1_000_000, aliases: 10_000 };

/** Parses the text of a configuration file. @param file its name in messages */
export const parseConfig = (text: string, file: string | null): Parsed => {
  const lines = new LineCounter();
  const problemAt = (offset: number, message: string): ConfigProblem => {
    const { line, col } = lines.linePos(offset);
    return { file: file ?? NO_FILE, line, column: col, message: `invalid YAML: ${message}` };
  };
  try {
    const document = limitedDocument(text, lines, {}, LIMITS);
    const problems = errorsIn(document).map(({ offset, message }) => problemAt(offset, message));
    if (problems.length > 0) return { ok: false, problems };
    asWritten(document);
    document.toJS(ALL_ALIASES); // only this finds invalid merge keys
    return { ok: true, document, lines };
  } catch (cause) {
    return {
      ok: false,
      problems: [problemAt(cause instanceof LimitExceeded ? cause.offset : 0, messageOf(cause))],
    };
  }
};
