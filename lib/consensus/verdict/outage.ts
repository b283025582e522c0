import type { ClusterStatus } from '#lib/events/projection.ts';
import { effectOf, stopsWrites } from '#lib/model/clusters/finding.ts';
import type { StoredFinding } from '#lib/model/clusters/finding.ts';
import type { Ms } from '#lib/model/time.ts';

import { WRITES_FAILING } from '../findings/alerts.ts';
import type { Facts } from '../findings/facts.ts';
import { awaitsPlannedChange, hasFinding } from '../findings/lookup.ts';
import { alertsOf, kindOf } from '../findings/registry.ts';
import type { Finding } from '../findings/registry.ts';
import type { RankedFindings } from './ranking.ts';

/** Longer than an election. */
const DEFAULT_MS: Ms = 10_000;

const hasLasted = (finding: StoredFinding, status: ClusterStatus, now: Ms): boolean => {
  const kind = kindOf(finding);
  if (kind?.role !== 'impact' || !alertsOf(kind).includes(WRITES_FAILING)) return false;
  return now - finding.since >= (kind.outageAfterMs?.(finding, status) ?? DEFAULT_MS);
};

const hasOwnAlert = (finding: StoredFinding): boolean =>
  alertsOf(kindOf(finding)).some(({ reportsOutage }) => reportsOutage === true);

/**
 * Whether writes have failed for long enough to raise `WritesFailing`. That doesn't begin while `QuorumLost`
 * says so, or during a planned failover or stop. Once it has begun, it lasts until writes work again, whatever the cause becomes.
 * @param now wall clock
 */
export const isOutage = (status: ClusterStatus, before: ClusterStatus | null, now: Ms): boolean => {
  const { findings = [] } = status;
  const effect = effectOf(status);
  if (before?.isOutage === true) return stopsWrites(effect) || effect === 'hides';
  if (awaitsPlannedChange(status) || hasFinding(status, 'stopped-on-purpose')) return false;
  return !findings.some(hasOwnAlert) && findings.some((finding) => hasLasted(finding, status, now));
};

/** When a new state of a cluster began. An outage takes time to confirm, but is recorded from its first evidence. */
export const stateBegan = ({ impacts, effect }: RankedFindings, facts: Facts): Ms => {
  const { before, now, workedAt = -Infinity } = facts;
  // What was recorded of an outage stays, also if it only changes its extent.
  if (!stopsWrites(effect) || before === null || stopsWrites(effectOf(before))) return now;
  const beganOf = (finding: Finding): Ms => {
    const kind = kindOf(finding);
    if (kind?.role !== 'impact' || kind.effect !== effect) return now;
    return Math.min(now, finding.since ?? now, kind.began?.(facts, finding) ?? now);
  };
  return Math.round(Math.min(now, Math.max(workedAt, Math.min(...impacts.map(beganOf)))));
};

/** Brings `workedAt` up to date. */
export const lastWorkedAt = ({ before, clients, view, now, workedAt = -Infinity }: Facts): Ms => {
  if (view?.hasUnseenWrites === true || (before !== null && stopsWrites(effectOf(before)))) return now;
  const write = clients?.write?.recent.findLast(
    ({ outcome, isPartial }) => outcome === 'ok' && isPartial !== true,
  );
  return view !== null && write !== undefined
    ? Math.max(workedAt, now - (view.outlook.at - write.sentAt))
    : workedAt;
};
