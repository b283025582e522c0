import { CONSUMER_GROUP_STATES } from '#lib/model/clusters/consumer-group.ts';
import type { DeclaredFields, FieldName, SeriesName } from '#lib/model/clusters/fields.ts';
import { asHistogram, isMembers, isPeers, statesIn } from '#lib/model/clusters/reading.ts';
import type {
  ConsumerGroupSeen,
  FieldValue,
  GroupSeen,
  Histogram,
  MemberSeen,
  PeerSeen,
} from '#lib/model/clusters/reading.ts';

import { conversionOf, isScalar } from './conversions.ts';
import { findJson, firstAt, isList, isObject } from './json.ts';
import { limitOf, rulesOfLimit } from './limits.ts';
import type { LimitRules } from './limits.ts';
import { statesOf } from './states.ts';
import type { StateValues } from './states.ts';

/** A parsed response body: JSON (integers beyond 2^53 as decimal strings), the samples of an exposition, or text. */
export type Body =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'json'; readonly value: JsonValue }
  | { readonly kind: 'metrics'; readonly samples: readonly MetricSample[] };
export type JsonValue =
  | string
  | number
  | boolean
  | null
  | readonly JsonValue[]
  | { readonly [key: string]: JsonValue };
export interface MetricSample {
  readonly labels: Readonly<Record<string, string>>;
  readonly value: number;
}

export interface Convert {
  /** Replaces a text by the first capture group of a regular expression; null if it doesn't match. */
  readonly capture?: string;
  /** For ids that are hexadecimal in one place and decimal in another: parse or write hexadecimal. */
  readonly hex?: 'read' | 'write';
  /** Replaces the value by whether it equals the result of this rule. */
  readonly eq?: Rule;
  /** Replaces values. Keys are literals or `~regex`. */
  readonly map?: Readonly<Record<string, string | number | boolean | null>>;
  /** Replaces values that aren't in `map`; absent: they stay. */
  readonly mapDefault?: string | number | boolean | null;
  readonly scale?: number;
  /** Added to a number. */
  readonly plus?: number;
  /** Converts to milliseconds: a point in time (RFC 3339), or a duration as Go writes it, such as `1m2.5s`. */
  readonly ms?: 'time' | 'duration';
  /** Replaces a number by whether it is less than this one. */
  readonly below?: number;
  readonly default?: string | number | boolean;
}

/** One entry for each value of the first label; samples with that value in any of the labels belong to it. */
interface MetricList {
  readonly metric: string;
  readonly by: readonly string[];
}

/** How to find a field. In a list of rules, the first match wins. */
export type Rule<Derived extends FieldValue = never> = Convert &
  (
    | { readonly json: string }
    /**
     * The first capture group of a regular expression. `^` and `$` match at each line, and `{name}` stands for the
     * value of another field.
     */
    | { readonly text: string }
    | {
        readonly metric: string;
        readonly labels?: Readonly<Record<string, string>>;
        readonly where?: number;
        readonly label?: string;
        /** Adds up all series; otherwise, the first one counts. */
        readonly sum?: true;
      }
    | { readonly self: true }
    | { readonly const: string | number | boolean }
    | { readonly field: string }
    /** For what other rules can't express. `before` is what the member had reported until this response. Must not throw. */
    | { readonly derive: (fields: Scope['fields'], before: Scope['fields'], body: Body) => Derived | null }
    /** Several values, separated by spaces; null if one is missing. */
    | { readonly join: readonly Rule[] }
    /** An address as `host:port`. */
    | { readonly host: Rule; readonly port: Rule }
    /**
     * A list of strings, by path or, in a text, by regular expression. With `match`, the first capture group of each
     * string that matches. With `as`, a text for each: `$1` stands for the string, and `{name}` for an earlier field, or
     * its first string. `isLong`: there may be thousands.
     */
    | { readonly strings: string; readonly match?: string; readonly as?: string; readonly isLong?: true }
    /** A histogram, by metric name. */
    | { readonly hist: string }
    | {
        readonly peers: { readonly json: string } | MetricList;
        readonly fields: PeerRules;
      }
    | { readonly members: string | MetricList; readonly fields: MemberRules }
    /** The partitions, queues or streams of the cluster: see `replication-groups.ts`. There may be many thousands. */
    | { readonly groups: string; readonly fields: GroupRules }
    /** The consumer groups of the cluster, with the keys of `ConsumerGroupsSeen`: see `consumer-groups.ts`. */
    | { readonly consumerGroups: true }
    /** Several lists of peers or members as one, sorted by id. Or a list of texts, without those that are missing. */
    | { readonly lists: readonly Rule[] }
    | { readonly table: StateTable }
    | { readonly resources: readonly LimitRules<RulesOf<FieldValue>>[] }
  );
/** The states, roles and switches in one response, by the system's own names: how to read each, and all its values. */
export interface StateTable {
  readonly [name: string]: { readonly read: RulesOf<FieldValue>; readonly values: StateValues };
}
export interface PeerRules {
  readonly id: Rule;
  readonly up?: Rule | readonly Rule[];
  readonly lastHeardMs?: Rule;
  readonly rttMs?: Rule;
  readonly rtts?: Rule;
  readonly index?: Rule;
  readonly states?: { readonly table: StateTable };
}
export interface MemberRules {
  readonly id: Rule;
  readonly otherId?: Rule;
  readonly name?: Rule;
  readonly isLearner?: Rule;
  readonly urls?: Rule | readonly Rule[];
  readonly peerUrls?: Rule;
}
export interface GroupRules {
  readonly id: Rule;
  readonly leader: Rule;
  /** A number, or a list with an entry for each. */
  readonly replicas: Rule;
  readonly inSync: Rule;
  /** Absent: a majority of the replicas, without which the leader that is still named doesn't lead. */
  readonly minInSync?: Rule;
  /** Lists, or texts as in `GroupSeen`. */
  readonly replicaIds?: Rule;
  readonly inSyncIds?: Rule;
  readonly isExempt?: Rule;
}
type RulesOf<Derived extends FieldValue> = Rule<Derived> | readonly Rule<Derived>[];
/** How to find each field. `Own` names those that only the system's other rules read. */
export type Rules<Own extends string = never> = {
  readonly [Name in FieldName | Own]?: RulesOf<
    Name extends keyof DeclaredFields ? DeclaredFields[Name] : FieldValue
  >;
} & Readonly<Record<SeriesName, RulesOf<FieldValue>>>;
type AnyRule = Rule<FieldValue>;
type AnyRules = Readonly<Record<string, RulesOf<FieldValue>>>;

export interface Scope {
  readonly body: Body;
  /** The target's configured id. */
  readonly self: string;
  /** The results of the earlier rules. */
  readonly fields: Readonly<Record<string, FieldValue>>;
  /** What was known before this response. Few rules need it. */
  readonly before: () => Scope['fields'];
}

/**
 * Longer lists are ignored. Real clusters have a few dozen members, and the time to compare them grows with the
 * square of their number.
 */
export const MAX_LISTED = 250;
const atMostListed = <T>(list: readonly T[]): readonly T[] => (list.length > MAX_LISTED ? [] : list);

/** The samples of a metric. */
const matching = ({ body }: Scope, name: string): MetricSample[] =>
  body.kind === 'metrics' ? body.samples.filter(({ labels }) => labels.__name__ === name) : [];

const histogramOf = (scope: Scope, name: string): Histogram | null => {
  const valueOf = (part: string): number | undefined => matching(scope, `${name}_${part}`)[0]?.value;
  const sum = valueOf('sum');
  const count = valueOf('count');
  const buckets = matching(scope, `${name}_bucket`)
    .map(({ labels, value }) => ({ le: labels.le === '+Inf' ? Infinity : Number(labels.le), count: value }))
    .filter((bucket) => !Number.isNaN(bucket.le))
    .sort((a, b) => a.le - b.le);
  return sum === undefined || count === undefined ? null : { sum, count, buckets };
};

/** A field of one list entry: a JSON object, or the samples that share a label value. */
const one = (
  rule: AnyRule | readonly AnyRule[] | undefined,
  scope: Scope,
): string | number | boolean | null => {
  const value = rule === undefined ? null : evaluate(rule, scope);
  return isScalar(value) ? value : null;
};
const oneText = (rule: AnyRule | undefined, scope: Scope): string | null => {
  const value = one(rule, scope);
  return value === null ? null : String(value);
};
const asMs = (value: FieldValue): number | null => (typeof value === 'number' && value >= 0 ? value : null);

const idsOf = ({ metric, by: [first = ''] }: MetricList, scope: Scope): string[] => [
  ...new Set(matching(scope, metric).flatMap((sample) => sample.labels[first] ?? [])),
];

const entriesOf = (list: { readonly json: string } | MetricList, scope: Scope): Body[] => {
  const { body } = scope;
  if ('json' in list)
    return body.kind === 'json'
      ? atMostListed(findJson(body.value, list.json)).map((value): Body => ({ kind: 'json', value }))
      : [];
  if (body.kind !== 'metrics') return [];
  const samplesOf = new Map(atMostListed(idsOf(list, scope)).map((id): [string, MetricSample[]] => [id, []]));
  for (const sample of body.samples)
    for (const id of new Set(list.by.flatMap((label) => sample.labels[label] ?? [])))
      samplesOf.get(id)?.push(sample);
  return [...samplesOf.values()].map((samples) => ({ kind: 'metrics', samples }));
};

const peersOf = (rule: Extract<AnyRule, { peers: unknown }>, scope: Scope): FieldValue => {
  const { peers, fields } = rule;
  const seen: PeerSeen[] = [];
  for (const body of entriesOf(peers, scope)) {
    const inner: Scope = { ...scope, body };
    const id = oneText(fields.id, inner);
    if (id === null) continue;
    const up = one(fields.up, inner);
    const peer = {
      id,
      up: typeof up === 'boolean' ? up : null,
      lastHeardMs: asMs(one(fields.lastHeardMs, inner)),
      rttMs: asMs(one(fields.rttMs, inner)),
      rtts: fields.rtts === undefined ? null : asHistogram(evaluate(fields.rtts, inner)),
      ...(fields.states && { states: statesIn(evaluate(fields.states, inner)) }),
    };
    seen.push(fields.index === undefined ? peer : { ...peer, index: oneText(fields.index, inner) });
  }
  return seen.length === 0 ? null : seen.slice(); // it is kept, and a copy has no spare capacity
};

const membersOf = (rule: Extract<AnyRule, { members: unknown }>, scope: Scope): FieldValue => {
  const { fields } = rule;
  const textsOf = (list: AnyRule | readonly AnyRule[] | undefined, inner: Scope): readonly string[] => {
    const value = list === undefined ? null : evaluate(list, inner);
    const texts = Array.isArray(value) ? value.filter((item) => typeof item === 'string') : [value];
    return texts.flatMap((text) =>
      typeof text !== 'string' ? [] : [text.includes('://') ? text : `http://${text}`],
    );
  };
  const seen = entriesOf(
    typeof rule.members === 'string' ? { json: rule.members } : rule.members,
    scope,
  ).flatMap((body): MemberSeen[] => {
    const inner: Scope = { ...scope, body };
    const id = oneText(fields.id, inner);
    if (id === null) return [];
    return [
      {
        id,
        otherId: oneText(fields.otherId, inner),
        name: oneText(fields.name, inner),
        isLearner: one(fields.isLearner, inner) === true,
        urls: textsOf(fields.urls, inner),
        peerUrls: textsOf(fields.peerUrls, inner),
      },
    ];
  });
  return seen.length === 0 ? null : seen;
};

const groupsOf = (rule: Extract<AnyRule, { groups: unknown }>, { body, ...scope }: Scope): FieldValue => {
  const { id, leader, replicas, inSync, minInSync, isExempt = [] } = rule.fields;
  const countOf = (list: AnyRule, inner: Scope): number | null => {
    const value = evaluate(list, inner);
    return typeof value === 'number' ? value : Array.isArray(value) ? value.length : null;
  };
  const idsIn = (list: AnyRule | undefined, inner: Scope): string | null => {
    const value = list === undefined ? null : evaluate(list, inner);
    return typeof value === 'string' ? value : Array.isArray(value) ? value.join(' ') : null;
  };
  const seen = (body.kind === 'json' ? findJson(body.value, rule.groups) : []).flatMap(
    (value): GroupSeen[] => {
      const inner: Scope = { ...scope, body: { kind: 'json', value } };
      const name = oneText(id, inner);
      const all = countOf(replicas, inner);
      if (name === null || all === null) return [];
      const synced = countOf(inSync, inner);
      const replicaIds = idsIn(rule.fields.replicaIds, inner);
      const isOutvoted = minInSync === undefined && synced !== null && 2 * synced <= all;
      return [
        {
          id: name,
          leader: isOutvoted ? null : oneText(leader, inner),
          replicas: all,
          inSync: synced ?? 0,
          minInSync: minInSync === undefined ? Math.floor(all / 2) + 1 : countOf(minInSync, inner),
          ...(evaluate(isExempt, inner) === true ? { isExempt: true } : {}),
          ...(replicaIds === null
            ? {}
            : { replicaIds, inSyncIds: idsIn(rule.fields.inSyncIds, inner) ?? '' }),
        },
      ];
    },
  );
  return seen.length === 0 ? null : seen;
};

const isOffset = (value: JsonValue | undefined): value is number =>
  Number.isSafeInteger(value) && Number(value) >= 0;

const offsetsOf = (value: JsonValue | undefined): ConsumerGroupSeen['offsets'] =>
  value === undefined || !isList(value)
    ? []
    : value.flatMap((entry): ConsumerGroupSeen['offsets'] => {
        const [partition, next, end] = isList(entry) ? entry : [];
        return typeof partition === 'string' && isOffset(next)
          ? [[partition, next, isOffset(end) ? end : null]]
          : [];
      });

const consumerGroupsOf = ({ body }: Scope): FieldValue => {
  if (body.kind !== 'json' || !isObject(body.value)) return null;
  const { total, silentBrokers, consumerGroups } = body.value;
  if (!isOffset(total) || !isOffset(silentBrokers) || consumerGroups === undefined || !isList(consumerGroups))
    return null;
  return {
    total,
    silentBrokers,
    consumerGroups: consumerGroups.flatMap((value): ConsumerGroupSeen[] => {
      if (!isObject(value)) return [];
      const { id, members, offsets } = value;
      const state = CONSUMER_GROUP_STATES.find((each) => each === value.state);
      return typeof id === 'string' && state !== undefined
        ? [{ id, state, members: isOffset(members) ? members : null, offsets: offsetsOf(offsets) }]
        : [];
    }),
  };
};

const byId = (a: { readonly id: string }, b: { readonly id: string }): number => (a.id < b.id ? -1 : 1);

const joined = (rules: readonly AnyRule[], scope: Scope): FieldValue => {
  const lists = rules.map((rule) => evaluate(rule, scope));
  const members = lists.flatMap((list) => (isMembers(list) ? list : []));
  if (members.length > 0) return members.sort(byId);
  const peers = lists.flatMap((list) => (isPeers(list) ? list : []));
  if (peers.length > 0) return peers.sort(byId);
  const texts = lists.flatMap((value) =>
    typeof value === 'string'
      ? value
      : Array.isArray(value)
        ? value.filter((each) => typeof each === 'string')
        : [],
  );
  return texts.length > 0 ? texts : null;
};

const PLACEHOLDER = /\{([a-z]\w*)\}/gi;

/** Replaces each `{name}` in a text; null if a value is missing. */
export const fillIn = (text: string, valueOf: (name: string) => string | null): string | null => {
  let isComplete = true;
  const filled = text.replace(PLACEHOLDER, (_all, name: string) => {
    const value = valueOf(name);
    isComplete &&= value !== null;
    return value ?? '';
  });
  return isComplete ? filled : null;
};

/** The names of the fields that a text needs. */
export const placeholdersIn = (text: string): readonly string[] =>
  [...text.matchAll(PLACEHOLDER)].map(([, name = '']) => name);

/** A regular expression for a text, in lower or upper case. */
const literal = (text: string): string =>
  text
    .replace(/[^\w\s]/g, String.raw`\$&`)
    .replace(/[a-z]/gi, (c) => `[${c.toLowerCase()}${c.toUpperCase()}]`);

/** Stands for a field whose rule hasn't run yet. */
const UNSET: FieldValue = [];

const allFields = ({ fields, before }: Scope): Scope['fields'] => {
  const all = { ...before() };
  for (const name in fields) if (fields[name] !== UNSET) all[name] = fields[name] ?? null;
  return all;
};

const fieldOf = ({ fields, before }: Scope, name: string): FieldValue =>
  (name in fields && fields[name] !== UNSET ? fields[name] : before()[name]) ?? null;

const findText = (pattern: string, scope: Scope): string | null => {
  const { body } = scope;
  if (body.kind !== 'text') return null;
  const filled = fillIn(pattern, (name) => {
    const value = fieldOf(scope, name);
    return isScalar(value) ? literal(String(value)) : null;
  });
  return filled === null ? null : (new RegExp(filled, 'm').exec(body.text)?.[1] ?? null);
};

const addressOf = (host: string | null, port: string | null): string | null =>
  host === null || port === null ? null : `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Fills in a template of a `strings` rule; null if a field that it names is missing. */
const fill = (template: string, text: string, scope: Scope): string | null => {
  const valueOf = (name: string): string | null => {
    const field = fieldOf(scope, name);
    const value: unknown = Array.isArray(field) ? field[0] : field;
    return typeof value === 'string' || typeof value === 'number' ? String(value) : null;
  };
  const parts = template.split('$1').map((part) => fillIn(part, valueOf));
  return parts.includes(null) ? null : parts.join(text);
};

/** Finds a value; null if the body doesn't contain it. Never throws, whatever the body contains. */
type Finder = (scope: Scope) => FieldValue;

const stringsFinder = ({
  strings: path,
  match,
  as,
  isLong,
}: Extract<AnyRule, { strings: string }>): Finder => {
  const pattern = match === undefined ? null : new RegExp(match);
  const listIn = (body: Body): readonly string[] => {
    if (body.kind === 'metrics') return [];
    if (body.kind === 'text')
      return atMostListed([...body.text.matchAll(new RegExp(path, 'gm'))].flatMap((each) => each[1] ?? []));
    const all = findJson(body.value, path);
    return (isLong === true ? all : atMostListed(all)).filter(isScalar).map(String);
  };
  return (scope) => {
    const found = listIn(scope.body);
    const captured = pattern === null ? found : found.flatMap((each) => pattern.exec(each)?.[1] ?? []);
    const strings = as === undefined ? captured : captured.flatMap((each) => fill(as, each, scope) ?? []);
    return strings.length === 0 ? null : strings;
  };
};

const metricFinder = ({
  metric,
  labels = {},
  where,
  label,
  sum,
}: Extract<AnyRule, { metric: string }>): Finder => {
  const patterns = Object.entries(labels).map(
    ([name, pattern]) => [name, new RegExp(`^(?:${pattern})$`)] as const,
  );
  return (scope) => {
    const samples = matching(scope, metric).filter(
      (each) =>
        (where === undefined || each.value === where) &&
        patterns.every(([name, pattern]) => pattern.test(each.labels[name] ?? '')),
    );
    const [sample] = samples;
    if (sample === undefined) return null;
    if (sum !== true && label !== undefined) return sample.labels[label] ?? null;
    const found = sum === true ? samples.reduce((total, { value }) => total + value, 0) : sample.value;
    return Number.isFinite(found) ? found : null;
  };
};

const statesFinder = (table: StateTable): Finder => {
  const items = Object.entries(table);
  return (scope) => {
    const seen = items.flatMap(([name, { read, values }]) => statesOf(name, evaluate(read, scope), values));
    return seen.length === 0 ? null : seen;
  };
};

const limitsFinder =
  (resources: readonly LimitRules<RulesOf<FieldValue>>[]): Finder =>
  (scope) => {
    const seen = resources.flatMap((rules) =>
      (rules.each === undefined ? [scope.body] : entriesOf({ json: rules.each }, scope)).flatMap(
        (body) => limitOf(rules, (rule) => evaluate(rule, { ...scope, body })) ?? [],
      ),
    );
    return seen.length === 0 ? null : seen;
  };

const sourceOf = (rule: AnyRule): Finder => {
  if ('self' in rule) return ({ self }) => self;
  if ('const' in rule) return () => rule.const;
  if ('field' in rule) return (scope) => fieldOf(scope, rule.field);
  if ('derive' in rule) return (scope) => rule.derive(allFields(scope), scope.before(), scope.body) ?? null;
  if ('peers' in rule) return (scope) => peersOf(rule, scope);
  if ('members' in rule) return (scope) => membersOf(rule, scope);
  if ('groups' in rule) return (scope) => groupsOf(rule, scope);
  if ('consumerGroups' in rule) return consumerGroupsOf;
  if ('lists' in rule) return (scope) => joined(rule.lists, scope);
  if ('table' in rule) return statesFinder(rule.table);
  if ('resources' in rule) return limitsFinder(rule.resources);
  if ('hist' in rule) return (scope) => histogramOf(scope, rule.hist);
  if ('strings' in rule) return stringsFinder(rule);
  if ('text' in rule) return (scope) => findText(rule.text, scope);
  if ('host' in rule) return (scope) => addressOf(oneText(rule.host, scope), oneText(rule.port, scope));
  if ('metric' in rule) return metricFinder(rule);
  if ('join' in rule)
    return (scope) => {
      const parts = rule.join.map((part) => oneText(part, scope));
      return parts.includes(null) ? null : parts.join(' ');
    };
  const first = firstAt(rule.json);
  return ({ body }) => {
    const found = body.kind === 'json' ? first(body.value) : undefined;
    return isScalar(found) ? found : null;
  };
};

/** Rules are turned into functions once: a thousand members are read with the same ones twice a second. */
const once = <Key extends object, Value>(prepare: (key: Key) => Value): ((key: Key) => Value) => {
  const prepared = new WeakMap<Key, Value>();
  return (key) => {
    let value = prepared.get(key);
    if (value === undefined) prepared.set(key, (value = prepare(key)));
    return value;
  };
};

const finderOf = once((rules: AnyRule | readonly AnyRule[]): Finder => {
  const [first = () => null, ...others] = listOf(rules).map((rule): Finder => {
    const find = sourceOf(rule);
    const convert = conversionOf(rule, rule.eq && finderOf(rule.eq));
    return (scope) => convert(find(scope), scope);
  });
  return others.reduce((earlier, next) => (scope) => earlier(scope) ?? next(scope), first);
});

const evaluate = (rules: AnyRule | readonly AnyRule[], scope: Scope): FieldValue => finderOf(rules)(scope);

const findersOf = once((rules: AnyRules) => ({
  finders: Object.entries(rules).map(([name, rule]) => ({ name, find: finderOf(rule) })),
  // A copy of it is several times smaller than an object that gets its keys one by one.
  unset: Object.fromEntries(Object.keys(rules).map((name) => [name, UNSET])),
}));

/**
 * Evaluates a set of rules. Later rules can use earlier fields.
 * @param known fields from the member's other endpoints, or a function that returns them
 */
export const evaluateAll = (
  rules: AnyRules,
  body: Body,
  self: string,
  known: Scope['fields'] | Scope['before'] = {},
): Record<string, FieldValue> => {
  const { finders, unset } = findersOf(rules);
  const fields: Record<string, FieldValue> = { ...unset };
  const scope = { body, self, fields, before: typeof known === 'function' ? known : () => known };
  for (const { name, find } of finders) fields[name] = find(scope);
  return fields;
};

const listOf = (rules: AnyRule | readonly AnyRule[]): readonly AnyRule[] =>
  Array.isArray(rules) ? (rules as readonly AnyRule[]) : [rules as AnyRule];

const listRulesOf = once((rules: AnyRules) =>
  Object.values(rules)
    .flatMap(listOf)
    .filter((rule) => ['strings', 'members', 'lists', 'peers'].some((key) => key in rule)),
);

/** Why we don't read the lists of a body, or null. */
export const listError = (rules: AnyRules, body: Body): string | null => {
  const scope: Scope = { body, self: '', fields: {}, before: () => ({}) };
  const countOf = (path: string): number => (body.kind === 'json' ? findJson(body.value, path).length : 0);
  const lengthOf = (rule: AnyRule): number => {
    if ('strings' in rule) return rule.isLong === true ? 0 : countOf(rule.strings);
    if ('members' in rule)
      return typeof rule.members === 'string' ? countOf(rule.members) : idsOf(rule.members, scope).length;
    if ('lists' in rule) return rule.lists.reduce((sum, each) => sum + lengthOf(each), 0);
    if (!('peers' in rule)) return 0;
    return 'json' in rule.peers ? countOf(rule.peers.json) : idsOf(rule.peers, scope).length;
  };
  const isLong = listRulesOf(rules).some((rule) => lengthOf(rule) > MAX_LISTED);
  return isLong ? `it lists more than ${MAX_LISTED} members or peers` : null;
};

const familiesOfRule = (rule: AnyRule): string[] => [
  ...('metric' in rule ? [rule.metric] : []),
  ...('lists' in rule ? rule.lists.flatMap(familiesOfRule) : []),
  ...('table' in rule
    ? Object.values(rule.table).flatMap(({ read }) => listOf(read).flatMap(familiesOfRule))
    : []),
  ...('resources' in rule
    ? rule.resources.flatMap(rulesOfLimit).flatMap(listOf).flatMap(familiesOfRule)
    : []),
  ...('hist' in rule ? ['bucket', 'sum', 'count'].map((part) => `${rule.hist}_${part}`) : []),
  ...('peers' in rule && 'metric' in rule.peers ? [rule.peers.metric] : []),
  ...('members' in rule && typeof rule.members !== 'string' ? [rule.members.metric] : []),
  ...('peers' in rule || 'members' in rule || 'groups' in rule
    ? Object.values(rule.fields).flatMap((inner: AnyRule | readonly AnyRule[] | undefined) =>
        inner === undefined ? [] : listOf(inner).flatMap(familiesOfRule),
      )
    : []),
];

/** The names of all series that the rules use. The rest of a large body doesn't need to be parsed. */
export const familiesOf = (rules: AnyRules): ReadonlySet<string> =>
  new Set(Object.values(rules).flatMap((each) => listOf(each).flatMap(familiesOfRule)));
