import type { ClusterStatus } from '#lib/events/projection.ts';
import { placeName } from '#lib/model/clusters/failure-domain.ts';
import { LEVEL_OF_EFFECT } from '#lib/model/clusters/finding.ts';
import type { StoredFinding } from '#lib/model/clusters/finding.ts';

import { findingsOf } from '../findings/checks.ts';
import { withDependencies } from '../findings/dependencies.ts';
import { lastedMs } from '../findings/facts.ts';
import type { Facts, Finding } from '../findings/facts.ts';
import { failedShareOf, withoutRefuted } from './measured.ts';
import { isOutage } from './outage.ts';
import { effectOf, rank } from './ranking.ts';
import { reasonOf } from './reasons.ts';
import { sentenceOf } from './sentences.ts';

/** A job may have thousands of nodes, and each change of a status is stored. */
const MAX_SUBJECTS = 10;

const stored = (finding: Finding, facts: Facts): StoredFinding => {
  const {
    kind,
    subjects = [],
    since = facts.now - lastedMs(facts, kind),
    reason,
    domain,
    dependency,
  } = finding;
  return {
    kind,
    effect: effectOf(finding),
    subjects: subjects.slice(0, MAX_SUBJECTS),
    since: Math.round(since),
    ...(reason === undefined ? {} : { reason }),
    ...(domain === undefined ? {} : { place: placeName(domain) }),
    ...(dependency === undefined ? {} : { dependency }),
  };
};

/** Judges a cluster: checks find what is wrong, one ranking gives the level, and the words are chosen last. */
export const judge = (own: Facts): ClusterStatus => {
  const findings = withoutRefuted(findingsOf(own), own);
  const facts = { ...own, cluster: withDependencies(own, findings) };
  const { cluster, before, now } = facts;
  const ranking = rank(findings);
  const level = LEVEL_OF_EFFECT[ranking.effect];
  const failedShare = failedShareOf(ranking.impacts, facts);
  // In the order of the stored fields, since statuses are compared as text.
  const { id, name, system, protocol, ...rest } = cluster;
  const status: ClusterStatus = {
    id,
    name,
    system,
    protocol,
    level,
    sentence: sentenceOf(ranking, facts),
    why: reasonOf(ranking, facts),
    since: before?.level === level ? before.since : now,
    ...rest,
    ...(failedShare === 0 ? {} : { failedShare }),
    findings: [...ranking.impacts, ...ranking.causes, ...ranking.doubts].map((each) => stored(each, facts)),
  };
  return facts.view !== null && isOutage(status, before, now) ? { ...status, isOutage: true } : status;
};
