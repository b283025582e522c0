import { createHash } from 'node:crypto';

import { messageOf } from '#lib/model/message-of.ts';
import { compileCaptures, expand, hasReference } from '#lib/model/strings/captures.ts';
import type { Captures } from '#lib/model/strings/captures.ts';
import { isLabelName } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { compileRegex } from '#lib/model/strings/regex.ts';

export const RELABEL_ACTIONS = [
  'replace',
  'keep',
  'drop',
  'keepequal',
  'dropequal',
  'hashmod',
  'labelmap',
  'labeldrop',
  'labelkeep',
  'lowercase',
  'uppercase',
] as const;
type Action = (typeof RELABEL_ACTIONS)[number];

/** One step of relabeling (Prometheus documentation, `<relabel_config>`). */
export interface RelabelRule {
  readonly action: Action;
  readonly sourceLabels: readonly string[];
  readonly separator: string;
  /** RE2. Must match the whole value, or the whole name for `labelmap`, `labeldrop` and `labelkeep`. */
  readonly regex: string;
  readonly modulus: number;
  readonly targetLabel: string;
  readonly replacement: string;
}

export const DEFAULT_REGEX = '(.*)';

/** The keys of a rule besides its action, as files name them, and how they are if a file lacks them. */
const DEFAULTS = {
  sourceLabels: ['source_labels', ''],
  separator: ['separator', ';'],
  regex: ['regex', DEFAULT_REGEX],
  modulus: ['modulus', '0'],
  targetLabel: ['target_label', ''],
  replacement: ['replacement', '$1'],
} as const;
type Key = keyof typeof DEFAULTS;

const NAMES_ONLY: readonly Key[] = ['sourceLabels', 'separator', 'modulus', 'targetLabel', 'replacement'];
const VALUES_ONLY: readonly Key[] = ['separator', 'regex', 'modulus', 'replacement'];
/** Keys that an action doesn't read, so they are mistakes. */
const UNUSED: Readonly<Partial<Record<Action, readonly Key[]>>> = {
  labeldrop: NAMES_ONLY,
  labelkeep: NAMES_ONLY,
  keepequal: VALUES_ONLY,
  dropequal: VALUES_ONLY,
  lowercase: ['replacement'],
  uppercase: ['replacement'],
};

/** Labels while they are changed. Without empty values. */
type Draft = Map<string, string>;
/** @returns whether the target or sample is kept */
type Step = (labels: Draft) => boolean;

const put = (labels: Draft, name: string, value: string): void =>
  void (value === '' ? labels.delete(name) : labels.set(name, value));

const sourceOf =
  ({ sourceLabels, separator }: RelabelRule) =>
  (labels: Draft): string =>
    sourceLabels.map((name) => labels.get(name) ?? '').join(separator);

/** @throws Error if the pattern is invalid */
const testOf = (rule: RelabelRule): ((text: string) => boolean) => {
  const compiled = compileRegex(rule.regex);
  if ('error' in compiled) throw new Error(compiled.error);
  return compiled.test;
};

const filled = (template: string, groupOf: NonNullable<ReturnType<Captures>>): string =>
  [...expand(template, groupOf)].join('');

const replace = (rule: RelabelRule): Step => {
  const { regex, targetLabel, replacement } = rule;
  const read = sourceOf(rule);
  const isPlain = regex === DEFAULT_REGEX && !hasReference(targetLabel) && !hasReference(replacement);
  const capture = compileCaptures(regex);
  return (labels) => {
    const value = read(labels);
    if (isPlain && value === '') {
      put(labels, targetLabel, replacement);
      return true;
    }
    const groupOf = capture(value);
    if (groupOf === null) return true;
    const name = filled(targetLabel, groupOf);
    if (isLabelName(name)) put(labels, name, filled(replacement, groupOf));
    return true;
  };
};

const change =
  (to: (value: string, rule: RelabelRule) => string) =>
  (rule: RelabelRule): Step => {
    const read = sourceOf(rule);
    return (labels) => {
      put(labels, rule.targetLabel, to(read(labels), rule));
      return true;
    };
  };

const filter =
  (isKept: boolean) =>
  (rule: RelabelRule): Step => {
    const read = sourceOf(rule);
    const test = testOf(rule);
    return (labels) => test(read(labels)) === isKept;
  };

const compare =
  (isKept: boolean) =>
  (rule: RelabelRule): Step => {
    const read = sourceOf(rule);
    return (labels) => (read(labels) === (labels.get(rule.targetLabel) ?? '')) === isKept;
  };

const filterNames =
  (isKept: boolean) =>
  (rule: RelabelRule): Step => {
    const test = testOf(rule);
    return (labels) => {
      for (const name of Array.from(labels.keys())) if (test(name) !== isKept) labels.delete(name);
      return true;
    };
  };

const mapNames = ({ regex, replacement }: RelabelRule): Step => {
  const capture = compileCaptures(regex);
  return (labels) => {
    const sorted = Array.from(labels).sort(([a], [b]) => (a < b ? -1 : 1)); // the last one wins a common name
    for (const [name, value] of sorted) {
      const groupOf = capture(name);
      const newName = groupOf === null ? '' : filled(replacement, groupOf);
      if (isLabelName(newName)) put(labels, newName, value);
    }
    return true;
  };
};

/** The last eight bytes of the MD5 hash, as Prometheus computes it. */
const remainder = (value: string, { modulus }: RelabelRule): string =>
  String(createHash('md5').update(value).digest().readBigUInt64BE(8) % BigInt(modulus));

/** Go maps single characters: `ß` has no capital letter, so it stays. */
const lower = (text: string): string =>
  text.replace(/./gsu, (character) => String.fromCodePoint(character.toLowerCase().codePointAt(0) ?? 0));
const upper = (text: string): string =>
  text.replace(/./gsu, (character) => {
    const capital = character.toUpperCase();
    return capital.length > character.length ? character : capital;
  });

const STEPS: Readonly<Record<Action, (rule: RelabelRule) => Step>> = {
  replace,
  keep: filter(true),
  drop: filter(false),
  keepequal: compare(true),
  dropequal: compare(false),
  hashmod: change(remainder),
  labelmap: mapNames,
  labeldrop: filterNames(false),
  labelkeep: filterNames(true),
  lowercase: change(lower),
  uppercase: change(upper),
};

/** Changes the labels of a target or sample. @returns null if it is dropped */
export type Relabel = (labels: Labels) => Labels | null;

const draftOf = (labels: Labels): Draft =>
  new Map(Object.entries(labels).filter(([, value]) => value !== ''));

/** @throws Error if a pattern is invalid */
export const compileRelabel = (rules: readonly RelabelRule[]): Relabel => {
  const steps = rules.map((rule) => STEPS[rule.action](rule));
  return (labels) => {
    if (steps.length === 0) return labels;
    const draft = draftOf(labels);
    return steps.every((step) => step(draft)) ? Object.fromEntries(draft) : null;
  };
};

/** The labels after a rule. */
export interface RelabelStep {
  readonly labels: Labels;
  readonly isKept: boolean;
}

/** What each rule does to the labels, up to the one that drops the target. @throws Error if a pattern is invalid */
export const relabelSteps = (rules: readonly RelabelRule[], labels: Labels): RelabelStep[] => {
  const draft = draftOf(labels);
  const seen: RelabelStep[] = [];
  for (const rule of rules) {
    const isKept = STEPS[rule.action](rule)(draft);
    seen.push({ labels: Object.fromEntries(draft), isKept });
    if (!isKept) break;
  }
  return seen;
};

/** Actions that need a `target_label`. */
const NEEDS_TARGET: ReadonlySet<Action> = new Set([
  'replace',
  'hashmod',
  'lowercase',
  'uppercase',
  'keepequal',
  'dropequal',
]);

/** Why a rule can't work, and the key to change (Prometheus, `relabel.Config.Validate`); null: it works. */
export const relabelProblem = (
  rule: RelabelRule,
): {
  readonly key: (typeof DEFAULTS)[Key][0];
  readonly message: string;
} | null => {
  const { action, targetLabel, replacement, modulus } = rule;
  if (NEEDS_TARGET.has(action) && targetLabel === '')
    return { key: 'target_label', message: `action ${action} needs a target_label; add it` };
  if (action === 'hashmod' && modulus === 0)
    return { key: 'modulus', message: 'action hashmod needs a modulus above 0; add it' };
  if (action !== 'replace' && NEEDS_TARGET.has(action) && !isLabelName(targetLabel))
    return { key: 'target_label', message: 'is not a valid label name' };
  if (action === 'labelmap' && replacement === '')
    return { key: 'replacement', message: 'would be an empty label name; write for example $1' };
  const unused = UNUSED[action]?.find((key) => String(rule[key]) !== DEFAULTS[key][1]);
  if (unused !== undefined) {
    const [key] = DEFAULTS[unused];
    return { key, message: `action ${action} doesn’t use ${key}; remove it` };
  }
  try {
    STEPS[action](rule);
    compileCaptures(rule.regex);
    return null;
  } catch (cause) {
    return { key: 'regex', message: messageOf(cause) };
  }
};
