import type { Ms } from '#lib/model/time.ts';

import { QUORATE, SETTINGS } from './monitors.ts';
import type { Message } from './monitors.ts';

/** A node, and when it was broken. */
export interface Fault {
  readonly node: string;
  readonly kind: string;
  readonly from: Ms;
  readonly to: Ms;
}

export interface Race {
  readonly began: Ms;
  /** The role of each node, by its address. */
  readonly kinds: ReadonlyMap<string, string>;
  readonly faults: readonly Fault[];
  readonly messages: readonly Message[];
}

const MONITORS = [QUORATE, ...Object.values(SETTINGS).map(({ name }) => name)];
/** A message so soon after a fault is too late, but not false: the slowest setting needs two intervals to see the end. */
const GRACE_MS: Ms = 35_000;
const RATIOS = [
  { kind: 'kill', rival: SETTINGS.fast.name, limit: 0.3 },
  { kind: 'blackhole', rival: SETTINGS.fast.name, limit: 1 },
  { kind: 'freeze', rival: SETTINGS.patient.name, limit: 1 },
];

const median = (values: readonly number[]): number => {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? Number.NaN)) / 2;
};
const seconds = (ms: Ms): string => (ms === Infinity ? 'never' : (ms / 1000).toFixed(1));
const table = (head: readonly string[], rows: readonly (readonly (string | number)[])[]): string =>
  rows.length === 0
    ? 'None.'
    : [head, head.map(() => '-'), ...rows].map((cells) => `| ${cells.join(' | ')} |`).join('\n');
const isAbout = ({ node, at }: Message, fault: Fault): boolean =>
  node === fault.node && at >= fault.from && at <= fault.to + GRACE_MS;

/** The results as Markdown, and whether Quorate has met every goal. */
export const reportOf = ({ began, kinds, faults, messages }: Race): { text: string; isMet: boolean } => {
  const about = (monitor: string, fault: Fault): Message[] =>
    messages.filter((each) => each.monitor === monitor && isAbout(each, fault));
  const delayOf = (monitor: string, fault: Fault): Ms =>
    (about(monitor, fault).find(({ at }) => at <= fault.to)?.at ?? Infinity) - fault.from;
  const ofKind = (kind: string): Fault[] => faults.filter((fault) => fault.kind === kind);
  const medianOf = (monitor: string, kind: string): Ms =>
    median(ofKind(kind).map((fault) => delayOf(monitor, fault)));
  const wrong = messages.filter(
    (each) => each.node !== undefined && !faults.some((fault) => isAbout(each, fault)),
  );
  const counts: readonly { name: string; limit: number; of: (monitor: string) => number }[] = [
    {
      name: `missed, of ${faults.length} faults`,
      limit: 0,
      of: (monitor) => faults.filter((fault) => delayOf(monitor, fault) === Infinity).length,
    },
    {
      name: 'false messages',
      limit: 0,
      of: (monitor) => wrong.filter((each) => each.monitor === monitor).length,
    },
    {
      name: 'messages about the crash loop',
      // The race waits for nothing, and the first four outages may be deploys.
      limit: 5,
      of: (monitor) => ofKind('crash loop').flatMap((fault) => about(monitor, fault)).length,
    },
  ];
  const goals = [
    ...counts.map(({ name, limit, of }) => ({ name, limit, value: of(QUORATE) })),
    ...RATIOS.map(({ kind, rival, limit }) => ({
      name: `${kind}: time relative to ${rival}`,
      limit,
      // If Prometheus reported nothing, the run is broken.
      value:
        medianOf(rival, kind) === Infinity ? Number.NaN : medianOf(QUORATE, kind) / medianOf(rival, kind),
    })),
  ];
  const listed = (some: readonly Message[], since: Ms): string =>
    some.map(({ alert, at }) => `${alert} ${seconds(at - since)}`).join(', ');

  const parts = [
    'Median seconds from the fault to the first firing message that names the node.',
    table(
      ['', ...MONITORS],
      [
        ...[...new Set(faults.map(({ kind }) => kind))].map((kind) => [
          `${ofKind(kind).length} × ${kind}`,
          ...MONITORS.map((monitor) => seconds(medianOf(monitor, kind))),
        ]),
        ...counts.map(({ name, of }) => [name, ...MONITORS.map(of)]),
      ],
    ),
    '## Goals',
    table(
      ['goal', 'Quorate', 'at most', ''],
      goals.map(({ name, value, limit }) => [
        name,
        Number(value.toFixed(2)),
        limit,
        value <= limit ? 'met' : '**missed**',
      ]),
    ),
    '## False messages',
    table(
      ['monitor', 'node', 'kind', 'seconds after the start'],
      MONITORS.flatMap((monitor) =>
        [
          ...Map.groupBy(
            wrong.filter((each) => each.monitor === monitor),
            ({ node = '' }) => node,
          ),
        ].map(([node, some]) => [monitor, node, kinds.get(node) ?? '', listed(some, began)]),
      ),
    ),
    '## Quorate’s messages about each fault',
    table(
      ['node', 'kind', 'seconds after the fault', 'first description'],
      faults.map((fault) => {
        const sent = about(QUORATE, fault);
        return [fault.node, fault.kind, listed(sent, fault.from), sent[0]?.description ?? ''];
      }),
    ),
    `Messages that name no node: ${
      listed(
        messages.filter(({ node }) => node === undefined),
        began,
      ) || 'none'
    }.`,
  ];
  return { text: parts.join('\n\n'), isMet: goals.every(({ value, limit }) => value <= limit) };
};
