import { message } from '#lib/messages/message.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import type { Text, TextParam } from '#lib/model/text.ts';

import { isOwn, unheardIn } from './cause.ts';
import type { Cause, CauseKind, OwnKind, Scope } from './cause.ts';
import type { Diagnosis, Ended, Followed } from './diagnose.ts';
import type { EvidenceKind } from './evidence.ts';
import type { ChosenCause } from './explain.ts';

export interface HeadlineInput {
  /** Confirmed causes, without those in a monitor. */
  readonly diagnosis: Diagnosis;
  readonly scope: Scope;
  /** The cluster's display name. */
  readonly cluster: string;
  /** Returns a node's display name. */
  readonly nameOf: (node: string) => string;
  /** Whether several parts are known to accept writes. Only that justifies the advice to stop them. Absent: false. */
  readonly isSplit?: boolean;
  /** Whether the answers of its nodes show the fault, so that there is no doubt to state. Absent: false. */
  readonly isObserved?: boolean;
}

/** `news`: what broke, since when and why; `next`: what to do. All sentences stand alone. */
export interface Headline {
  readonly news: readonly Text[];
  readonly next: Text | null;
  /** The nodes that `next` advises to restart. */
  readonly restarts?: readonly string[];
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
const partitionStatement = (finding: ChosenCause, scope: Scope): Statement => {
  const { cause } = finding;
  const { nodes, monitors } = scope;
  const away = unheardIn(cause, scope);
  if (away === null)
    return showsNetwork(finding)
      ? { code: 'cause.partition', isPlain: true }
      : { code: 'cause.partition.members' };
  const isOfMonitors = cause.subjects.length + cause.others.length === away.length + monitors.length;
  return isOfMonitors && away.length < nodes.length
    ? { code: 'cause.partition.monitor', next: 'path' }
    : { code: 'cause.partition.unheard', next: 'silent' };
};

/** States a cause no more specifically than the evidence allows. */
const statementOf = (finding: ChosenCause, scope: Scope): Statement => {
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
  if (kind === 'partition') return partitionStatement(finding, scope);
  return { code: `cause.${kind}`, isPlain: true };
};

const NEXT: Readonly<Record<Exclude<CauseKind, OwnKind>, string>> = {
  'process-gone': 'restart',
  frozen: 'restart',
  'host-gone': 'host',
  'cut-off': 'host',
  restart: 'logs',
  'crash-loop': 'logs',
  errors: 'logs',
  slow: 'load',
  overload: 'load',
  'disk-full': 'disk',
  'clock-skew': 'clock',
  certificate: 'tls',
  dns: 'dns',
  rejected: 'address',
  'zone-outage': 'zone',
  partition: 'network',
  'one-way': 'network',
  'leader-churn': 'elections',
  'split-brain': 'rivals',
};
const WITH_HOST = ['restart', 'host'];

/** The members on each side of a partition, without monitors. The side that no monitor reaches comes first. */
const sidesOf = (cause: Cause, scope: Scope): readonly (readonly string[])[] => {
  const { subjects, others } = cause;
  return (unheardIn(cause, scope) === others ? [others, subjects] : [subjects, others]).map((side) =>
    side.filter((party) => scope.monitors.every(({ id }) => id !== party)),
  );
};

/** What must be repaired first, or a restart would end in the same failure; null: nothing is known. */
const stepBeforeRestart = (group: readonly Followed[], diagnosis: Diagnosis): MessageCode | null => {
  const stopped = group.flatMap(({ cause }) => cause.subjects);
  const isFull = ({ cause }: Followed): boolean =>
    cause.kind === 'disk-full' && cause.subjects.some((node) => stopped.includes(node));
  if (diagnosis.some(isFull)) return 'next.free-disk';
  return group.some((finding) => saw(finding, 'oom', 'yes')) ? 'next.memory' : null;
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
const grouped = (findings: readonly Followed[], scope: Scope): (readonly Followed[])[] =>
  [
    ...Map.groupBy(findings, (finding) => {
      const { others, place } = finding.cause;
      const { code, isOfHost } = statementOf(finding, scope);
      return [code, others.join(), isOfHost ? place : ''].join(' ');
    }).values(),
  ].flatMap(byInstant);

/** The headline of a cluster. Without news, nothing is known to be wrong. */
export const headlineOf = (input: HeadlineInput): Headline => {
  const { diagnosis, scope, cluster, nameOf } = input;
  const groups = grouped(diagnosis, scope);
  const paramsOf = (group: readonly Followed[]): Readonly<Record<string, TextParam>> => {
    const sides = group.map(({ cause }) => sidesOf(cause, scope));
    const nodes = [...new Set(sides.flatMap(([first = []]) => first))];
    const host = group[0]?.cause.place ?? null;
    return {
      nodes: nodes.map((node) => (node === scope.cluster ? cluster : nameOf(node))).join(', '),
      others: (sides[0]?.[1] ?? []).map(nameOf).join(', '),
      count: nodes.length,
      sinceAt: new Date(Math.min(...group.map(({ since }) => since))).toISOString(),
      host,
      place: host,
      cluster,
    };
  };
  const news = groups.flatMap((group) => {
    const [first] = group;
    if (first === undefined) return [];
    const { code, isPlain = false } = statementOf(first, scope);
    const isUnsure =
      first.certainty === 'inferred' && first.confidence < SURE && isPlain && input.isObserved !== true;
    return [
      { code, params: paramsOf(group) },
      ...(isUnsure ? [message('cause.likely', { share: first.confidence })] : []),
    ];
  });
  const nextOf = (group: readonly Followed[] | undefined): Pick<Headline, 'next' | 'restarts'> => {
    const [first] = group ?? [];
    if (group === undefined || first === undefined || isOwn(first.cause.kind)) return { next: null };
    const usual = statementOf(first, scope).next ?? NEXT[first.cause.kind];
    const what = usual === 'network' && !showsNetwork(first) ? 'peers' : usual;
    const params = paramsOf(group);
    if (what === 'rivals' && input.isSplit === true) return { next: { code: 'next.split-brain', params } };
    if (what === 'restart') {
      const restarts = group.flatMap(({ cause }) => cause.subjects);
      const step = stepBeforeRestart(group, diagnosis);
      if (step !== null) return { next: { code: step, params: { ...params, named: 'yes' } }, restarts };
    }
    const isOnOneHost = WITH_HOST.includes(what) && new Set(group.map(({ cause }) => cause.place)).size === 1;
    const next = { code: `next.${what}${isOnOneHost && params.host !== null ? '.host' : ''}`, params };
    return what === 'restart' ? { next, restarts: group.flatMap(({ cause }) => cause.subjects) } : { next };
  };
  return { news, ...nextOf(groups[0]) };
};

/** The correction to report if the recovery revealed another cause; otherwise null. */
export const correctionOf = ({ corrected }: Ended, nameOf: HeadlineInput['nameOf']): Text | null =>
  corrected === null
    ? null
    : {
        code: `corrected.${corrected.kind}`,
        params: { nodes: corrected.subjects.map(nameOf).join(', '), count: corrected.subjects.length },
      };
