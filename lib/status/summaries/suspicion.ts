import { message } from '#lib/messages/message.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ShownState } from '#lib/model/clusters/shown.ts';
import type { SilenceLimits } from '#lib/model/clusters/silence-limits.ts';
import type { Text } from '#lib/model/text.ts';
import type { Ms } from '#lib/model/time.ts';
import type { NodeDto, NodeRowDto } from '#lib/status/schema.ts';

/** Where the limits stand on every ring, bar and scale. On a linear one, the first two would often coincide. */
export const MARKS = { usual: 0.12, suspect: 0.42, down: 1 } as const;
/** A node that isn't in a state yet stays visibly short of its mark. */
const SHORT_BY = 0.03;
/** Stands in where the limits in seconds aren't known. */
const SUSPECT_PHI = 3;
/** The φ of a process that is known to be gone. */
const CERTAIN_PHI = 99;

type Node = Pick<
  NodeRowDto,
  'state' | 'flags' | 'phi' | 'downLimit' | 'failure' | 'silentSince' | 'silenceLimits' | 'at'
>;

/** How far the silence of a node has come toward the limit that applies. */
export interface Suspicion {
  readonly state: ShownState;
  /** From 0 to 1, on the scale of `MARKS`. It always lies in the range of the node's state. */
  readonly share: number;
  /** In a few words, with the silence and φ. */
  readonly text: Text;
}

const between = (value: number, [from, to]: [number, number], [least, most]: [number, number]): number =>
  least + (most - least) * (to > from ? Math.min(1, Math.max(0, (value - from) / (to - from))) : 1);

const shareOf = ({ state, phi, downLimit }: Node, silentMs: Ms | null, limits?: SilenceLimits): number => {
  if (state === 'down') return MARKS.down;
  if (state === 'unknown') return 0;
  const isTimed = silentMs !== null && limits !== undefined;
  if (state === 'suspect') {
    const range: [number, number] = [MARKS.suspect + SHORT_BY, MARKS.down - SHORT_BY];
    return isTimed
      ? between(silentMs, [limits.suspectMs, limits.downMs], range)
      : between(phi ?? 0, [SUSPECT_PHI, downLimit ?? Infinity], range);
  }
  if (!isTimed) return between(phi ?? 0, [0, SUSPECT_PHI], [0, MARKS.suspect - SHORT_BY]);
  return silentMs <= limits.usualMs
    ? between(silentMs, [0, limits.usualMs], [0, MARKS.usual])
    : between(silentMs, [limits.usualMs, limits.suspectMs], [MARKS.usual, MARKS.suspect - SHORT_BY]);
};

const textOf = ({ state, phi, failure, silentSince }: Node, silentMs: Ms | null): Text => {
  if (state === 'unknown') return message('suspicion.brief.unknown');
  if (failure !== undefined) return message('suspicion.brief.failing');
  if (phi === null) return message(`ui.state.${state}`);
  const level = phi.toFixed(1);
  const isAlive = state === 'up' || state === 'recovering';
  if (isAlive && silentSince === null && phi < SUSPECT_PHI)
    return message('suspicion.brief.on-time', { level });
  if (silentMs === null) return message('suspicion.brief.level', { level });
  return phi >= CERTAIN_PHI
    ? message('suspicion.brief.certain', { silentMs })
    : message('suspicion.brief.silent', { silentMs, level });
};

/** The suspicion of a node whose silence was read exactly, as on its own page. */
export const exactSuspicion = (
  node: Node,
  { silentMs, limits }: Pick<NodeDto['suspicion'], 'silentMs' | 'limits'>,
): Suspicion => ({
  state: shownState(node),
  share: shareOf(node, silentMs, limits),
  text: textOf(node, silentMs),
});

/** @param at up to when the row is known to hold, if that is later than its own time */
export const suspicionOf = (node: Node, at: Ms = 0): Suspicion =>
  exactSuspicion(node, {
    silentMs:
      node.silentSince === null
        ? null
        : Math.max(0, Math.max(at, Date.parse(node.at)) - Date.parse(node.silentSince)),
    limits: node.silenceLimits,
  });
