import { message } from '#lib/messages/message.ts';
import { QUORUM } from '#lib/model/clusters/quorum-rules.ts';
import { listed } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

import type { Facts } from '../findings/facts.ts';
import type { NamedEvidence } from '../findings/kind.ts';
import { KINDS } from '../findings/registry.ts';
import type { Finding, FindingKind } from '../findings/registry.ts';
import { isDirect } from '../findings/stored.ts';
import { lossOf } from '../findings/sentences/dependencies.ts';
import { countsWording, maintenanceWording } from '../findings/sentences/nodes.ts';
import { effectOfKind } from './ranking.ts';
import type { RankedFindings } from './ranking.ts';
import { marginWording } from '../findings/sentences/votes.ts';
import { worded } from '../findings/sentences/wording.ts';
import type { Wording } from '../findings/sentences/wording.ts';

const MAX_NODES = 5;

/** What a lost dependency does to a cluster. It doesn't make members die, so it explains no lost quorum. */
const CONSEQUENCES: readonly FindingKind[] = [
  'all-down',
  'no-leader',
  'none-serving',
  'write-fails',
  'writes-stalled',
  'requests-fail',
];

/** For a cluster that has stopped working because a dependency has; null: it hasn't, or for another reason. */
const stoppedWording = ({ impacts }: RankedFindings, facts: Facts): Wording | null => {
  const [first] = impacts;
  const lost = impacts.find(({ kind }) => kind === 'dependency-lost' || kind === 'store-lost');
  if (first === undefined || lost === undefined || !CONSEQUENCES.includes(first.kind)) return null;
  const { name, quorum } = facts.cluster;
  const isReadOnly = first.kind === 'no-leader' && quorum !== null && QUORUM[quorum.rule].hasAgents;
  const state = isReadOnly ? 'readonly' : first.kind === 'all-down' ? 'down' : 'writes';
  return worded(message('verdict.dependency-stopped', { name, state, ...lossOf(facts, lost) }));
};

const withNames = (finding: Finding, { cluster, view }: Facts): NamedEvidence => {
  const { subjects = [], error = '' } = finding;
  return {
    ...finding,
    name: cluster.name,
    // Each voter matters, but a job may have thousands of nodes.
    nodes: listed(subjects, view?.hasQuorum === true ? Infinity : MAX_NODES),
    count: subjects.length,
    error: error.replace(/\.$/, ''),
  };
};

/** Null: nothing forbids saying that the cluster works. */
const doubtWording = ({ doubts: [doubt], effect }: RankedFindings, facts: Facts): Wording | null => {
  const kind = doubt && KINDS[doubt.kind];
  return doubt !== undefined && kind?.role === 'doubt' ? kind.say(withNames(doubt, facts), effect) : null;
};

const workingWording = ({ causes, effect }: RankedFindings, facts: Facts): Wording => {
  const { view, cluster } = facts;
  if (view === null)
    return causes[0]?.kind === 'maintenance' ? maintenanceWording(facts) : countsWording(facts);
  const isHealthy = effect === 'none';
  return view.hasQuorum || (isHealthy && (cluster.quorum?.margin.pessimistic ?? 0) > 0)
    ? marginWording({ ...facts, view }, isHealthy)
    : countsWording(facts);
};

/** The verdict in words. */
export const wordingOf = (ranked: RankedFindings, facts: Facts): Wording => {
  const [impact] = ranked.impacts;
  const kind = impact && KINDS[impact.kind];
  if (impact === undefined || kind?.role !== 'impact')
    return doubtWording(ranked, facts) ?? workingWording(ranked, facts);
  // A small margin implies that the cluster still works.
  const doubt = impact.kind === 'no-spare' ? doubtWording(ranked, facts) : null;
  return (
    doubt ??
    stoppedWording(ranked, facts) ??
    kind.say(facts, withNames(impact, facts)) ??
    countsWording(facts)
  );
};

/** The findings that may be named as causes, each with its sentence, the best one first. */
export const reasonsOf = (ranked: RankedFindings, facts: Facts): Map<Finding, Text> => {
  if (stoppedWording(ranked, facts) !== null) return new Map();
  const [impact] = ranked.impacts;
  const causes = ranked.causes.filter(
    ({ kind, isRemark }) => isRemark !== true && (kind !== 'stalled' || impact?.kind !== 'writes-stalled'),
  );
  // Direct evidence tells more than which members can't be read.
  const isBetter = impact !== undefined && effectOfKind(impact) === 'hides';
  const direct = causes.filter(isDirect);
  // A login that all refuse says why they can't be read, unless they have a fault: RabbitMQ refuses all logins with a full disk.
  const isLockedOut = ({ kind, subjects }: Finding): boolean =>
    kind === 'login-refused' && subjects?.length === facts.nodes.length && direct.length === 0;
  const named = new Set([
    ...(isBetter ? direct : []),
    ...ranked.impacts.slice(0, 1),
    // Only the first note is told, and each change of a sentence is stored.
    ...causes.filter((finding, i) => i === 0 || effectOfKind(finding) !== 'none' || isLockedOut(finding)),
  ]);
  return new Map(
    named.values().flatMap((finding) => {
      const kind = KINDS[finding.kind];
      const why = kind.role === 'doubt' ? null : (kind.why?.(facts, withNames(finding, facts)) ?? null);
      return why === null ? [] : [[finding, why] as const];
    }),
  );
};
