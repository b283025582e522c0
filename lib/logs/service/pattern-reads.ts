import type { Labels } from '#lib/model/series/labels.ts';

import { LEVELS } from '../level.ts';
import type { Level } from '../level.ts';
import type { Lines } from '../lines.ts';
import { findPatterns } from '../patterns.ts';
import type { Selection } from '../selection.ts';
import type { Shape } from '../shape.ts';

import { createStreamList } from './found-lines.ts';
import type { LogNovelty, LogPattern, LogRange } from './logs.ts';
import { boundsOf, createPauses, emptyStats, findParts, readParts, tryToRead } from './scan.ts';
import type { LogStore } from './store.ts';

/** Rarer ones are left out if there are more. */
const MAX_SHAPES = 3000;
const MAX_PATTERNS = 300;
/** The time before a range that shows how many lines are usual, in ranges of the same length. */
const EARLIER_RANGES = 4;
const BUCKETS = 20;

/** How often a wording occurred in a range. */
interface Use {
  readonly shape: Shape;
  lines: number;
  readonly counts: number[];
  readonly byStream: Map<number, number>;
  newest: number;
  example: string;
}

const keyOf = ({ parts, level }: Pick<Shape, 'parts' | 'level'>): string => `${level}\0${parts.join('\0')}`;

interface Bounds {
  readonly from: number;
  readonly to: number;
}

/** Counts the lines of each wording between two times in microseconds. */
const countUses = async (
  store: LogStore,
  selection: Selection,
  { from, to }: Bounds,
  buckets: number,
  signal: AbortSignal,
) => {
  const uses = new Map<string, Use>();
  const list = createStreamList();
  const useOf = (shape: Shape): Use => {
    const key = keyOf(shape);
    let use = uses.get(key);
    if (use === undefined) {
      const counts = Array.from({ length: buckets }, () => 0);
      use = { shape, lines: 0, counts, byStream: new Map(), newest: -Infinity, example: '' };
      uses.set(key, use);
    }
    return use;
  };
  const count = (lines: Lines): void => {
    const own = new Map<number, { readonly use: Use; newest: number }>();
    const streams = lines.streams.map((labels) => ({ labels, id: -1 }));
    selection.find(lines, from, to, (index) => {
      const [id, us, stream] = [
        lines.shape[index] ?? 0,
        lines.us[index] ?? 0,
        streams[lines.stream[index] ?? 0],
      ];
      const shape = lines.shapes[id];
      if (shape === undefined || stream === undefined) return;
      let found = own.get(id);
      if (found === undefined) {
        found = { use: useOf(shape), newest: -1 };
        own.set(id, found);
      }
      const { use } = found;
      if (stream.id < 0) stream.id = list.idOf(stream.labels);
      use.lines += 1;
      use.byStream.set(stream.id, (use.byStream.get(stream.id) ?? 0) + 1);
      const bucket = Math.min(buckets - 1, Math.floor(((us - from) / (to - from)) * buckets));
      use.counts[bucket] = (use.counts[bucket] ?? 0) + 1;
      if (us < use.newest) return;
      use.newest = us;
      found.newest = index;
    });
    for (const { use, newest } of own.values()) if (newest >= 0) use.example = lines.text(newest);
  };
  const stats = emptyStats();
  await readParts(
    store,
    await findParts(store, selection, { from, to, newestFirst: false }, stats, signal),
    stats,
    signal,
    count,
  );
  return {
    uses: [...uses.values()].toSorted((a, b) => b.lines - a.lines).slice(0, MAX_SHAPES),
    streams: list.streams,
  };
};

interface FirstSeen {
  /** When each wording was first seen. */
  readonly seen: ReadonlyMap<string, { readonly shape: Shape; readonly from: number }>;
  /** When any line was. */
  readonly oldest: number;
}

/**
 * When wordings were first seen, among all stored lines before a time.
 * @param uses those that matter; of the others, only some are returned
 */
const firstSeen = async (
  store: LogStore,
  uses: readonly Use[],
  before: number,
  signal: AbortSignal,
): Promise<FirstSeen> => {
  const { segments, heads } = store;
  const wanted = new Set(uses.map(({ shape }) => keyOf(shape)));
  const seen = new Map<string, { readonly shape: Shape; from: number }>();
  let oldest = Infinity;
  let others = 0;
  const add = (shape: Shape, from: number): void => {
    if (from >= before) return;
    oldest = Math.min(oldest, from);
    const key = keyOf(shape);
    const known = seen.get(key);
    if (known !== undefined) known.from = Math.min(known.from, from);
    else if (wanted.has(key) || (others += 1) <= MAX_SHAPES) seen.set(key, { shape, from });
  };
  const pause = createPauses(signal);
  for (const segment of segments) {
    if (segment.from >= before) continue;
    for (const shape of tryToRead(store, segment.path, () => segment.shapes()) ?? [])
      if (shape.lines > 0) add(shape, shape.from);
    await pause();
  }
  for (const head of heads)
    for (const [id, from] of head.oldestOfShape.entries()) {
      const shape = head.shapes[id];
      if (shape !== undefined) add(shape, from);
    }
  return { seen, oldest };
};

/** A pattern with all of its wordings. */
interface Merged extends LogPattern {
  readonly shapes: readonly Shape[];
}

const sum = (numbers: readonly number[]): number => numbers.reduce((total, number) => total + number, 0);

const merge = (
  { uses, streams }: Awaited<ReturnType<typeof countUses>>,
  { seen }: FirstSeen,
): readonly Merged[] => {
  // Earlier lines help to find out which words vary.
  const earlier = [...seen.values()].slice(0, MAX_SHAPES).map(({ shape }) => shape);
  const shapes = [...uses.map(({ shape }) => shape), ...earlier];
  return findPatterns(shapes).flatMap(({ pattern, shapes: indexes }) => {
    const own = indexes.flatMap((index) => uses[index] ?? []);
    const [first] = own;
    if (first === undefined) return [];
    const newest = own.reduce((a, b) => (b.newest > a.newest ? b : a));
    const byStream = new Map<number, number>();
    for (const use of own)
      for (const [stream, lines] of use.byStream) byStream.set(stream, (byStream.get(stream) ?? 0) + lines);
    const wordings = indexes.flatMap((index) => shapes[index] ?? []);
    const oldest = wordings.map((shape) => seen.get(keyOf(shape))?.from ?? Infinity);
    return [
      {
        pattern,
        level: first.shape.level,
        lines: sum(own.map(({ lines }) => lines)),
        counts: first.counts.map((_, bucket) => sum(own.map(({ counts }) => counts[bucket] ?? 0))),
        example: newest.example,
        streams: [...byStream]
          .toSorted(([, a], [, b]) => b - a)
          .map(([stream, lines]) => ({ labels: streams[stream] ?? {}, lines })),
        firstSeen: Math.min(...oldest) / 1000,
        shapes: wordings,
      },
    ];
  });
};

const plain = ({ shapes: _shapes, ...pattern }: Merged): LogPattern => pattern;

export const readPatterns = async (
  store: LogStore,
  selection: Selection,
  range: LogRange,
  buckets: number,
  signal: AbortSignal,
): Promise<readonly LogPattern[]> => {
  const bounds = boundsOf(store, range);
  const counted = await countUses(store, selection, bounds, buckets, signal);
  return merge(counted, await firstSeen(store, counted.uses, bounds.to, signal))
    .toSorted((a, b) => b.lines - a.lines)
    .slice(0, MAX_PATTERNS)
    .map(plain);
};

/** What tells members of a cluster apart. */
const MEMBER_LABELS: ReadonlySet<string> = new Set(
  'node host host_name hostname instance service_instance_id pod k8s_pod_name filename'.split(' '),
);
const groupOf = (labels: Labels): string =>
  JSON.stringify(
    Object.entries(labels)
      .filter(([name]) => !MEMBER_LABELS.has(name))
      .sort(),
  );

/** Whether only one of at least three similar streams has a pattern. */
const isAlone = ({ streams }: LogPattern, groups: ReadonlyMap<string, number>): boolean => {
  const [only, second] = streams;
  return only !== undefined && second === undefined && (groups.get(groupOf(only.labels)) ?? 0) >= 3;
};

/** The G statistic of a count, beyond which it is no coincidence. */
const SURPRISING = 20;
const surprise = (lines: number, expected: number): number =>
  2 * (lines * Math.log(lines / Math.max(0.5, expected)) - (lines - expected));

const severity = (level: Level): number =>
  level === 'unknown' ? LEVELS.indexOf('info') : LEVELS.indexOf(level);
const REASONS = ['new', 'more', 'only'] as const;

export const readNovelties = async (
  store: LogStore,
  selection: Selection,
  range: LogRange,
  signal: AbortSignal,
): Promise<readonly LogNovelty[]> => {
  const bounds = boundsOf(store, range);
  const counted = await countUses(store, selection, bounds, BUCKETS, signal);
  const past = await firstSeen(store, counted.uses, bounds.from, signal);
  const length = bounds.to - bounds.from;
  const before = { from: bounds.from - EARLIER_RANGES * length, to: bounds.from };
  const earlier = await countUses(store, selection, before, 1, signal);
  const usual = new Map(earlier.uses.map(({ shape, lines }) => [keyOf(shape), lines / EARLIER_RANGES]));
  // Without lines from before, nothing is known to be new.
  const isKnown = past.oldest <= bounds.from - length;
  const groups = new Map<string, number>();
  for (const labels of counted.streams) groups.set(groupOf(labels), (groups.get(groupOf(labels)) ?? 0) + 1);
  return merge(counted, past)
    .flatMap((pattern): LogNovelty[] => {
      const expected = sum(pattern.shapes.map((shape) => usual.get(keyOf(shape)) ?? 0));
      const isNew = isKnown && !Number.isFinite(pattern.firstSeen);
      const isMore =
        isKnown && pattern.lines > 3 * expected && surprise(pattern.lines, expected) > SURPRISING;
      const reason = isNew ? 'new' : isMore ? 'more' : isAlone(pattern, groups) ? 'only' : null;
      if (reason === null) return [];
      const since = Number.isFinite(pattern.firstSeen) ? pattern.firstSeen : bounds.from / 1000;
      return [{ ...plain(pattern), firstSeen: since, reason, expected }];
    })
    .toSorted(
      (a, b) =>
        severity(a.level) - severity(b.level) ||
        REASONS.indexOf(a.reason) - REASONS.indexOf(b.reason) ||
        b.lines - a.lines,
    )
    .slice(0, MAX_PATTERNS);
};
