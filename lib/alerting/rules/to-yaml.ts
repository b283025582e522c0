import { Document, visit } from 'yaml';

import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';

import { namespaceOf } from './rule.ts';
import type { RuleDraft, RuleGroup } from './rule.ts';

/** Long lines aren't folded. Prometheus reads YAML 1.1, so strings that have another type there are quoted. */
const STYLE = { lineWidth: 0 } as const;

/** Line breaks and byte order marks of YAML 1.1, and unprintable characters. They are escaped in double quotes. */
const UNPRINTED = /[\u007f-\u009f\u2028\u2029\ufeff\ufffe\uffff]/g;

const write = (value: unknown): string => {
  const document = new Document(value, { compat: 'yaml-1.1', aliasDuplicateObjects: false });
  visit(document, {
    Scalar: (_key, node) => {
      if (typeof node.value === 'string' && node.value.search(UNPRINTED) >= 0) node.type = 'QUOTE_DOUBLE';
    },
  });
  return document
    .toString(STYLE)
    .replace(UNPRINTED, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);
};

const isFilled = (texts: Readonly<Record<string, string>>): boolean => Object.keys(texts).length > 0;

const ruleObject = (
  rule: Omit<RuleDraft, 'group' | 'enabled' | 'tests'>,
): Readonly<Record<string, unknown>> => ({
  [rule.kind]: rule.name,
  expr: rule.expr,
  ...(rule.forMs > 0 ? { for: formatDuration(rule.forMs) } : {}),
  ...(rule.keepFiringForMs > 0 ? { keep_firing_for: formatDuration(rule.keepFiringForMs) } : {}),
  ...(isFilled(rule.labels) ? { labels: rule.labels } : {}),
  ...(isFilled(rule.annotations) ? { annotations: rule.annotations } : {}),
});

const groupObject = (group: RuleGroup, defaultMs: Ms | null = null): Readonly<Record<string, unknown>> => ({
  name: group.name,
  ...(group.intervalMs === defaultMs ? {} : { interval: formatDuration(group.intervalMs) }),
  ...(group.limit > 0 ? { limit: group.limit } : {}),
  ...(group.queryOffsetMs > 0 ? { query_offset: formatDuration(group.queryOffsetMs) } : {}),
  ...(group.querySource === 'remote' ? { query_source: group.querySource } : {}),
  ...(isFilled(group.labels) ? { labels: group.labels } : {}),
  rules: group.rules.filter((rule) => rule.enabled).map(ruleObject),
});

/** Formats a rule as an item of a rule file's `rules`. The same rule always gives the same bytes. */
export const ruleToYaml = (rule: Omit<RuleDraft, 'group' | 'enabled'>): string => write([ruleObject(rule)]);

/**
 * Formats groups as a rule file. The same groups always give the same bytes. Disabled rules are omitted, because a
 * rule file can't mark them as disabled.
 */
export const toYaml = (groups: readonly RuleGroup[]): string =>
  write({ groups: groups.map((group) => groupObject(group)) });

/**
 * Formats a group for the ruler API.
 * @param defaultMs an interval that is left out
 */
export const groupToYaml = (group: RuleGroup, defaultMs: Ms): string => write(groupObject(group, defaultMs));

/** Formats groups by their namespace for the ruler API. */
export const namespacesToYaml = (groups: readonly RuleGroup[], defaultMs: Ms): string =>
  write(
    new Map(
      [...Map.groupBy(groups, namespaceOf)].map(([namespace, within]) => [
        namespace,
        within.map((group) => groupObject(group, defaultMs)),
      ]),
    ),
  );

/** The overrides of a built-in rule as a comment, in the form of the configuration file. */
export const overridesToYaml = ({ name, overrides = [] }: RuleDraft): string => {
  const items = overrides.map(({ forMs, ...others }) => ({
    alert: name,
    ...others,
    ...(forMs === undefined ? {} : { for: formatDuration(forMs) }),
  }));
  return items.length === 0 ? '' : write({ rule_overrides: items }).replaceAll(/^(?=.)/gm, '# ');
};
