import type { Labels } from '../series/labels.ts';
import { replaced, selectorsIn, selectorText } from './selectors.ts';
import type { WrittenMatcher } from './selectors.ts';

/** The labels that say what a query is about. The first that it has names its subject. */
const SCOPE_LABELS = ['node', 'instance', 'service', 'cluster'];
/** Labels whose values come and go. */
const LISTED_LABELS = ['instance', 'node', 'host', 'pod'];
/** A regular expression that stands for one text. In addresses, people leave the dots unescaped. */
const LITERAL = /^(?:[^\\^$*+?()[\]{}|]|\\\W)+$/;

/** The one node, host, service or cluster that a query selects. */
export interface Scope {
  readonly kind: string;
  readonly name: string;
  /** With those that place it, such as the cluster of a member. */
  readonly labels: Labels;
  /** PromQL for the `labels` of all that the query could select instead. */
  readonly choices: string;
}

/** All values that a matcher selects; null: it selects by a pattern, or excludes. */
export const valuesOf = ({ op, value }: WrittenMatcher): string[] | null => {
  if (op !== '=~') return op === '=' && value !== '' ? [value] : null;
  const parts = value.replace(/^\((.*)\)$/s, '$1').split('|');
  return parts.every((part) => LITERAL.test(part))
    ? parts.map((part) => part.replaceAll(/\\(.)/g, '$1'))
    : null;
};

const selecting = (query: string): WrittenMatcher[] =>
  selectorsIn(query).flatMap(({ matchers }) => matchers.filter(({ op }) => op.startsWith('=')));

/** Null: it selects none or several. */
export const scopeIn = (query: string): Scope | null => {
  const all = selecting(query);
  const single = SCOPE_LABELS.flatMap((label) => {
    const values = new Set(all.flatMap((each) => (each.name === label ? (valuesOf(each) ?? '') : [])));
    const [value = ''] = values;
    return values.size === 1 && value !== '' ? [[label, value] as const] : [];
  });
  const [kind, name] = single[0] ?? [];
  const first = selectorsIn(query).find(({ matchers }) => matchers.some((each) => each.name === kind));
  if (kind === undefined || name === undefined || first === undefined) return null;
  const own = single.filter(([label]) => first.matchers.some((each) => each.name === label));
  const labels = Object.fromEntries(own);
  const others = first.matchers.filter((each) => !Object.hasOwn(labels, each.name));
  const selector = selectorText(first.metric, [...others, { text: `${kind}!=""` }]);
  return { kind, name, labels, choices: `group by (${Object.keys(labels).join(', ')}) (${selector})` };
};

/** A query that selects other values of these labels. */
export const withScope = (query: string, labels: Labels): string =>
  replaced(
    query,
    selecting(query)
      .filter(({ name }) => Object.hasOwn(labels, name))
      .map(({ from, to, name }) => ({ from, to, text: `${name}=${JSON.stringify(labels[name])}` })),
  );

/** The machines or pods that a query names one by one, so that it misses those that come later; null: at most one. */
export const listIn = (query: string): { readonly label: string; readonly values: string[] } | null =>
  selecting(query)
    .map((each) => ({ label: each.name, values: valuesOf(each) ?? [] }))
    .find(({ label, values }) => LISTED_LABELS.includes(label) && values.length > 1) ?? null;
