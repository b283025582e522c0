import type { Random } from '#bench/harness/random.ts';

import { CONDITIONS, LABEL_VALUES } from './routing.ts';
import type { Condition, Labels } from './routing.ts';
import { RESOLVE_TIMEOUT_SLOTS, SLOT_MS, SLOTS } from './timing.ts';

/** Generates streams: what happens to a few alerts in each slot, and what is true of them afterwards. */

/** An alert as it is posted. Times are milliseconds since the start of its stream. */
export interface Post {
  readonly labels: Labels;
  readonly annotations: Labels;
  readonly startsMs?: number;
  readonly endsMs?: number;
}

/** From the start of slot `from` until that of slot `until`. */
export interface Silence {
  readonly condition: Condition | null;
  readonly from: number;
  readonly until: number;
  readonly author: string;
  /** Of a maintenance. */
  readonly title?: string;
}

export interface Acknowledgement {
  readonly by: string;
  /** A slot; Infinity: as long as the alert fires. */
  readonly until: number;
}

export interface Firing {
  readonly labels: Labels;
  /** A slot. */
  readonly since: number;
  /** The last one, even if it has ended. */
  readonly acknowledgement: Acknowledgement | null;
}

export interface Slot {
  readonly posts: readonly Post[];
  /** A stream has one silence at a time. */
  readonly silencing: { readonly kind: 'create' | 'edit' | 'expire'; readonly silence: Silence } | null;
  /** Null withdraws an acknowledgement. */
  readonly acknowledging: readonly {
    readonly labels: Labels;
    readonly acknowledgement: Acknowledgement | null;
  }[];
  /** What happened, for the report. */
  readonly happenings: readonly string[];
  readonly firing: readonly Firing[];
  /** The alerts that ended in this slot, and don't fire again yet. */
  readonly ended: readonly Firing[];
  readonly activeSilence: Silence | null;
}

export interface Stream {
  readonly id: string;
  readonly slots: readonly Slot[];
}

export interface StreamOptions {
  /** All its alerts have them. */
  readonly labels: Labels;
  /** Whether it uses what Alertmanager lacks. */
  readonly isOnCall: boolean;
}

/** A slot after the end of every stream. */
const LATER = 100;
const NAMES = ['ann', 'ben', '小王'];
const SUMMARIES = ['It is "broken"', 'a < b & c', '磁盘已满', 'Two\nlines', 'Still bad'];

/** One alert of a stream. */
class Source {
  readonly labels: Labels;
  firing: Firing | null = null;
  hasEnded = false;
  /** How it fired, if it ended in the current slot. */
  ended: Firing | null = null;
  readonly #random: Random;
  /** Prometheus names the start and the end of its alerts; scripts often name neither. */
  readonly #isTimed: boolean;
  #expires = 0;
  #summary = '';

  constructor(random: Random, labels: Labels, isTimed: boolean) {
    this.#random = random;
    this.labels = labels;
    this.#isTimed = isTimed;
  }

  #post(more: Partial<Post>): Post {
    if (this.#summary === '' || this.#random.chance(0.3)) this.#summary = this.#random.pick(SUMMARIES);
    const annotations = { summary: this.#summary, ...(this.#isTimed ? { timed: 'yes' } : {}) };
    const start = this.#isTimed && this.firing !== null ? { startsMs: this.firing.since * SLOT_MS } : {};
    return { labels: this.labels, annotations, ...start, ...more };
  }

  #fire(slot: number): Post {
    const isNew = this.firing === null;
    this.firing ??= { labels: this.labels, since: slot, acknowledgement: null };
    if (!this.#isTimed) {
      this.#expires = slot + RESOLVE_TIMEOUT_SLOTS;
      return this.#post({});
    }
    this.#expires = Math.max(isNew ? 0 : this.#expires, slot + this.#random.pick([1, 2, 3, LATER, LATER]));
    return this.#post({ endsMs: this.#expires * SLOT_MS });
  }

  #end(): void {
    this.ended = this.firing;
    this.firing = null;
    this.hasEnded = true;
  }

  #resolve(slot: number): Post {
    const post = this.#post({ endsMs: slot * SLOT_MS });
    this.#end();
    return post;
  }

  /** What it does in a slot, and what that is called; null: nothing. */
  step(slot: number, mayStart: boolean, mayFlap: boolean): readonly [string, ...Post[]] | null {
    const random = this.#random;
    this.ended = null;
    if (this.firing === null) {
      if (!mayStart || !random.chance(slot === 0 ? 0.7 : 0.4)) return null;
      if (!mayFlap || !random.chance(0.1)) return [this.hasEnded ? 'fires again' : 'fires', this.#fire(slot)];
      const startsMs = slot * SLOT_MS - 500;
      return [
        'fires and resolves between two flushes',
        { ...this.#fire(slot), startsMs },
        { ...this.#resolve(slot), startsMs },
      ];
    }
    if (this.#expires === slot) {
      this.#end();
      return [this.#isTimed ? 'expires by endsAt' : 'expires by resolve_timeout'];
    }
    if (random.chance(0.2)) return ['resolves', this.#resolve(slot)];
    if (mayFlap && random.chance(0.08))
      return ['resolves and fires between two flushes', this.#resolve(slot), this.#fire(slot)];
    return random.chance(0.5) ? ['is sent again', this.#fire(slot)] : null;
  }

  /** Somebody acknowledges it, hands it over or withdraws; null: nobody does. */
  respond(slot: number): readonly [string, Acknowledgement | null] | null {
    const { firing } = this;
    if (firing === null || !this.#random.chance(0.25)) return null;
    const isTaken = (firing.acknowledgement?.until ?? 0) > slot;
    const isWithdrawn = isTaken && this.#random.chance(0.5);
    const until = isWithdrawn ? slot : slot + this.#random.pick([1, 2, Infinity]);
    const acknowledgement = { by: this.#random.pick(NAMES), until };
    this.firing = { ...firing, acknowledgement };
    if (isWithdrawn) return ['is no longer acknowledged', null];
    return [isTaken ? 'is handed over' : 'is acknowledged', acknowledgement];
  }
}

const silencingOf = (
  random: Random,
  before: Silence | null,
  slot: number,
  isOnCall: boolean,
): Slot['silencing'] => {
  const condition = random.chance(0.4) ? null : random.pick(CONDITIONS);
  const author = random.pick(NAMES);
  const lasts = random.pick([1, 2, LATER]);
  if (before === null || before.until <= slot) {
    if (!random.chance(0.3)) return null;
    const from = slot + (random.chance(0.3) ? 1 : 0);
    const title = isOnCall && random.chance(0.6) ? { title: `Upgrade ${slot}` } : {};
    return { kind: 'create', silence: { condition, from, until: from + lasts, author, ...title } };
  }
  if (random.chance(0.2)) return { kind: 'expire', silence: { ...before, until: slot } };
  if (!random.chance(0.25)) return null;
  const edit = random.chance(0.5) ? { until: slot + lasts } : { condition };
  return { kind: 'edit', silence: { ...before, ...edit, author } };
};

export const generateStream = (random: Random, id: string, { labels, isOnCall }: StreamOptions): Stream => {
  const drawn = Array.from({ length: random.pick([1, 1, 2, 2, 3]) }, () =>
    Object.entries(LABEL_VALUES)
      .map(([name, values]) => [name, random.pick<string>(values)] as const)
      .filter(([, value]) => value !== ''),
  );
  const sources = [...new Map(drawn.map((pairs) => [pairs.join(), pairs])).values()].map(
    (pairs) =>
      new Source(
        random,
        { ...Object.fromEntries(pairs), ...labels, stream: id },
        isOnCall || random.chance(0.7),
      ),
  );
  const hasSilences = random.chance(isOnCall ? 0.5 : 0.25);
  // Alertmanager removes empty groups only every 30 s, so the timing of a slow group that is filled again is chance.
  const isSlow = labels.pace === 'slow';
  let silence: Silence | null = null;
  const slots = Array.from({ length: SLOTS }, (_, slot): Slot => {
    const steps = sources.flatMap((source) => {
      const isOver = isSlow ? sources.some(({ hasEnded }) => hasEnded) : isOnCall && source.hasEnded;
      const step = source.step(slot, !isOver, !isSlow && !isOnCall);
      return step === null ? [] : [step];
    });
    const responses = sources.flatMap((source) => {
      const response = isOnCall ? source.respond(slot) : null;
      return response === null
        ? []
        : [{ labels: source.labels, name: response[0], acknowledgement: response[1] }];
    });
    const silencing = hasSilences ? silencingOf(random, silence, slot, isOnCall) : null;
    silence = silencing?.silence ?? silence;
    return {
      posts: steps.flatMap(([, ...posts]) => posts),
      silencing,
      acknowledging: responses,
      happenings: [
        ...[...steps.map(([name]) => name), ...responses.map(({ name }) => name)].map(
          (name) => `alert ${name}`,
        ),
        ...(silencing === null
          ? []
          : [`${silencing.silence.title === undefined ? 'silence' : 'maintenance'}: ${silencing.kind}`]),
      ],
      firing: sources.flatMap(({ firing }) => firing ?? []),
      ended: sources.flatMap(({ firing, ended }) => (firing === null ? (ended ?? []) : [])),
      activeSilence: silence !== null && silence.from <= slot && slot < silence.until ? silence : null,
    };
  });
  return { id, slots };
};
