import { hasFinding } from '#lib/consensus/findings/lookup.ts';
import { clocksOf } from '#lib/detection/nodes/clocks.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { EventDraft, JsonObject } from '#lib/model/event.ts';
import type { ClusterStatus, DiagnosisStatus, Projection } from '#lib/events/projection.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import { isMaintained } from '#lib/model/clusters/node.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { isOwn } from './cause.ts';
import type { Cause, CauseKind } from './cause.ts';
import type { Atom } from './evidence.ts';
import { diagnose } from './diagnose.ts';
import type { Diagnosis, Ended } from './diagnose.ts';
import { isGuess, isOutdated, withFailingChecks } from './failing-checks.ts';
import { gather, scopeOf } from './gather.ts';
import { correctionOf, headlineOf } from './headline.ts';
import type { HeadlineInput } from './headline.ts';
import { observationsOf } from './monitored.ts';
import { NO_MEMORY, observe } from './observe.ts';
import type { Memory } from './observe.ts';
import { hasQuietTrouble } from './quiet-trouble.ts';
import { rank } from './ranking.ts';
import type { Ranking } from './ranking.ts';
import type { Snapshot } from './snapshot.ts';
import { shortened } from './summary/sentences.ts';
import { isPhaseOfLoop, withUnstableNodes } from './unstable.ts';
import { witnessedSnapshots } from './witnessed.ts';

/** Evaluation interval. A cause is reported once two consecutive evaluations find it. */
const EVERY_MS = 2000;
/**
 * Members diagnosed per evaluation, so that the thread that receives heartbeats isn't blocked. Larger groups aren't
 * diagnosed: their incidents report a shared host, rack or zone instead.
 */
export const MAX_MEMBERS = 60;

/** State kept between evaluations of a cluster. */
interface Patient {
  memory: Memory;
  diagnosis: Diagnosis;
  /** Whether a diagnosis was emitted that hasn't ended yet. */
  isReported: boolean;
  /** The log lines and failed requests that it has considered. They often arrive later than it is made. */
  quoted: ReadonlySet<string>;
  /** When each node was last part of a reported fault. */
  readonly faultyAt: Map<NodeId, Ms>;
}

/** Diagnoses that differ only in confidence have the same key. */
const keyOf = ({ news, next }: DiagnosisStatus): string =>
  JSON.stringify([news, next], (name, value: unknown) => (name === 'share' ? null : value));

/** Causes that can leave a cluster healthy, so that they are reported even then. */
const QUIET: readonly CauseKind[] = ['clock-skew', 'slow', 'restart', 'certificate', 'disk-full', 'errors'];

/** Causes that silence a node for everyone, including its peers. */
const SILENCING: readonly CauseKind[] = ['frozen', 'host-gone', 'cut-off'];

/** Nobody needs to be told why nodes in maintenance are away. */
const isPlanned = ({ subjects }: Cause, nodes: Projection['nodes']): boolean =>
  subjects.length > 0 && subjects.every((node) => isMaintained(nodes.get(node)));

/** A new process may only show in an endpoint that is read rarely. */
const REPAIR_MS = 30_000;

/** A restart that ends a reported fault is its repair. Repeated ones are a crash loop, which is another cause. */
const isRepair = ({ cause, since }: Diagnosis[number], { faultyAt }: Patient): boolean =>
  cause.kind === 'restart' &&
  cause.subjects.every((node) => since - (faultyAt.get(node) ?? -Infinity) < REPAIR_MS);

/**
 * The findings to report. A node that a peer still hears from is neither frozen nor down: the fault lies between it
 * and the monitor.
 */
const reportable = (
  { diagnosis }: Patient,
  { nodes }: Snapshot,
  statuses: Projection['nodes'],
): Diagnosis => {
  const heard = new Set(nodes.flatMap(({ peers }) => peers.flatMap(({ id, up }) => (up === true ? id : []))));
  // One cause is likelier than several frozen processes, but a host that takes connections is neither gone nor cut off.
  const isRefuted = ({ kind, subjects }: Cause): boolean =>
    (kind === 'host-gone' || kind === 'cut-off') &&
    nodes.some(({ id, accepts }) => accepts === true && subjects.includes(id));
  return diagnosis.filter(
    ({ isConfirmed, isMissing, cause }) =>
      isConfirmed &&
      !isMissing &&
      !isGuess(cause, statuses) &&
      !isOutdated(cause, statuses) &&
      !isRefuted(cause) &&
      !isPlanned(cause, statuses) &&
      !isOwn(cause.kind) &&
      !(
        SILENCING.includes(cause.kind) &&
        cause.subjects.some((node) => heard.has(node) || statuses.get(node)?.flags.includes('withheld'))
      ),
  );
};

const statusOf = (
  diagnosis: Diagnosis,
  snapshots: readonly Snapshot[],
  cluster: ClusterStatus,
  statuses: Projection['nodes'],
): DiagnosisStatus | null => {
  if (diagnosis.length === 0) return null;
  // A restarted node is up. If it fails again, this diagnosis doesn't explain it.
  const failed = diagnosis.filter(({ cause }) => cause.kind !== 'restart');
  const nodes = [...new Set(failed.flatMap(({ cause }) => [...cause.subjects, ...cause.others]))];
  const { news, next, restarts } = headlineOf({
    diagnosis,
    scope: scopeOf(snapshots),
    cluster: cluster.name,
    nameOf: (node) => statuses.get(node)?.name ?? node,
    isSplit: hasFinding(cluster, 'split'),
    isObserved: nodes.length > 0 && nodes.every((node) => statuses.get(node)?.failure?.kind === 'answer'),
  });
  const withPlace = failed
    .filter(({ cause }) => cause.kind === 'zone-outage')
    .flatMap(({ cause }) => cause.subjects);
  const since = Math.min(...diagnosis.map((each) => each.since));
  const isQuiet = diagnosis.every(({ cause }) => QUIET.includes(cause.kind));
  return news.length === 0
    ? null
    : { since, nodes, news, next, isQuiet, restarts, ...(withPlace.length > 0 && { withPlace }) };
};

const json = (value: unknown): JsonObject => JSON.parse(JSON.stringify(value)) as JsonObject; // JSON values only

/** @param ranking the evidence for the diagnosis, and the alternatives */
const draftOf = (
  cluster: ClusterId,
  title: Text,
  diagnosis: DiagnosisStatus | null,
  ranking: Ranking | null = null,
): EventDraft => ({
  kind: diagnosis === null ? 'diagnosis.ended' : 'diagnosis.changed',
  severity: diagnosis === null ? 'info' : 'warning',
  cluster,
  node: null,
  title: shortened(title),
  detail: {
    diagnosis: diagnosis === null ? null : json(diagnosis),
    ...(ranking === null ? {} : { ranking: json(ranking) }),
  },
});

const quotedIn = (atoms: readonly Atom[]): Set<string> =>
  new Set(
    atoms.flatMap(({ kind, value, subject, quote }) =>
      quote === undefined ? [] : `${kind} ${value} ${subject}`,
    ),
  );

/** The log line or failed request that supports the diagnosis most; null: none does. */
const strongestQuote = (ranking: Ranking | null, nameOf: HeadlineInput['nameOf']): Text | null => {
  const found = ranking?.evidence.find(({ atom, db }) => atom.quote !== undefined && (db[0] ?? 0) > 0);
  if (found === undefined) return null;
  const { kind, value, subject, observer, quote = '' } = found.atom;
  return {
    code: `evidence.${kind}.${value}`,
    params: { node: nameOf(subject), observer: nameOf(observer), quote },
  };
};

/** Diagnoses the clusters of a monitor and emits an event when a diagnosis changes. */
export const createDiagnoser = (state: MonitorState) => {
  const patients = new Map<ClusterId, Patient>();
  let evaluatedAt: Ms | null = null;
  /** Where the next evaluation starts if this one ran out of budget. */
  let firstId: ClusterId | null = null;

  /** The clusters that are left in this round, and how many members it has wanted to diagnose. */
  let waiting: ClusterId[] = [];
  let members = 0;
  /** The evaluations at which clusters were found well. They are observed again after their next one. */
  const wellAsOf = new WeakSet<object>();
  let clockOf: ReturnType<typeof clocksOf> | undefined;
  const beginRound = (): void => {
    const ids = [...state.groups.values()].flatMap(({ plan }) =>
      plan.members.length <= MAX_MEMBERS ? plan.id : [],
    );
    for (const gone of new Set(patients.keys()).difference(new Set(ids))) patients.delete(gone);
    const start = Math.max(0, ids.indexOf(firstId ?? ''));
    waiting = [...ids.slice(start), ...ids.slice(0, start)];
    firstId = null;
    members = 0;
    clockOf = undefined;
  };

  const nameOf = (node: string): string => state.projection().nodes.get(node)?.name ?? node;
  const endOf = (cluster: ClusterStatus, ended: readonly Ended[]): EventDraft => {
    const correction = ended.map((each) => correctionOf(each, nameOf)).find((text) => text !== null);
    const draft = draftOf(
      cluster.id,
      correction ?? message('diagnosis.ended', { cluster: cluster.name }),
      null,
    );
    return correction === undefined ? draft : { ...draft, detail: { ...draft.detail, variant: 'corrected' } };
  };
  /** @param isAffordable whether the budget allows a search for causes; the observation is recorded either way */
  const diagnoseCluster = (
    observation: ReturnType<typeof observationsOf>[number],
    isAffordable: boolean,
    at: Instant,
  ): readonly EventDraft[] => {
    const cluster = state.projection().clusters.get(observation.id);
    if (cluster === undefined) return [];
    const patient = patients.get(cluster.id) ?? {
      memory: NO_MEMORY,
      diagnosis: [],
      isReported: cluster.diagnosis !== undefined,
      quoted: new Set(),
      faultyAt: new Map(),
    };
    patients.set(cluster.id, patient);
    const { memory, snapshot } = observe(patient.memory, observation, at.wall);
    patient.memory = memory;
    if (!isAffordable) return [];
    const snapshots = [snapshot, ...witnessedSnapshots(state, snapshot, at.mono)];
    const { diagnosis, ended } = diagnose(patient.diagnosis, snapshots, at.wall);
    patient.diagnosis = diagnosis;
    if (!snapshot.monitor.canaryAnswers) return []; // an offline monitor learns nothing new
    const before = cluster.diagnosis ?? null;
    const { nodes } = state.projection();
    // The verdict on a cluster that can't be read quotes the rejection already.
    const isUnreadable = effectOf(cluster) === 'hides';
    for (const node of patient.faultyAt.keys()) if (!nodes.has(node)) patient.faultyAt.delete(node);
    for (const node of before?.nodes ?? []) patient.faultyAt.set(node, at.wall);
    const findings = reportable(patient, snapshot, nodes)
      .filter((finding) => !isRepair(finding, patient))
      .filter(
        ({ cause }) => !isPhaseOfLoop(cause, nodes, at.wall) && !(isUnreadable && cause.kind === 'rejected'),
      );
    const found = withUnstableNodes(statusOf(findings, snapshots, cluster, nodes), cluster, nodes, at.wall);
    const now = withFailingChecks(found, cluster, nodes);
    const [first] = now?.news ?? [];
    if (now === null || first === undefined) {
      // Keep the reported diagnosis while another cause awaits confirmation.
      const isOpen = diagnosis.some(({ isConfirmed }) => !isConfirmed);
      if (!patient.isReported || isOpen) return [];
      patient.isReported = false;
      return [endOf(cluster, ended)];
    }
    patient.isReported = true;
    const isSame = before !== null && keyOf(before) === keyOf(now);
    if (isSame && snapshot.nodes.every(({ symptoms }) => symptoms.length === 0)) return [];
    const atoms = gather(snapshots);
    const quoted = quotedIn(atoms);
    if (isSame && quoted.isSubsetOf(patient.quoted)) return [];
    patient.quoted = isSame ? quoted.union(patient.quoted) : quoted;
    const ranking = rank(scopeOf(snapshots), atoms, findings);
    const title = isSame ? strongestQuote(ranking, nameOf) : first;
    return title === null ? [] : [draftOf(cluster.id, title, now, ranking)];
  };

  return {
    /** Whether clusters are left in this round. */
    isBusy: (): boolean => waiting.length > 0,
    /**
     * Call this often: it evaluates every two seconds and otherwise does nothing.
     * @param most how many clusters it may observe in this call
     * @returns the events to emit
     */
    evaluate: (at: Instant, most = Infinity): readonly EventDraft[] => {
      evaluatedAt ??= at.mono;
      if (waiting.length === 0) {
        if (at.mono - evaluatedAt < EVERY_MS) return [];
        evaluatedAt = at.mono;
        beginRound();
      }
      const groups = waiting
        .splice(0, most)
        .flatMap((id) => state.groups.get(id) ?? [])
        .filter((group) => !wellAsOf.has(group.outlook() ?? group));
      if (groups.length === 0) return [];
      clockOf ??= clocksOf(state.nodes.values(), at);
      return observationsOf(state, at, groups, clockOf).flatMap((observation) => {
        const { id, nodes } = observation;
        if (nodes.length === 0) return [];
        const cluster = state.projection().clusters.get(id);
        const patient = patients.get(id);
        const isWell =
          cluster?.level === 'healthy' &&
          cluster.diagnosis === undefined &&
          patient?.diagnosis.length === 0 &&
          !patient.isReported &&
          !hasQuietTrouble(observation);
        const outlook = state.groups.get(id)?.outlook();
        if (!isWell) members += nodes.length;
        else if (outlook != null) wellAsOf.add(outlook);
        if (members > MAX_MEMBERS) firstId ??= id;
        return diagnoseCluster(observation, !isWell && members <= MAX_MEMBERS, at);
      });
    },
  };
};
