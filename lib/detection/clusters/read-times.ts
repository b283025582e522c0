import type { Group } from '#lib/consensus/group.ts';
import { isAbsent } from '#lib/consensus/readings/reading-of.ts';
import { resultOf } from '#lib/consensus/view/clients/client-checks.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import type { Ms } from '#lib/model/time.ts';

/** The last results of an endpoint. Times are monotonic; minus infinity: there was none. */
export interface ReadTimes {
  /** When the last successful request was sent. */
  readonly okAt: Ms;
  /** The same, over a new connection. */
  readonly renewedAt: Ms;
  readonly failedAt: Ms;
  /** The server has never had this endpoint. */
  readonly isAbsent: boolean;
}

const NEVER: ReadTimes = { okAt: -Infinity, renewedAt: -Infinity, failedAt: -Infinity, isAbsent: false };

const withAnswer = (before: ReadTimes, { target }: ProbeSpec, answer: ProbeAnswer): ReadTimes => {
  const outcome = target.kind === 'client' ? resultOf(answer)?.outcome : answer.outcome;
  if (outcome !== 'ok')
    return {
      ...before,
      failedAt: answer.monoAt,
      isAbsent: before.okAt === -Infinity && (before.isAbsent || isAbsent(answer)),
    };
  const okAt = answer.monoAt - (answer.rttMs ?? 0);
  return { ...before, okAt, renewedAt: answer.isRenewed === true ? okAt : before.renewedAt, isAbsent: false };
};

/** Knows how old the results are that went into the last evaluation of each cluster. */
export const createReadTimes = (groups: ReadonlyMap<string, Group>) => {
  const all = new Map<string, { evaluated: ReadTimes; latest: ReadTimes; evaluatedAt: Ms | undefined }>();
  const evaluationOf = ({ job }: ProbeSpec): Ms | undefined => groups.get(job)?.outlook()?.at;
  const of = (spec: ProbeSpec): ReadTimes => {
    const known = all.get(spec.key);
    if (known === undefined) return NEVER;
    return spec.reads !== null && known.evaluatedAt === evaluationOf(spec) ? known.evaluated : known.latest;
  };
  return {
    /** Of plain heartbeats, it only has the failures. */
    of,
    take: (spec: ProbeSpec, answer: ProbeAnswer): void => {
      if (spec.reads === null && answer.outcome === 'ok') return;
      let known = all.get(spec.key);
      if (known === undefined)
        all.set(spec.key, (known = { evaluated: NEVER, latest: { ...NEVER }, evaluatedAt: undefined }));
      const evaluatedAt = evaluationOf(spec);
      if (evaluatedAt !== known.evaluatedAt) known.evaluated = { ...known.latest };
      known.evaluatedAt = evaluatedAt;
      // In place, or thousands of objects a second would outlive a garbage collection.
      Object.assign(known.latest, withAnswer(known.latest, spec, answer));
    },
    /** Forgets all other endpoints. */
    keep: (keys: ReadonlyMap<string, unknown>): void =>
      all.forEach((_, key) => keys.has(key) || all.delete(key)),
  };
};
