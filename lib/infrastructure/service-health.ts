import type { ServiceFailure } from '#lib/model/service.ts';
import { naturally } from '#lib/model/strings/natural.ts';

import { MIN_FAILURES } from './calls.ts';
import type { Call, CallEnd, Outcomes } from './calls.ts';

/** The latest requests decide alone if there are so many, if so many failed, or if so many succeeded and none failed. */
const ENOUGH = { total: 100, failed: 10, flawless: 20 };
/** Failed calls explain the errors of their caller if they number at least this share of them. */
const EXPLAINING_SHARE = 0.5;
/** A request may make many calls. Those that fail this many times less often than it are background noise. */
const MAX_FAN_OUT = 20;

/** A service that is called. */
export interface ServiceHealth extends Pick<ServiceFailure, 'affected' | 'failingCallees'> {
  readonly service: CallEnd;
  readonly incoming: readonly Call[];
  /** The share of the calls to it that fail; null: there are none with a known result. */
  readonly errorRatio: number | null;
  /** The highest error ratio among the services whose errors start at this one. Null: too little is known. */
  readonly causedRatio: number | null;
}

interface Judged extends Pick<ServiceHealth, 'service' | 'incoming' | 'errorRatio'> {
  /** The error ratio, as far as it may raise or resolve an alert. */
  readonly proven: number | null;
  /** The callees that explain its errors, the one with the most failures first. */
  readonly causes: readonly CallEnd[];
}

type Period = keyof Call['outcomes'];

const sumOf = (calls: readonly Call[], period: Period): Outcomes => ({
  total: calls.reduce((sum, { outcomes }) => sum + outcomes[period].total, 0),
  failed: calls.reduce((sum, { outcomes }) => sum + outcomes[period].failed, 0),
});

const periodOf = ({ total, failed }: Outcomes): Period =>
  failed >= ENOUGH.failed || total >= (failed === 0 ? ENOUGH.flawless : ENOUGH.total) ? 'recent' : 'all';

const provenRatio = (incoming: readonly Call[], ratio: number | null, isFiring: boolean): number | null => {
  const all = sumOf(incoming, 'all');
  const recent = sumOf(incoming, 'recent');
  // The errors may go on at the proxy that can't be scraped.
  const isPartial = incoming.some(({ requestsPerSecond }) => requestsPerSecond === null);
  if (isFiring && isPartial && !incoming.some(({ isFailing }) => isFailing)) return null;
  if (recent.failed === 0) {
    // A pool that has reconnected opens no more connections.
    if (incoming.every(({ isTcp }) => isTcp) && incoming.some(({ isTransferring }) => isTransferring))
      return 0;
    // Errors that are over raise no alert.
    if (!isFiring && all.failed > 0) return recent.total > 0 ? 0 : null;
  }
  if (all.failed === 0 || all.failed >= MIN_FAILURES) return ratio;
  return all.total >= ENOUGH.total ? 0 : null;
};

const judge = (
  service: CallEnd,
  incoming: readonly Call[],
  outgoing: readonly Call[],
  isFiring: boolean,
): Judged => {
  const period = periodOf(sumOf(incoming, 'recent'));
  const { total, failed } = sumOf(incoming, period);
  const errorRatio = total === 0 ? null : failed / total;
  const failing = outgoing
    .filter(({ outcomes: { [period]: call } }) => (MAX_FAN_OUT * call.failed) / call.total > failed / total)
    .sort((a, b) => b.outcomes[period].failed - a.outcomes[period].failed);
  const isExplained = failed > 0 && sumOf(failing, period).failed >= EXPLAINING_SHARE * failed;
  return {
    service,
    incoming,
    errorRatio,
    proven: provenRatio(incoming, errorRatio, isFiring),
    causes: isExplained ? failing.map(({ to }) => to) : [],
  };
};

/** The ids that can be reached from one, depth first and with itself. */
const reachable = (
  id: string,
  next: (id: string) => readonly CallEnd[],
  seen = new Set<string>(),
): Set<string> => {
  seen.add(id);
  for (const end of next(id)) if (!seen.has(end.id)) reachable(end.id, next, seen);
  return seen;
};

/** Where the errors of a service start. A circle has no deepest service, so its first by name stands for it. */
const originOf = (id: string, causesOf: (id: string) => readonly CallEnd[]): string => {
  const below = [...reachable(id, causesOf)];
  const deepest = below.find((each) => causesOf(each).length === 0);
  if (deepest !== undefined) return deepest;
  const deeper = below.find((each) => !reachable(each, causesOf).has(id));
  return deeper === undefined ? (below.sort()[0] ?? id) : originOf(deeper, causesOf);
};

/**
 * Judges each service by the calls to it, and attributes its errors to the deepest service that explains them.
 * So whatever the threshold, a service above it raises one alert: its own, or that of its origin.
 * @param firing the services whose alert fires. Only their own recovery ends it
 */
export const serviceHealth = (calls: readonly Call[], firing: ReadonlySet<string>): ServiceHealth[] => {
  const known = calls.filter(({ to }) => to.id !== '');
  const incoming = Map.groupBy(known, ({ to }) => to.id);
  const outgoing = Map.groupBy(known, ({ from }) => from.id);
  const ends = new Map(known.flatMap(({ from, to }) => [from, to]).map((end) => [end.id, end]));
  const judged = new Map<string, Judged>();
  for (const [id, end] of ends)
    if (incoming.has(id))
      judged.set(id, judge(end, incoming.get(id) ?? [], outgoing.get(id) ?? [], firing.has(id)));
  const causesOf = (id: string): readonly CallEnd[] => judged.get(id)?.causes ?? [];
  const byOrigin = Map.groupBy(
    judged.values().filter(({ proven }) => (proven ?? 0) > 0),
    ({ service }) => originOf(service.id, causesOf),
  );
  return [...judged].map(([id, { proven, causes, ...own }]) => {
    const ratios = (byOrigin.get(id) ?? []).map((each) => each.proven ?? 0);
    if (proven !== null) ratios.push(firing.has(id) ? proven : 0);
    const failedCallers = (callee: string): CallEnd[] =>
      callee === id || reachable(callee, causesOf).has(id)
        ? (incoming.get(callee) ?? []).flatMap(({ from, isFailing, hasFailed }) =>
            from.id !== '' && (isFailing || hasFailed) ? from : [],
          )
        : [];
    const affected = [...reachable(id, failedCallers)].slice(1).flatMap((each) => ends.get(each) ?? []);
    return {
      ...own,
      causedRatio: ratios.length === 0 ? null : Math.max(...ratios),
      affected: naturally(affected, (end) => end.id),
      failingCallees: naturally(causes, (end) => end.id),
    };
  });
};
