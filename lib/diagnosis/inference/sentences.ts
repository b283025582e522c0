import type { Inference } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

import { isUntold, unheardIn } from './cause.ts';
import type { Cause, CauseKind, Scope, UntoldKind } from './cause.ts';
import type { Diagnosis, Ended, Followed } from './diagnose.ts';
import type { EvidenceKind } from './evidence.ts';
import type { ChosenCause } from './infer.ts';

export interface Wording {
  readonly scope: Scope;
  /** Returns a node's display name. */
  readonly nameOf: (node: string) => string;
  /** Whether the answers of a node show its fault, so that there is no doubt to state. Absent: false. */
  readonly isObserved?: (node: string) => boolean;
  /** Whether its peers hear a node that the monitors don't. Absent: false. */
  readonly isHeard?: (node: string) => boolean;
}

/**
 * Causes that silence a node. They can be distinguished only if the node or its host still responds in some way.
 */
const SILENT: readonly CauseKind[] = ['process-gone', 'frozen', 'host-gone', 'cut-off'];
/** Below this confidence, a cause is reported as the most likely one. */
const SURE = 0.9;

const saw = ({ for: evidence }: ChosenCause, kind: EvidenceKind, value: string): boolean =>
  evidence.some(({ atom }) => atom.kind === kind && atom.value === value);

/** That members don't hear each other may also be due to a password or a certificate. Lost packets aren't. */
const showsNetwork = (finding: ChosenCause): boolean =>
  saw(finding, 'tcp', 'unreachable') ||
  (['tcp', 'http', 'requests'] as const).some((kind) => saw(finding, kind, 'timeout'));

/** How to say a cause, and what to advise if that differs from the usual for its kind. */
interface Statement {
  readonly code: string;
  readonly next?: string;
  /** It names the host, so it can't stand for nodes of several. */
  readonly isOfHost?: true;
  /** It says no more and no less than the kind of the cause. */
  readonly isPlain?: true;
}

/** A side that no monitor reaches may be down, but not if the monitors are the only ones that can't reach it. */
const partitionStatement = (finding: ChosenCause, { scope, isHeard }: Wording): Statement => {
  const { cause } = finding;
  const { nodes, monitors } = scope;
  const away = unheardIn(cause, scope);
  if (away === null)
    return showsNetwork(finding)
      ? { code: 'cause.partition', isPlain: true }
      : { code: 'cause.partition.members' };
  const isOfMonitors = cause.subjects.length + cause.others.length === away.length + monitors.length;
  return (isOfMonitors && away.length < nodes.length) || away.every((node) => isHeard?.(node))
    ? { code: 'cause.partition.monitor', next: 'path' }
    : { code: 'cause.partition.unheard', next: 'silent' };
};

/** States a cause no more specifically than the evidence allows. */
const statementOf = (finding: ChosenCause, wording: Wording): Statement => {
  const { cause, alike } = finding;
  const { kind, place } = cause;
  const possible = SILENT.filter((each) => each === kind || alike.includes(each));
  if (SILENT.includes(kind) && possible.length > 1) {
    if (possible.some((each) => each !== 'host-gone' && each !== 'cut-off'))
      return { code: 'cause.silent', next: 'silent' };
    return place === null
      ? { code: 'cause.unreachable' }
      : { code: 'cause.unreachable.host', isOfHost: true };
  }
  if (kind === 'process-gone') {
    if (saw(finding, 'oom', 'yes')) return { code: 'cause.process-gone.memory' };
    if (saw(finding, 'tcp', 'refused')) return { code: 'cause.process-gone.refused' };
  }
  if (kind === 'certificate' && saw(finding, 'tls', 'expired'))
    return { code: 'cause.certificate.expired', next: 'certificate' };
  if (kind === 'partition') return partitionStatement(finding, wording);
  return { code: `cause.${kind}`, isPlain: true };
};

const NEXT: Readonly<Record<Exclude<CauseKind, UntoldKind>, string>> = {
  'process-gone': 'restart',
  frozen: 'restart',
  'host-gone': 'host',
  'cut-off': 'host',
  restart: 'logs',
  'crash-loop': 'logs',
  errors: 'logs',
  slow: 'load',
  overload: 'load',
  'clock-skew': 'clock',
  certificate: 'tls',
  dns: 'dns',
  rejected: 'address',
  'zone-outage': 'zone',
  partition: 'network',
  'one-way': 'network',
};
const WITH_HOST = ['restart', 'host'];
/** Causes that can leave a cluster healthy, so that they are reported even then. */
const QUIET: readonly CauseKind[] = ['clock-skew', 'slow', 'restart', 'certificate', 'errors'];

/** The members on each side of a partition, without monitors. The side that no monitor reaches comes first. */
const sidesOf = (cause: Cause, scope: Scope): readonly (readonly string[])[] => {
  const { subjects, others } = cause;
  return (unheardIn(cause, scope) === others ? [others, subjects] : [subjects, others]).map((side) =>
    side.filter((party) => scope.monitors.every(({ id }) => id !== party)),
  );
};

/** Nodes that failed within this time of each other are reported with a common start time. */
const AT_ONCE_MS = 15_000;

const byInstant = (findings: readonly Followed[]): (readonly Followed[])[] => {
  const groups: Followed[][] = [];
  for (const finding of findings.toSorted((a, b) => a.since - b.since)) {
    const last = groups.at(-1);
    const [first] = last ?? [];
    if (last !== undefined && first !== undefined && finding.since - first.since <= AT_ONCE_MS)
      last.push(finding);
    else groups.push([finding]);
  }
  return groups.map((group) => findings.filter((finding) => group.includes(finding)));
};

/** Groups findings that can be reported in one sentence. */
const grouped = (findings: readonly Followed[], wording: Wording): (readonly Followed[])[] =>
  [
    ...Map.groupBy(findings, (finding) => {
      const { others, place } = finding.cause;
      const { code, isOfHost } = statementOf(finding, wording);
      return [code, others.join(), isOfHost ? place : ''].join(' ');
    }).values(),
  ].flatMap(byInstant);

/** Puts confirmed causes into words. Those that share a sentence become one finding. */
export const inferencesOf = (diagnosis: Diagnosis, wording: Wording): Inference[] =>
  grouped(diagnosis, wording).flatMap((group) => {
    const { scope, nameOf, isObserved } = wording;
    const [first] = group;
    if (first === undefined || isUntold(first.cause.kind)) return [];
    const { kind, place } = first.cause;
    const sides = group.map(({ cause }) => sidesOf(cause, scope));
    const [nodes, others = []] = [[...new Set(sides.flatMap(([own = []]) => own))], sides[0]?.[1]];
    const since = Math.min(...group.map((each) => each.since));
    const params = {
      nodes: nodes.map(nameOf).join(', '),
      others: others.map(nameOf).join(', '),
      count: nodes.length,
      sinceAt: new Date(since).toISOString(),
      host: place,
      place,
    };
    const { code, next: usual = NEXT[kind], isPlain = false } = statementOf(first, wording);
    const isUnsure =
      first.certainty === 'inferred' &&
      first.confidence < SURE &&
      isPlain &&
      !nodes.every((node) => isObserved?.(node));
    const what = usual === 'network' && !showsNetwork(first) ? 'peers' : usual;
    const isOnOneHost =
      WITH_HOST.includes(what) && place !== null && group.every(({ cause }) => cause.place === place);
    // A restart would end in the same failure.
    const lacksMemory = what === 'restart' && group.some((finding) => saw(finding, 'oom', 'yes'));
    // The other side of a partition is no subject if it only misses the one that nobody hears.
    const isOfOneSide = code === 'cause.partition.unheard' || code === 'cause.partition.monitor';
    return {
      kind,
      subjects: isOfOneSide ? nodes : [...nodes, ...others],
      since,
      why: [{ code, params }, ...(isUnsure ? [message('cause.likely', { share: first.confidence })] : [])],
      next: { code: lacksMemory ? 'next.memory' : `next.${what}${isOnOneHost ? '.host' : ''}`, params },
      does: what === 'restart' ? 'restart' : 'start',
      isQuiet: QUIET.includes(kind),
      ...((kind === 'zone-outage' || (others.length > 0 && !isOfOneSide)) && { isJoint: true }),
    };
  });

/** The correction to report if the recovery revealed another cause; otherwise null. */
export const correctionOf = ({ corrected }: Ended, nameOf: Wording['nameOf']): Text | null =>
  corrected === null
    ? null
    : {
        code: `corrected.${corrected.kind}`,
        params: { nodes: corrected.subjects.map(nameOf).join(', '), count: corrected.subjects.length },
      };
