import { CONSUMER_GROUP_STATES } from '#lib/model/clusters/consumer-group.ts';
import type { DeclaredFields, FieldName, SeriesName } from '#lib/model/clusters/fields.ts';
import { asHistogram, isMembers, isPeers } from '#lib/model/clusters/reading.ts';
import type {
  ConsumerGroupSeen,
  FieldValue,
  GroupSeen,
  Histogram,
  MemberSeen,
  PeerSeen,
} from '#lib/model/clusters/reading.ts';
import { parseInstant } from '#lib/model/time.ts';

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

interface Convert {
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
  );
export interface PeerRules {
  readonly id: Rule;
  readonly up?: Rule | readonly Rule[];
  readonly lastHeardMs?: Rule;
  readonly rttMs?: Rule;
  readonly rtts?: Rule;
  readonly index?: Rule;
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
  readonly fields: Readonly<Record<string, FieldValue>>;
  readonly before?: Scope['fields'];
}

/** Some systems use unsigned 64-bit values this close to the maximum for "unset". */
const UNSET = 2n ** 64n - 1024n;

/** Parses JSON without losing digits of large integers. @throws SyntaxError */
export const parseJson = (text: string): JsonValue =>
  (/\d{16}/.test(text) // shorter integers lose no digits, and a reviver makes parsing ten times slower
    ? JSON.parse(text, (_key: string, value: unknown, context?: { source?: string }) =>
        typeof value === 'number' && !Number.isSafeInteger(value) && /^-?\d+$/.test(context?.source ?? '')
          ? context?.source
          : value,
      )
    : JSON.parse(text)) as JsonValue; // the only types that JSON.parse returns

const isList = (value: JsonValue): value is readonly JsonValue[] => Array.isArray(value);
const isObject = (value: JsonValue | undefined): value is { readonly [key: string]: JsonValue } =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const STEP = /^([^[\]]*)((?:\[[^\]]*\])*)$/;

interface Step {
  readonly name: string;
  readonly selectors: readonly string[];
}

/** Parsed paths: adapters have a few dozen. Null: invalid. */
const walked = new Map<string, readonly Step[] | null>();

const stepsOf = (path: string): readonly Step[] | null => {
  const steps = path.split('.').map((step): Step | null => {
    const parts = STEP.exec(step);
    if (parts === null) return null;
    const [, name = '', selectors = ''] = parts;
    return { name, selectors: [...selectors.matchAll(/\[([^\]]*)\]/g)].map(([, selector = '']) => selector) };
  });
  return steps.includes(null) ? null : steps.filter((step) => step !== null);
};

/**
 * All values at a path, in order. Supports `a.b`, `[0]`, `[-1]`, `[*]`, `[keys]`, `[entries]`, `[pairs]` for a list in
 * which names and values alternate, and for lists and single objects `[?k=v]` and `[?k!=v]`.
 */
const findJson = (value: JsonValue, path: string): JsonValue[] => {
  let steps = walked.get(path);
  if (steps === undefined) walked.set(path, (steps = stepsOf(path)));
  let found: JsonValue[] = steps === null ? [] : [value];
  for (const { name, selectors } of steps ?? []) {
    if (name !== '')
      found = found.flatMap((at) => (isObject(at) && Object.hasOwn(at, name) ? [at[name] ?? null] : []));
    for (const selector of selectors) found = found.flatMap((at) => select(at, selector));
  }
  return found;
};

const select = (at: JsonValue, selector: string): JsonValue[] => {
  if (selector === 'keys') return isObject(at) ? Object.keys(at) : [];
  if (selector === 'entries')
    return isObject(at) ? Object.entries(at).map(([key, value]) => ({ key, value })) : [];
  if (selector === '*') return isList(at) ? [...at] : isObject(at) ? Object.values(at) : [];
  const test = /^\?(\w+)(!?=)(.*)$/.exec(selector);
  if (test !== null) {
    const [, key = '', operator, wanted] = test;
    return (isList(at) ? at : [at]).filter(
      (item) => isObject(item) && (String(item[key]) === wanted) === (operator === '='),
    );
  }
  if (!isList(at)) return [];
  if (selector === 'pairs')
    return [
      Object.fromEntries(at.flatMap((name, i) => (i % 2 === 0 ? [[String(name), at[i + 1] ?? null]] : []))),
    ];
  const item = /^-?\d+$/.test(selector) ? at.at(Number(selector)) : undefined;
  return item === undefined ? [] : [item];
};

/**
 * Longer lists are ignored. Real clusters have a few dozen members, and the time to compare them grows with the
 * square of their number.
 */
export const MAX_LISTED = 250;
const atMostListed = <T>(list: readonly T[]): readonly T[] => (list.length > MAX_LISTED ? [] : list);

const isScalar = (value: FieldValue | JsonValue | undefined): value is string | number | boolean =>
  typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean';

const rebase = (value: FieldValue, hex: 'read' | 'write'): FieldValue => {
  if (!isScalar(value)) return null;
  const text = String(value);
  if (hex === 'read') return /^[0-9a-f]{1,16}$/i.test(text) ? BigInt(`0x${text}`).toString() : null;
  return /^\d{1,20}$/.test(text) ? BigInt(text).toString(16) : null;
};

const GO_UNITS: Readonly<Record<string, number>> = {
  h: 3_600_000,
  m: 60_000,
  s: 1000,
  ms: 1,
  µs: 1e-3,
  μs: 1e-3, // the Greek letter, which Go also reads
  us: 1e-3,
  ns: 1e-6,
};
const GO_DURATION = /^(?:\d+(?:\.\d+)?(?:h|ms?|s|[µ\u03bcu]s|ns))+$/;

const goDuration = (text: string): number | null =>
  GO_DURATION.test(text)
    ? [...text.matchAll(/([\d.]+)([^\d.]+)/g)].reduce(
        (sum, [, amount, unit = '']) => sum + Number(amount) * (GO_UNITS[unit] ?? 0),
        0,
      )
    : null;

const convert = (rule: AnyRule, raw: FieldValue, scope: Scope): FieldValue => {
  let value = raw;
  if (rule.capture !== undefined)
    value = isScalar(value) ? (new RegExp(rule.capture).exec(String(value))?.[1] ?? null) : null;
  if (rule.hex !== undefined) value = rebase(value, rule.hex);
  if (typeof value === 'string' && /^\d{19,20}$/.test(value) && BigInt(value) >= UNSET) value = null;
  if (value === '') value = null;
  if (rule.eq !== undefined && isScalar(value)) {
    const other = evaluate(rule.eq, scope);
    value = isScalar(other) ? String(value) === String(other) : null;
  }
  if (rule.map !== undefined && isScalar(value)) {
    const text = String(value);
    const entry = Object.entries(rule.map).find(([key]) =>
      key.startsWith('~') ? new RegExp(`^(?:${key.slice(1)})$`).test(text) : key === text,
    );
    if (entry !== undefined) [, value] = entry;
    else if (rule.mapDefault !== undefined) value = rule.mapDefault;
  }
  if (rule.scale !== undefined && isScalar(value)) {
    const number = Number(value);
    value = Number.isFinite(number) ? number * rule.scale : null;
  }
  if (rule.plus !== undefined) value = typeof value === 'number' ? value + rule.plus : null;
  if (rule.ms !== undefined && isScalar(value))
    value = rule.ms === 'time' ? parseInstant(String(value)) : goDuration(String(value));
  if (rule.below !== undefined) value = typeof value === 'number' ? value < rule.below : null;
  return value ?? rule.default ?? null;
};

const matching = (
  scope: Scope,
  name: string,
  labels: Readonly<Record<string, string>> = {},
): MetricSample[] =>
  scope.body.kind !== 'metrics'
    ? []
    : scope.body.samples.filter(
        (sample) =>
          sample.labels.__name__ === name &&
          Object.entries(labels).every(([label, pattern]) =>
            new RegExp(`^(?:${pattern})$`).test(sample.labels[label] ?? ''),
          ),
      );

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
  const seen = entriesOf(peers, scope).flatMap((body): PeerSeen[] => {
    const inner: Scope = { ...scope, body };
    const id = oneText(fields.id, inner);
    if (id === null) return [];
    const up = one(fields.up, inner);
    return [
      {
        id,
        up: typeof up === 'boolean' ? up : null,
        lastHeardMs: asMs(one(fields.lastHeardMs, inner)),
        rttMs: asMs(one(fields.rttMs, inner)),
        rtts: fields.rtts === undefined ? null : asHistogram(evaluate(fields.rtts, inner)),
        ...(fields.index === undefined ? {} : { index: oneText(fields.index, inner) }),
      },
    ];
  });
  return seen.length === 0 ? null : seen;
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

const findText = (pattern: string, { body, fields }: Scope): string | null => {
  if (body.kind !== 'text') return null;
  const filled = fillIn(pattern, (name) => {
    const value = fields[name];
    return isScalar(value) ? literal(String(value)) : null;
  });
  return filled === null ? null : (new RegExp(filled, 'm').exec(body.text)?.[1] ?? null);
};

const addressOf = (host: string | null, port: string | null): string | null =>
  host === null || port === null ? null : `${host.includes(':') ? `[${host}]` : host}:${port}`;

/** Fills in a template of a `strings` rule; null if a field that it names is missing. */
const fill = (template: string, text: string, { fields }: Scope): string | null => {
  const valueOf = (name: string): string | null => {
    const field = fields[name];
    const value: unknown = Array.isArray(field) ? field[0] : field;
    return typeof value === 'string' || typeof value === 'number' ? String(value) : null;
  };
  const parts = template.split('$1').map((part) => fillIn(part, valueOf));
  return parts.includes(null) ? null : parts.join(text);
};

const source = (rule: AnyRule, scope: Scope): FieldValue => {
  if ('self' in rule) return scope.self;
  if ('const' in rule) return rule.const;
  if ('field' in rule) return scope.fields[rule.field] ?? null;
  if ('derive' in rule) return rule.derive(scope.fields, scope.before ?? {}, scope.body);
  if ('peers' in rule) return peersOf(rule, scope);
  if ('members' in rule) return membersOf(rule, scope);
  if ('groups' in rule) return groupsOf(rule, scope);
  if ('consumerGroups' in rule) return consumerGroupsOf(scope);
  if ('lists' in rule) return joined(rule.lists, scope);
  if ('hist' in rule) return histogramOf(scope, rule.hist);
  if ('strings' in rule) {
    const all = scope.body.kind === 'json' ? findJson(scope.body.value, rule.strings) : [];
    const found =
      scope.body.kind === 'json'
        ? (rule.isLong === true ? all : atMostListed(all)).filter(isScalar).map(String)
        : scope.body.kind === 'text'
          ? atMostListed(
              [...scope.body.text.matchAll(new RegExp(rule.strings, 'gm'))].flatMap((each) => each[1] ?? []),
            )
          : [];
    const { match, as } = rule;
    const captured =
      match === undefined ? found : found.flatMap((each) => new RegExp(match).exec(each)?.[1] ?? []);
    const strings = as === undefined ? captured : captured.flatMap((each) => fill(as, each, scope) ?? []);
    return strings.length === 0 ? null : strings;
  }
  if ('json' in rule) {
    const found = scope.body.kind === 'json' ? findJson(scope.body.value, rule.json)[0] : undefined;
    return isScalar(found) ? found : null;
  }
  if ('text' in rule) return findText(rule.text, scope);
  if ('host' in rule) return addressOf(oneText(rule.host, scope), oneText(rule.port, scope));
  if ('join' in rule) {
    const parts = rule.join.map((part) => oneText(part, scope));
    return parts.includes(null) ? null : parts.join(' ');
  }
  const samples = matching(scope, rule.metric, rule.labels).filter(
    (each) => rule.where === undefined || each.value === rule.where,
  );
  const [sample] = samples;
  if (sample === undefined) return null;
  if (rule.sum === true) {
    const sum = samples.reduce((total, { value }) => total + value, 0);
    return Number.isFinite(sum) ? sum : null;
  }
  if (rule.label !== undefined) return sample.labels[rule.label] ?? null;
  return Number.isFinite(sample.value) ? sample.value : null;
};

/** Evaluates a rule; null if the body doesn't contain the value. Never throws, whatever the body contains. */
const evaluate = (rules: AnyRule | readonly AnyRule[], scope: Scope): FieldValue => {
  for (const rule of listOf(rules)) {
    const value = convert(rule, source(rule, scope), scope);
    if (value !== null) return value;
  }
  return null;
};

/**
 * Evaluates a set of rules. Later rules can use earlier fields.
 * @param known fields from the member's other endpoints
 */
export const evaluateAll = (
  rules: AnyRules,
  body: Body,
  self: string,
  known: Readonly<Record<string, FieldValue>> = {},
): Record<string, FieldValue> => {
  const fields: Record<string, FieldValue> = {};
  for (const [name, rule] of Object.entries(rules))
    fields[name] = evaluate(rule, { body, self, fields: { ...known, ...fields }, before: known });
  return fields;
};

const listOf = (rules: AnyRule | readonly AnyRule[]): readonly AnyRule[] =>
  Array.isArray(rules) ? (rules as readonly AnyRule[]) : [rules as AnyRule];

/** Why we don't read the lists of a body, or null. */
export const listError = (rules: AnyRules, body: Body): string | null => {
  const scope: Scope = { body, self: '', fields: {} };
  const countOf = (path: string): number => (body.kind === 'json' ? findJson(body.value, path).length : 0);
  const lengthOf = (rule: AnyRule): number => {
    if ('strings' in rule) return rule.isLong === true ? 0 : countOf(rule.strings);
    if ('members' in rule)
      return typeof rule.members === 'string' ? countOf(rule.members) : idsOf(rule.members, scope).length;
    if ('lists' in rule) return rule.lists.reduce((sum, each) => sum + lengthOf(each), 0);
    if (!('peers' in rule)) return 0;
    return 'json' in rule.peers ? countOf(rule.peers.json) : idsOf(rule.peers, scope).length;
  };
  const isLong = Object.values(rules).some((each) =>
    listOf(each).some((rule) => lengthOf(rule) > MAX_LISTED),
  );
  return isLong ? `it lists more than ${MAX_LISTED} members or peers` : null;
};

const familiesOfRule = (rule: AnyRule): string[] => [
  ...('metric' in rule ? [rule.metric] : []),
  ...('lists' in rule ? rule.lists.flatMap(familiesOfRule) : []),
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
