import type { Ms } from '#lib/model/time.ts';

import { APART_MS, endOf, startOf } from './calendar.ts';
import type { Episode } from './calendar.ts';
import { CLUSTERS } from './company.ts';

export interface Message {
  readonly at: Ms;
  /** A `ring` is a critical message. Warnings and updates are `other`. */
  readonly kind: 'ring' | 'end' | 'other';
  /** Its first line is the title. */
  readonly text: string;
}

const IN_TIME_MS: Ms = 30_000;

const isAbout = ({ at, text }: Message, outage: Episode): boolean =>
  at >= startOf(outage) &&
  at < endOf(outage) + APART_MS &&
  outage.subjects.some((subject) => text.includes(subject));

const median = (numbers: readonly number[]): number | null => {
  const sorted = numbers.toSorted((a, b) => a - b);
  const [low, high] = [sorted[(sorted.length - 1) >> 1], sorted[sorted.length >> 1]];
  return low === undefined || high === undefined ? null : (low + high) / 2;
};

/** What happened, and what a receiver got, on the same clock. */
export interface Played {
  readonly episodes: readonly Episode[];
  readonly messages: readonly Message[];
}

/** Whether it tells the return of a member that stayed away when its cluster worked again. That ends a warning. */
const isOfStraggler = ({ at, text }: Message, outage: Episode): boolean =>
  outage.faults.some(({ address, afterMs, lengthMs }) => {
    const member = CLUSTERS.flatMap(({ members }) => members).find((each) => each.address === address);
    const backMs = afterMs + lengthMs;
    const [title = ''] = text.split('\n');
    return (
      member !== undefined &&
      backMs > outage.outageMs &&
      at >= outage.at + backMs &&
      title.includes(member.name)
    );
  });

const judgeOutage = (outage: Episode, messages: readonly Message[]) => {
  // Before the outage, only a warning is right.
  const own = messages.filter(
    (each) => isAbout(each, outage) && (each.kind !== 'ring' || each.at >= outage.at),
  );
  const rings = own.filter(({ kind }) => kind === 'ring');
  const ends = own
    .filter(({ kind }) => kind === 'end')
    .filter((end, i) => i === 0 || !isOfStraggler(end, outage));
  const ringMs = rings[0] === undefined ? null : rings[0].at - outage.at;
  const endMs = ends[0] === undefined ? null : ends[0].at - outage.at - outage.outageMs;
  const isInTime = ringMs !== null && ringMs <= IN_TIME_MS;
  const endsOnce = ringMs !== null && ends.length === 1 && endMs !== null && endMs >= 0;
  return { outage, own, rings: rings.length, ends: ends.length, ringMs, endMs, isInTime, endsOnce };
};

/** A message belongs to an outage if it names one of its subjects at that time. Any other is about something harmless. */
export const judge = (parts: readonly Played[]) => {
  const outages = parts.flatMap(({ episodes, messages }) =>
    episodes.filter(({ outageMs }) => outageMs > 0).map((outage) => judgeOutage(outage, messages)),
  );
  const needless = parts
    .flatMap(({ messages }) => messages)
    .filter((message) => !outages.some(({ own }) => own.includes(message)));
  const rung = outages.filter(({ rings }) => rings > 0);
  const sum = (count: (outage: (typeof outages)[number]) => number | boolean): number =>
    outages.reduce((total, outage) => total + Number(count(outage)), 0);
  const counts = {
    harmlessRings: needless.filter(({ kind }) => kind === 'ring').length,
    harmlessOthers: needless.filter(({ kind }) => kind !== 'ring').length,
    inTime: sum(({ isInTime }) => isInTime),
    late: sum(({ rings, isInTime }) => rings > 0 && !isInTime),
    never: outages.length - rung.length,
    extraRings: sum(({ rings }) => Math.max(0, rings - 1)),
    endedOnce: sum(({ endsOnce }) => endsOnce),
    extraEnds: sum(({ ends }) => Math.max(0, ends - 1)),
    otherMessages: sum(({ own, rings, ends }) => own.length - rings - ends),
    ringMs: median(rung.flatMap(({ ringMs }) => ringMs ?? [])),
    endMs: median(rung.flatMap(({ endMs }) => endMs ?? [])),
  };

  const line = ({ at, kind, text }: Message, from: Ms): string =>
    `${((at - from) / 1000).toFixed(1)} s: ${kind}: ${text.split('\n')[0]}`;
  const misses = [
    ...needless.filter(({ kind }) => kind === 'ring').map((message) => `harmless, at ${line(message, 0)}`),
    ...outages
      .filter(({ isInTime, rings, endsOnce }) => !isInTime || rings > 1 || !endsOnce)
      .map(({ outage: { kind, at, outageMs }, own }) =>
        [`${kind} for ${outageMs / 1000} s`, ...own.map((message) => line(message, at))].join('\n  '),
      ),
  ];
  return { counts, misses };
};

export type Verdict = ReturnType<typeof judge>;
