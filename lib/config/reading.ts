import { Document, isMap, isPair, isScalar, isSeq, LineCounter, Scalar, visit } from 'yaml';
import type { z } from 'zod';

import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { ALL_ALIASES, limitedDocuments, LimitExceeded } from '#lib/model/yaml/limits.ts';
import { errorsIn, IGNORED_DOCUMENT, offsetOf } from '#lib/model/yaml/place.ts';

import type { AccessReader, Path } from './access.ts';
import { removeEmptyValues, valueAt } from './empty-values.ts';
import { ENV_TAG, literalReferences, substituteSecrets } from './environment.ts';
import type { ConfigProblem } from './problem.ts';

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

/** Keys that are accepted but have no effect, by the path of their mapping. `*` stands for any index. */
export type InertKeys = Readonly<Record<string, readonly string[]>>;

/** Removes keys without effect from a parsed document, with one warning for each kind of key. */
const setAsideInert = (document: Document, inertKeys: InertKeys, places: Places): ConfigProblem[] => {
  const warnings: ConfigProblem[] = [];
  const warned = new Set<string>();
  const sweep = (at: unknown, path: Path, name: string): void => {
    if (isSeq(at)) {
      at.items.forEach((item, index) => sweep(item, [...path, index], `${name}.*`));
      return;
    }
    if (!isMap(at)) return;
    for (const key of inertKeys[name] ?? []) {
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
      if (key.source === '<<')
        for (const merged of isSeq(value) ? value.items : [value]) sweep(merged, path, name);
      const inner = name === '' ? String(key.value) : `${name}.${String(key.value)}`;
      if (Object.keys(inertKeys).some((each) => each.startsWith(inner)))
        sweep(value, [...path, String(key.value)], inner);
    }
  };
  sweep(document.contents, [], '');
  return warnings;
};

/** An empty value turns these on. */
const PRESENT: ReadonlySet<unknown> = new Set(['tcp', 'grpc', 'dns', 'icmp', 'write_check']);
/** Without a value, these are empty texts instead of their defaults. */
const EMPTIED: ReadonlySet<unknown> = new Set(['regex', 'replacement', 'separator']);
/** In these mappings, a label without a value matches alerts that don't have it. */
const MATCHES = /^(?:source_|target_)?match$/;

const nameOf = (pair: unknown): string => (isPair(pair) && isScalar(pair.key) ? String(pair.key.value) : '');

/**
 * Makes every scalar of a document the text that was written, because its key decides about its type: the label
 * `version: 1.10` isn't a number. A key without a value counts as absent. Both are as in Prometheus.
 */
const asWritten = (document: Document): void =>
  visit(document, {
    Pair: (_key, pair, ancestors) => {
      const isNull = pair.value === null || (isScalar(pair.value) && pair.value.value === null);
      if (!isNull || PRESENT.has(nameOf(pair))) return undefined;
      if (!EMPTIED.has(nameOf(pair)) && !MATCHES.test(nameOf(ancestors.at(-2)))) return visit.REMOVE;
      pair.value = new Scalar('');
      return undefined;
    },
    Scalar: (_key, node) => {
      if (typeof node.value === 'number' || typeof node.value === 'boolean' || node.value instanceof Date)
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

/** Parses the settings of a file, and removes empty values from them. @returns null if it has added problems */
export const parseKeys = <Keys>(
  schema: z.ZodType<Keys>,
  settings: unknown,
  { problems, places }: Pick<Reading, 'problems' | 'places'>,
): Keys | null => {
  let parsed = schema.safeParse(settings, { error: typeError });
  // Some values are only checked once the others are valid.
  while (!parsed.success && removeEmptyValues(settings, parsed.error.issues))
    parsed = schema.safeParse(settings, { error: typeError });
  if (parsed.success) return parsed.data;
  for (const issue of parsed.error.issues) problems.push(...issueProblems(issue, places));
  return null;
};

/** Shared by all steps of reading a configuration. */
export interface Reading {
  /** The settings as written, for those that are parsed again later. */
  readonly writtenAt: (path: Path) => unknown;
  readonly problems: ConfigProblem[];
  readonly warnings: ConfigProblem[];
  readonly places: Places;
  readonly access: AccessReader;
  readonly inertKeys: InertKeys;
  /** When the file is read. */
  readonly now: Ms;
  /** The hosts of receivers, which may be in another file. */
  readonly hosts: (PlacedHost & { readonly places: Places })[];
}

/** @param accessFor creates the reader of the files that this one names */
export const createReading = (
  { document, lines, warnings }: ConfigDocument,
  file: string | null,
  accessFor: (report: AccessReader['report']) => AccessReader,
  inertKeys: InertKeys = {},
): Reading => {
  const places = createPlaces(document, lines, file ?? NO_FILE);
  const problems: ConfigProblem[] = [];
  const inert = setAsideInert(document, inertKeys, places);
  const settings: unknown = document.toJS(ALL_ALIASES) ?? {};
  return {
    problems,
    warnings: [...warnings, ...inert, ...literalReferences(document, places)],
    places,
    access: accessFor((at, message) => problems.push(places(at, message))),
    hosts: [],
    inertKeys,
    now: Date.now(),
    writtenAt: (path) => valueAt(settings, path),
  };
};

export interface ConfigDocument {
  readonly document: Document;
  readonly lines: LineCounter;
  readonly warnings: readonly ConfigProblem[];
}

export type Parsed =
  | ({ readonly ok: true } & ConfigDocument)
  | { readonly ok: false; readonly problems: readonly ConfigProblem[] };

/** A generated configuration lists tens of thousands of targets with their labels. */
export const CONFIG_LIMITS = { nodes: 1_000_000, aliases: 10_000 };

/** Parses the text of a configuration file. @param file its name in messages */
export const parseConfig = (text: string, file: string | null): Parsed => {
  const lines = new LineCounter();
  const problemAt = (offset: number, message: string): ConfigProblem => {
    const { line, col } = lines.linePos(offset);
    return { file: file ?? NO_FILE, line, column: col, message: `invalid YAML: ${message}` };
  };
  try {
    const [document = new Document(), second] = limitedDocuments(text, lines, {}, CONFIG_LIMITS);
    const problems = errorsIn(document).map(({ offset, message }) => problemAt(offset, message));
    if (problems.length > 0) return { ok: false, problems };
    asWritten(document);
    document.toJS(ALL_ALIASES); // only this finds invalid merge keys
    const unset = text.includes(ENV_TAG) ? substituteSecrets(document) : [];
    if (unset.length > 0)
      return {
        ok: false,
        problems: unset.map(({ offset, message }) => ({ ...problemAt(offset, ''), message })),
      };
    const warnings =
      second === undefined ? [] : [createPlaces(second, lines, file ?? NO_FILE)([], IGNORED_DOCUMENT)];
    return { ok: true, document, lines, warnings };
  } catch (cause) {
    return {
      ok: false,
      problems: [problemAt(cause instanceof LimitExceeded ? cause.offset : 0, messageOf(cause))],
    };
  }
};

export interface PlacedHost {
  readonly at: Path;
  readonly host: string;
}
