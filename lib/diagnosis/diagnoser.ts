import type { Group } from '#lib/consensus/group.ts';
import { clocksOf } from '#lib/detection/nodes/clocks.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import type { EventDraft, JsonObject } from '#lib/model/event.ts';
import type { ClusterStatus, DiagnosisStatus, Inference, Projection } from '#lib/events/projection.ts';
import { effectOf } from '#lib/model/clusters/finding.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';
import type { Instant, Ms } from '#lib/model/time.ts';

import { isUntold } from './inference/cause.ts';
import type { Atom } from './inference/evidence.ts';
import { diagnose } from './inference/diagnose.ts';
import type { Diagnosis, Ended } from './inference/diagnose.ts';
import { named, subjectsIn } from './explain/account.ts';
import { gather, isSkewed, scopeOf } from './inference/gather.ts';
import { correctionOf, inferencesOf } from './inference/sentences.ts';
import type { Wording } from './inference/sentences.ts';
import { inferOnChange } from './inference/infer.ts';
import type { infer } from './inference/infer.ts';
import { observationsOf } from './inference/monitored.ts';
import { NO_MEMORY, observe } from './inference/observe.ts';
import type { Memory, Observation } from './inference/observe.ts';
import { rank } from './inference/ranking.ts';
import type { Ranking } from './inference/ranking.ts';
import { isLooping, isRefuted } from './inference/refuted.ts';
import { shortened } from './summary/sentences.ts';
import { witnessedSnapshots } from './inference/witnessed.ts';

/** Evaluation interval. A cause is reported once two consecutive evaluations find it. */
const EVERY_MS = 2000;
/**
 * The search for causes grows faster than a group, and shares its thread with the heartbeats. Larger groups are explained by
 * their verdicts and the probes of their nodes.
 */
export const MAX_MEMBERS = 60;

/** State kept between evaluations of a cluster. */
interface Patient {
  memory: Memory;
  diagnosis: Diagnosis;
  readonly infer: typeof infer;
  /** Whether a diagnosis was emitted that hasn't ended yet. */
  isReported: boolean;
  /** The log lines and failed requests that it has considered. They often arrive later than it is made. */
  quoted: ReadonlySet<string>;
  /** When each node was last part of a reported fault. */
  readonly faultyAt: Map<NodeId, Ms>;
}

/** Diagnoses that differ only in confidence have the same key. */
const keyOf = ({ findings }: DiagnosisStatus): string =>
  JSON.stringify(findings, (name, value: unknown) => (name === 'share' ? null : value));

/** A new process may only show in an endpoint that is read rarely. */
const REPAIR_MS = 30_000;

/** A restart that ends a reported fault is its repair. Repeated ones are a crash loop, which is another cause. */
const isRepair = ({ cause, since }: Diagnosis[number], { faultyAt }: Patient): boolean =>
  cause.kind === 'restart' &&
  cause.subjects.every((node) => since - (faultyAt.get(node) ?? -Infinity) < REPAIR_MS);

/** The nodes that keep failing and coming back, unless they have another cause. */
const loopsIn = (
  { members, since, diagnosis }: ClusterStatus,
  nodes: Projection['nodes'],
  explained: ReadonlySet<NodeId>,
  now: Ms,
): Inference[] => {
  const looping = members
    .map(({ node }) => nodes.get(node))
    .filter((node) => isLooping(node, now))
    .filter(({ id }) => !explained.has(id));
  if (looping.length === 0) return [];
  return [
    {
      kind: 'unstable',
      subjects: looping.map(({ id }) => id),
      since: diagnosis?.since ?? since,
      why: [message('cause.unstable', named(looping))],
      next: message('next.logs', named(looping)),
      does: 'look',
      isQuiet: false,
    },
  ];
};

const statusOf = (findings: readonly Inference[]): DiagnosisStatus => ({
  since: Math.min(...findings.map(({ since }) => since)),
  // A restarted node is up. If it fails again, this diagnosis doesn't explain it.
  nodes: [...subjectsIn(findings.filter(({ kind }) => kind !== 'restart'))],
  findings,
});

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
const strongestQuote = (ranking: Ranking | null, nameOf: Wording['nameOf']): Text | null => {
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
  /** The clusters that are left in this round. */
  let waiting: ClusterId[] = [];
  /** The verdicts at which clusters were found well. They are observed again after their next evaluation. */
  const wellAsOf = new WeakSet<object>();
  /** A wrong clock doesn't change the verdict. */
  const needsLook = ({ plan, status }: Group, at: Instant): boolean =>
    !wellAsOf.has(status() ?? plan) ||
    plan.members.some(({ node }) =>
      isSkewed({ clockOffset: state.nodes.get(node)?.clock.offset(at) ?? null }),
    );
  let clockOf: ReturnType<typeof clocksOf> | undefined;
  const beginRound = (): void => {
    const ids = [...state.groups.values()].flatMap(({ plan }) =>
      plan.members.length <= MAX_MEMBERS ? plan.id : [],
    );
    for (const gone of new Set(patients.keys()).difference(new Set(ids))) patients.delete(gone);
    waiting = ids;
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
  /** @param isWell whether there is no cause to search for; the observation is recorded either way */
  const diagnoseCluster = (observation: Observation, isWell: boolean, at: Instant): readonly EventDraft[] => {
    const cluster = state.projection().clusters.get(observation.id);
    if (cluster === undefined) return [];
    const patient = patients.get(cluster.id) ?? {
      memory: NO_MEMORY,
      diagnosis: [],
      infer: inferOnChange(),
      isReported: cluster.diagnosis !== undefined,
      quoted: new Set(),
      faultyAt: new Map(),
    };
    patients.set(cluster.id, patient);
    const { memory, snapshot } = observe(patient.memory, observation, at.wall);
    patient.memory = memory;
    if (isWell) return [];
    const snapshots = [snapshot, ...witnessedSnapshots(state, snapshot, at.mono)];
    const { diagnosis, ended } = diagnose(patient.diagnosis, snapshots, at.wall, patient.infer);
    patient.diagnosis = diagnosis;
    if (!snapshot.monitor.canaryAnswers) return []; // an offline monitor learns nothing new
    const before = cluster.diagnosis ?? null;
    const { nodes } = state.projection();
    // The verdict on a cluster that can't be read quotes the rejection already.
    const isUnreadable = effectOf(cluster) === 'hides';
    for (const node of patient.faultyAt.keys()) if (!nodes.has(node)) patient.faultyAt.delete(node);
    for (const node of before?.nodes ?? []) patient.faultyAt.set(node, at.wall);
    const findings = diagnosis.filter((finding) => {
      const { cause, isConfirmed, isMissing } = finding;
      const isTold = isUntold(cause.kind) || (isUnreadable && cause.kind === 'rejected');
      return (
        isConfirmed &&
        !isMissing &&
        !isTold &&
        !isRefuted(cause, nodes, snapshot, at.wall) &&
        !isRepair(finding, patient)
      );
    });
    const isObserved = (node: NodeId): boolean => nodes.get(node)?.failure?.kind === 'answer';
    const isHeard = (node: NodeId): boolean => nodes.get(node)?.flags.includes('withheld') === true;
    const inferred = inferencesOf(findings, { scope: scopeOf(snapshots), nameOf, isObserved, isHeard });
    const all = [...inferred, ...loopsIn(cluster, nodes, new Set(statusOf(inferred).nodes), at.wall)];
    const [now, first] = [statusOf(all), all[0]?.why[0]];
    if (first === undefined) {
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
     * @param most after about how many members this call returns
     * @returns the events to emit
     */
    evaluate: (at: Instant, most = Infinity): readonly EventDraft[] => {
      evaluatedAt ??= at.mono;
      if (waiting.length === 0) {
        if (at.mono - evaluatedAt < EVERY_MS) return [];
        evaluatedAt = at.mono;
        beginRound();
      }
      const groups: Group[] = [];
      for (let members = 0; members < most && waiting.length > 0; members += 1) {
        const group = state.groups.get(waiting.shift() ?? '');
        if (group === undefined || !needsLook(group, at)) continue;
        groups.push(group);
        members += group.plan.members.length;
      }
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
          !nodes.some(({ measures }) => isSkewed(measures));
        const status = state.groups.get(id)?.status();
        if (isWell && status != null) wellAsOf.add(status);
        return diagnoseCluster(observation, isWell, at);
      });
    },
  };
};
