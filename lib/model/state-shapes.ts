import type { Ms } from './time.ts';

/** The color of a mark. `strong` and `faint` aren't states: they are the roles of members. */
export type Tone = 'ok' | 'suspect' | 'down' | 'unknown' | 'maintenance' | 'strong' | 'faint';

/** A time in which something had one state. */
export interface Band {
  readonly from: Ms;
  /** Infinity while it goes on. */
  readonly to: Ms;
  /** A status, whether writes work, the role of a member, or what `alertMark` says of an alert. */
  readonly state: string;
}

interface Shape {
  readonly tone: Tone;
  /** A share of its lane, from 0 to 1. */
  readonly height: number;
  /** Absent: solid. */
  readonly style?: 'outlined' | 'hatched' | 'dashed';
}

const UNKNOWN: Shape = { tone: 'unknown', height: 0.17 };

/** Healthy states are thin and problems are tall, so that readers don't depend on color. */
const SHAPES = new Map(
  Object.entries<Shape>({
    up: { tone: 'ok', height: 0.17 },
    healthy: { tone: 'ok', height: 0.17 },
    recovering: { tone: 'ok', height: 0.3 },
    maintenance: { tone: 'maintenance', height: 0.3 },
    degraded: { tone: 'suspect', height: 0.4 },
    suspect: { tone: 'suspect', height: 0.6 },
    'at-risk': { tone: 'suspect', height: 0.7 },
    down: { tone: 'down', height: 1 },
    lost: { tone: 'down', height: 1 },
    'partly-lost': { tone: 'down', height: 0.7 },
    'cut-off': { tone: 'down', height: 0.7 },

    expected: { tone: 'ok', height: 0.17 },
    doubtful: { tone: 'suspect', height: 0.75, style: 'hatched' },
    partly: { tone: 'suspect', height: 0.6 },
    failing: { tone: 'down', height: 1 },

    leader: { tone: 'strong', height: 0.8 },
    claim: { tone: 'strong', height: 0.8, style: 'outlined' },
    candidate: { tone: 'suspect', height: 0.75, style: 'hatched' },
    follower: { tone: 'faint', height: 0.17 },
    learner: { tone: 'faint', height: 0.09 },
    observer: { tone: 'faint', height: 0.09 },
    sentinel: { tone: 'faint', height: 0.09 },
    leaderless: { tone: 'unknown', height: 0.09, style: 'dashed' },
    unread: { tone: 'unknown', height: 0.3, style: 'hatched' },

    critical: { tone: 'down', height: 0.8 },
    warning: { tone: 'suspect', height: 0.5 },
    info: { tone: 'unknown', height: 0.3 },
    pending: { tone: 'suspect', height: 0.5, style: 'outlined' },
    suppressed: { tone: 'unknown', height: 0.4, style: 'hatched' },
  }),
);

/** How a state is drawn over time, on pages, in panels and in images. */
export const shapeOf = (state: string): Shape => SHAPES.get(state) ?? UNKNOWN;

/** A band from the times of the API. @param readTo the end of what was read: a band that reaches it goes on */
export const bandOf = (
  { from, to }: { readonly from: string; readonly to: string },
  state: string,
  readTo: Ms = Infinity,
): Band => ({ from: Date.parse(from), to: Date.parse(to) >= readTo ? Infinity : Date.parse(to), state });

/** The bands of a cluster's levels. */
export const levelBands = (
  strip: readonly { readonly from: string; readonly to: string; readonly level: string }[],
): Band[] => strip.map((each) => bandOf(each, each.level));

/** The most important fact about an alert: its severity while it fires, otherwise its state. */
export const alertMark = <State extends string, Severity extends string>(alert: {
  readonly state: State | 'firing';
  readonly severity: Severity;
}): Exclude<State, 'firing'> | Severity =>
  alert.state === 'firing' ? alert.severity : (alert.state as Exclude<State, 'firing'>); // it was just compared
