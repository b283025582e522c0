import type { Random } from '#bench/harness/random.ts';

import { FLUSH_MS, HAND_OVER_MS, RESOLVE_TIMEOUT_SLOTS, SLOT_MINUTES, SLOT_MS, SLOTS } from './timing.ts';

/** Generates routing trees, and knows what they mean without any of Quorate's code. */

export type Labels = Readonly<Record<string, string>>;

/** A matcher, with the values that satisfy it written out. */
export interface Condition {
  readonly name: string;
  readonly op: '=' | '!=' | '=~' | '!~';
  readonly value: string;
  readonly values: readonly string[];
}

const condition = (name: string, op: Condition['op'], value: string, values = [value]): Condition => ({
  name,
  op,
  value,
  values,
});
export const textOf = ({ name, op, value }: Condition): string => `${name}${op}"${value}"`;
export const holds = ({ name, values }: Condition, labels: Labels): boolean =>
  values.includes(labels[name] ?? '');

/** The values that alerts have; empty: the label is absent. */
export const LABEL_VALUES = {
  alertname: ['Down', 'Slow', 'DiskFull'],
  severity: ['critical', 'warning', 'info'],
  team: ['db', 'web', ''],
  zone: ['east', 'west', ''],
  instance: ['a:80', 'b:80'],
} as const;

export const CONDITIONS = [
  condition('severity', '=', 'critical'),
  condition('severity', '!=', 'info', ['critical', 'warning']),
  condition('severity', '=~', 'warning|info', ['warning', 'info']),
  condition('alertname', '=~', 'D.*', ['Down', 'DiskFull']),
  condition('alertname', '!~', 'Disk|Down', ['Slow', 'DiskFull']),
  condition('team', '=', 'db'),
  condition('team', '=', ''),
  condition('team', '=~', '.+', ['db', 'web']),
  condition('zone', '!=', 'east', ['west', '']),
  condition('instance', '=', 'a:80'),
];

/** The periods that each time interval contains. They are as long as slots, and counted from 1970. */
export const INTERVALS = {
  'even-periods': (period: number) => period % 2 === 0,
  'odd-periods': (period: number) => period % 2 === 1,
  'these-days': () => true,
  'last-year': () => false,
};
type IntervalName = keyof typeof INTERVALS;

/** A route with all the settings that apply to it. Each has a receiver of its own. */
export interface Branch {
  readonly receiver: string;
  readonly conditions: readonly Condition[];
  /** Whether its matchers are written as `match` and `match_re`. */
  readonly isLegacy?: boolean;
  readonly groupBy: readonly string[];
  readonly repeatMs: number;
  /** Its groups wait one slot longer, and are due in every other slot. */
  readonly isSlow?: true;
  readonly escalateSlots?: number;
  /** The other receiver of its rotation, and whether this one has the first shift. */
  readonly rotation?: { readonly other: string; readonly isFirst: boolean };
  readonly muted?: readonly IntervalName[];
  readonly active?: readonly IntervalName[];
  readonly continues: boolean;
  readonly sendsResolved: boolean;
  /** Whether the receiver also gets Slack messages, written by templates. */
  readonly hasSlack: boolean;
  readonly children: readonly Branch[];
}

/** All contain `stream`, which keeps streams apart. */
const GROUPINGS = [
  ['stream'],
  ['stream', 'alertname'],
  ['zone', 'stream'],
  ['stream', 'team', 'severity'],
  ['...'],
];
const REPEATS_MS = [1.5 * SLOT_MS, 2.5 * SLOT_MS, 50.5 * SLOT_MS, 50.5 * SLOT_MS];

/** A tree that uses only what Alertmanager has. */
export const generateTree = (random: Random): Branch => {
  let count = 0;
  const branch = (parent: Branch | null, depth: number): Branch => {
    count += 1;
    const inherits = (): boolean => random.chance(0.5);
    const own: Branch = {
      receiver: `r${count}`,
      conditions: parent === null ? [] : random.shuffled(CONDITIONS).slice(0, 1 + random.below(2)),
      isLegacy: random.chance(0.3),
      groupBy: parent !== null && inherits() ? parent.groupBy : random.pick(GROUPINGS),
      repeatMs: parent !== null && inherits() ? parent.repeatMs : random.pick(REPEATS_MS),
      continues: parent !== null && random.chance(0.35),
      sendsResolved: random.chance(0.65),
      hasSlack: random.chance(0.15),
      children: [],
    };
    const children = parent === null ? 3 : depth > 0 ? random.below(3) : 0;
    return { ...own, children: Array.from({ length: children }, () => branch(own, depth - 1)) };
  };
  const root = branch(null, 2);
  const leaf = (name: string, value: string): Branch => ({
    ...branch(root, 0),
    conditions: [condition(name, '=', value)],
  });
  const first: Branch[] = [
    { ...leaf('pace', 'slow'), isSlow: true, continues: false, hasSlack: true },
    {
      ...leaf('hours', 'some'),
      muted: random.pick([['even-periods'], ['last-year', 'odd-periods']]),
      continues: true,
    },
    {
      ...leaf('hours', 'some'),
      ...random.pick<Partial<Branch>>([
        { active: ['odd-periods', 'last-year'] },
        { active: ['these-days'], muted: ['odd-periods'] },
        { active: ['even-periods'] },
      ]),
    },
  ];
  return { ...root, children: [...first, ...root.children] };
};

/** Streams with escalation start at this many different times. Each time has a crew whose shifts fit it. */
export const CREWS = 4;
/** The second receiver of each rotation is on call from the first of these slots until the second. */
export const SECOND_SHIFT = [1, 3] as const;

/** A tree with escalation steps and rotations. */
export const generateOnCallTree = (random: Random): Branch => {
  const step = (receiver: string, more: Partial<Branch>): Branch => ({
    receiver,
    conditions: [],
    groupBy: ['...'],
    repeatMs: random.pick(REPEATS_MS),
    continues: true,
    sendsResolved: random.chance(0.5),
    hasSlack: false,
    children: [],
    ...more,
  });
  const crews = Array.from({ length: CREWS }, (_, crew) =>
    [0, 1].map((turn) =>
      step(`crew${crew}-${turn}`, {
        conditions: [condition('crew', '=', String(crew))],
        rotation: { other: `crew${crew}-${1 - turn}`, isFirst: turn === 0 },
        ...(crew % 2 === 0 ? {} : { escalateSlots: 1 }),
      }),
    ),
  );
  return step('root', {
    continues: false,
    children: [
      step('chat', { repeatMs: 1.5 * SLOT_MS }),
      ...crews.flat(),
      step('lead', { escalateSlots: 2, conditions: [random.pick(CONDITIONS)] }),
    ],
  });
};

export const branchesOf = (branch: Branch): Branch[] => [branch, ...branch.children.flatMap(branchesOf)];

const INHIBITIONS = [
  {
    source: condition('severity', '=', 'critical'),
    target: condition('severity', '=~', 'warning|info', ['warning', 'info']),
    equal: ['stream', 'zone'],
  },
  // Some alerts are both source and target.
  {
    source: condition('alertname', '=', 'Down'),
    target: condition('team', '!=', 'web', ['db', '']),
    equal: ['stream', 'instance'],
  },
];

/** Whether a firing alert inhibits another. */
export const inhibits = (source: Labels, target: Labels): boolean =>
  INHIBITIONS.some(
    (rule) =>
      holds(rule.source, source) &&
      holds(rule.target, target) &&
      rule.equal.every((name) => source[name] === target[name]) &&
      !(holds(rule.source, target) && holds(rule.target, source)),
  );

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

/** The time intervals, for longer than a wave lasts from `start`. */
const intervalsFrom = (start: number): object[] => {
  const clock = (minute: number): string =>
    [Math.floor(minute / 60), minute % 60].map((part) => String(part).padStart(2, '0')).join(':');
  const periods = (name: IntervalName, location: string, offsetMinutes: number): object => {
    const times = Array.from(
      { length: 4 * SLOTS * SLOT_MINUTES },
      (_, i) => Math.floor(start / MINUTE_MS) + i,
    )
      .filter((minute) => INTERVALS[name](Math.floor(minute / SLOT_MINUTES)))
      .map((minute) => (minute + offsetMinutes) % 1440)
      .map((minute) => ({ start_time: clock(minute), end_time: clock(minute + 1) }));
    return { name, time_intervals: [{ times, location }] };
  };
  const day = (at: number): object => {
    const date = new Date(at);
    const named = (part: Intl.DateTimeFormatOptions): string =>
      date.toLocaleDateString('en', { ...part, timeZone: 'UTC' }).toLowerCase();
    const days = new Date(Date.UTC(date.getUTCFullYear(), date.getUTCMonth() + 1, 0)).getUTCDate();
    return {
      weekdays: [named({ weekday: 'long' })],
      months: [named({ month: 'long' })],
      days_of_month: [String(date.getUTCDate() - days - 1)],
    };
  };
  return [
    periods('even-periods', 'UTC', 0),
    periods('odd-periods', 'Asia/Kathmandu', 345),
    { name: 'these-days', time_intervals: [day(start), day(start + DAY_MS)] },
    { name: 'last-year', time_intervals: [{ years: [String(new Date(start).getUTCFullYear() - 1)] }] },
  ];
};

const duration = (ms: number): string => `${ms}ms`;

const matcherKeys = ({ conditions, isLegacy }: Branch): object => {
  const legacy = isLegacy === true ? conditions.filter(({ op }) => !op.startsWith('!')).slice(0, 1) : [];
  return {
    ...Object.fromEntries(
      legacy.map(({ name, op, value }) => [op === '=' ? 'match' : 'match_re', { [name]: value }]),
    ),
    matchers: conditions.filter((each) => !legacy.includes(each)).map(textOf),
  };
};

/** Leaves out what a route inherits. */
const routeKeys = (branch: Branch, parent: Branch | null): object => ({
  receiver: branch.receiver,
  ...matcherKeys(branch),
  ...(branch.groupBy === parent?.groupBy ? {} : { group_by: branch.groupBy }),
  ...(branch.repeatMs === parent?.repeatMs ? {} : { repeat_interval: duration(branch.repeatMs) }),
  ...(parent === null ? { group_wait: duration(FLUSH_MS), group_interval: duration(SLOT_MS) } : {}),
  ...(branch.isSlow
    ? { group_wait: duration(SLOT_MS + FLUSH_MS), group_interval: duration(2 * SLOT_MS) }
    : {}),
  ...(branch.escalateSlots === undefined
    ? {}
    : { escalate_after: duration(branch.escalateSlots * SLOT_MS + FLUSH_MS) }),
  mute_time_intervals: branch.muted,
  active_time_intervals: branch.active,
  continue: branch.continues,
  routes: branch.children.map((child) => routeKeys(child, branch)),
});

/** When the streams of a crew start. */
export const crewOrigin = (start: number, crew: number): number => start + (crew * SLOT_MS) / CREWS;

const rotationsFrom = (start: number): object[] =>
  Array.from({ length: CREWS }, (_, crew) => {
    const at = (slot: number): string =>
      new Date(crewOrigin(start, crew) + slot * SLOT_MS + HAND_OVER_MS).toISOString();
    return {
      name: `crew${crew}`,
      receivers: [`crew${crew}-0`, `crew${crew}-1`],
      starts: new Date(start - DAY_MS).toISOString().slice(0, 16),
      overrides: [{ receiver: `crew${crew}-1`, from: at(SECOND_SHIFT[0]), to: at(SECOND_SHIFT[1]) }],
    };
  });

/** The content of the file that `templates` names. */
export const TEMPLATES = `
{{ define "place" }}{{ .instance | reReplaceAll ":\\\\d+$" "" }}{{ with .zone }} in {{ . | toUpper }}{{ end }}{{ end }}
{{ define "line" -}}
  {{ .Status | toUpper | printf "%-8s" }} {{ template "place" .Labels }}: {{ .Annotations.summary | html }}
  {{- if match "^crit" .Labels.severity }}!{{ else if eq .Labels.severity "info" "none" }}.{{ end }}
  {{- if .Annotations.timed }} since {{ .StartsAt.UTC.Format "Mon Jan _2 15:04:05.000" }}{{ end }} {{ .Fingerprint }}
{{- end }}
{{ define "body" }}{{ range $i, $alert := .Alerts }}{{ if $i }}
{{ end }}{{ template "line" $alert }}{{ end }}
{{ len .Alerts.Firing }}/{{ len .Alerts.Resolved }} {{ (.CommonLabels.Remove (stringSlice "stream" "pace")).Names | join "," | toLower }}
{{ .ExternalURL }}/?receiver={{ .Receiver | urlquery }} {{ .CommonAnnotations }}{{ end }}
`;

export interface Surroundings {
  /** When the first stream starts. */
  readonly start: number;
  /** Where messages go. */
  readonly url: string;
  readonly templateFile: string;
}

/** The `alertmanager.yml` of both programs. */
export const configOf = (tree: Branch, { start, url, templateFile }: Surroundings): object => ({
  global: { resolve_timeout: duration(RESOLVE_TIMEOUT_SLOTS * SLOT_MS) },
  templates: [templateFile],
  route: routeKeys(tree, null),
  time_intervals: intervalsFrom(start),
  inhibit_rules: INHIBITIONS.map(({ source, target, equal }) => ({
    source_matchers: [textOf(source)],
    target_matchers: [textOf(target)],
    equal,
  })),
  ...(tree.children.some(({ rotation }) => rotation !== undefined)
    ? { rotations: rotationsFrom(start) }
    : {}),
  receivers: branchesOf(tree).map(({ receiver, sendsResolved, hasSlack }) => {
    const slack = {
      api_url: `${url}/slack`,
      send_resolved: sendsResolved,
      channel: '{{ .CommonLabels.stream }}',
      username: '{{ .Receiver }}',
      title: '{{ template "slack.default.title" . }}',
      pretext: '{{ template "__text_alert_list" .Alerts }}',
      text: '{{ template "body" . }}',
    };
    return {
      name: receiver,
      webhook_configs: [{ url: `${url}/webhook`, send_resolved: sendsResolved }],
      slack_configs: hasSlack ? [slack] : [],
    };
  }),
});
