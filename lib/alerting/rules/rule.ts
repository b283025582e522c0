import { CRITICAL_THRESHOLD } from '#lib/model/alerts/rule-annotations.ts';
import type { OVERRIDE_SOURCES, RuleOverride } from '#lib/model/alerts/rule-override.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';

import type { Holding } from './holding.ts';

/** Where a rule comes from: the UI, a file of `rule_files`, the built-in rules, or an objective. Only UI rules can be edited. */
export const RULE_SOURCES = ['ui', 'file', 'builtin', 'objective'] as const;
export type RuleSource = (typeof RULE_SOURCES)[number];

const MAX_TEXTS = 200;
const MAX_CHARACTERS = 100_000;

/** Why a rule has too many labels or annotations; null: it doesn't. */
export const tooManyTexts = (texts: Labels): string | null => {
  const entries = Object.entries(texts);
  if (entries.length > MAX_TEXTS) return `more than ${MAX_TEXTS} entries; remove some`;
  const characters = entries.reduce((sum, [name, text]) => sum + name.length + text.length, 0);
  return characters > MAX_CHARACTERS ? `more than ${MAX_CHARACTERS} characters; shorten them` : null;
};

/** The part of a rule that users write (Prometheus documentation, "Recording rules", "Alerting rules"). */
export interface RuleDraft {
  /** The folder of its group; absent or empty: none. */
  readonly folder?: string;
  readonly group: string;
  readonly kind: 'alert' | 'record';
  /** The name of the alert or of the recorded metric. */
  readonly name: string;
  readonly expr: string;
  readonly forMs: Ms;
  readonly keepFiringForMs: Ms;
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly enabled: boolean;
  /** Unit tests in Prometheus's file format; absent or empty: none. */
  readonly tests?: string;
  /** Its place in an imported group. Rules without one follow, by name. */
  readonly position?: number;
  /** Of a built-in rule: those that were made in the UI or the API. */
  readonly overrides?: readonly RuleOverride[];
}

/** An override that comes from the configuration file, or follows from one of another rule. */
export interface GivenOverride extends RuleOverride {
  readonly from: (typeof OVERRIDE_SOURCES)[number];
  /** The threshold of `LimitApproaching`, for a system's own warning about a limit. */
  readonly timeLeftSeconds?: number | undefined;
}

export interface Rule extends RuleDraft {
  /** Stable across restarts and reloads. */
  readonly id: string;
  readonly source: RuleSource;
  /** The file that defines the rule; null unless `source` is `file`. */
  readonly file: string | null;
  /** Starts at 1 and increases with every edit. Rules from files stay at 1. */
  readonly version: number;
  /** They apply before its own `overrides`. */
  readonly givenOverrides?: readonly GivenOverride[];
}

/** Whether a rule was made in Quorate or has its critical threshold. Imported ones have a position. */
export const isFromBuilder = (rule: Rule | null): boolean =>
  rule !== null &&
  ((rule.source === 'ui' && rule.position === undefined) || CRITICAL_THRESHOLD in rule.annotations);

/**
 * The settings that a group applies to all of its rules (Prometheus documentation, "Recording rules":
 * `rule_group`).
 */
export interface GroupSettings {
  readonly intervalMs: Ms;
  /** Maximum number of alerts or series that one rule may produce; 0: no limit. */
  readonly limit: number;
  /** How far in the past expressions are evaluated, to allow for samples that arrive late. */
  readonly queryOffsetMs: Ms;
  /** Where expressions are evaluated; absent: locally. */
  readonly querySource?: QuerySource | undefined;
  /** Labels added to every rule. A rule's own label of the same name takes precedence. */
  readonly labels: Labels;
}

/** Rules that are evaluated in order for the same timestamp. */
export interface RuleGroup extends GroupSettings {
  /** Only UI groups have one; absent or empty: none. */
  readonly folder?: string;
  readonly name: string;
  readonly source: RuleSource;
  readonly file: string | null;
  readonly rules: readonly Rule[];
}

/** What Prometheus calls the file of a group, and Mimir its namespace: its file, its folder, or else its source. */
export const namespaceOf = ({
  file,
  folder = '',
  source,
}: Pick<RuleGroup, 'file' | 'folder' | 'source'>): string => file ?? (folder === '' ? source : folder);

/** Identifies a UI group, and its stored settings. Names contain no line breaks. */
export const groupKey = (folder: string | undefined, name: string): string =>
  folder === undefined || folder === '' ? name : `${folder}\n${name}`;

/** The labels that a rule adds. Its own take precedence over those of its group. */
export const labelsWithin = (
  group: Pick<GroupSettings, 'labels'>,
  rule: Pick<RuleDraft, 'labels'>,
): Labels => ({
  ...group.labels,
  ...rule.labels,
});

/** The expressions of the rules that record a metric. */
export const sourcesIn = (rules: Iterable<Rule>, metric: string): string[] =>
  [...rules].flatMap(({ kind, name, expr, enabled }) =>
    kind === 'record' && enabled && name === metric ? expr : [],
  );

/** One label set of an alerting rule whose expression holds or held. */
export interface Alert extends Holding {
  /** `<rule id>/<fingerprint of the labels>`. */
  readonly id: string;
  readonly ruleId: string;
  /** Includes `alertname` and the rule's own labels. */
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly value: number;
  /** The incident that the alert belongs to, if any. */
  readonly incident?: string | undefined;
  /**
   * The clusters of its node when it began to fire. They decide its routes until it ends. Absent: it has none, or it has
   * fired since before they were stored, and keeps the routes and labels that receivers know.
   */
  readonly clusters?: readonly string[] | undefined;
  /** For alerts of other programs: where they show the rule, or ''. */
  readonly generatorUrl?: string;
  /** For alerts of other programs: when we learned that it fires or resolved. They may name any time themselves. */
  readonly learnedAt?: Ms;
}
