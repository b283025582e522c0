import type { Group } from '#lib/consensus/group.ts';
import { isRetried } from '#lib/consensus/view/clients/check-log.ts';
import { resultOf } from '#lib/consensus/view/clients/client-checks.ts';
import type { ProbeOutcome } from '#lib/model/clusters/node.ts';
import { CLIENT_CHECK, CLIENT_ENDPOINT, WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import { message } from '#lib/messages/message.ts';
import type { Ms } from '#lib/model/time.ts';

import { MIN_SLOWER_MS } from '../conditions/slowness.ts';
import { recordOf } from '../live.ts';
import type { ProbeRecord } from '../live.ts';
import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { NodeRegistry } from '../nodes/node-registry.ts';
import type { Output } from '../output.ts';
import { probeKey } from '../plan-endpoints.ts';
import type { SelfMonitoring } from '../self/self-monitoring.ts';
import type { Pace, Schedule } from './schedule.ts';

/** Reads what members report about themselves and their peers, and requests the probes that should follow. */
export interface MemberReports {
  take(entry: MonitoredNode, spec: ProbeSpec, answer: ProbeAnswer): void;
  /** Schedules an evaluation, if what a cluster has just read calls for one. */
  weigh(group: Group, at: Ms): void;
  /** A request had to wait for another one. */
  takeUnasked(spec: ProbeSpec, at: Ms): void;
  /** The connection of a probe was closed, or somebody waits for its next result, even if that says nothing new. */
  hurry(spec: ProbeSpec | undefined, at: Ms): void;
  paceOf(cluster: string, at: Ms): Pace;
  /** The last result of an endpoint that isn't a liveness probe. */
  last(key: string): ProbeRecord | undefined;
  /** Drops the results of all other endpoints. */
  keep(keys: ReadonlyMap<string, unknown>): void;
}

const ELECTING_POLL_MS: Ms = 200;
const REPEAT_MS: Ms = 1000;
const CLOSED: readonly ProbeOutcome[] = ['refused', 'reset'];

/** Whether an endpoint has begun or ceased to fail. */
const hasTurned = (
  before: Pick<ProbeRecord, 'outcome'> | null | undefined,
  { outcome }: ProbeAnswer,
): boolean => before != null && (before.outcome === 'ok' || before.outcome === 'slow') !== (outcome === 'ok');

/** Whether a read that the user has slowed has failed, or wasn't sent. Its next turn may be hours away. */
const hasSlowedReadFailed = ({ endpoint, calmMs }: ProbeSpec, answer: ProbeAnswer): boolean => {
  if (endpoint !== CLIENT_ENDPOINT || calmMs !== undefined || answer.outcome === 'ok') return false;
  const result = resultOf(answer);
  return result === null || isRetried(result);
};

/** @param onOtherNeeds called when other endpoints of a member can be requested, or other members are to be monitored */
export const createMemberReports = (
  output: Output,
  { nodes, groups, changed, due }: Pick<NodeRegistry, 'nodes' | 'groups' | 'changed' | 'due'>,
  schedule: Schedule<Group>,
  { awakeDuring }: Pick<SelfMonitoring, 'awakeDuring'>,
  onOtherNeeds: () => void,
): MemberReports => {
  const lastRead = new Map<string, ProbeRecord>();
  const leaderChanges = new WeakMap<Group['memory'], number>();

  const hurry: MemberReports['hurry'] = (spec, at) => {
    const group = groups.get(spec?.job ?? '');
    if (group !== undefined) schedule.hurry(group, at);
  };

  /** Compared with the heartbeat before, since a distant member is always slow. A stall of ours makes all of them late. */
  const isLate = (before: ProbeRecord | null, answer: ProbeAnswer): boolean => {
    const limitMs = (before?.rttMs ?? Infinity) + MIN_SLOWER_MS;
    return (answer.rttMs ?? 0) > limitMs && awakeDuring(answer) > limitMs;
  };

  const takeNews = (group: Group, at: Ms): void => {
    changed.add(group);
    // It may be about a peer that we don't hear.
    for (const { node } of group.plan.members) {
      const entry = nodes.get(node);
      if (entry !== undefined) entry.holdsUntil = at;
    }
  };
  const weigh: MemberReports['weigh'] = (group, at) => {
    const novelty = group.novelty();
    if (novelty === 'news') takeNews(group, at);
    else if (novelty === 'measure') schedule.expire(group, at);
    else schedule.read(group, at);
  };

  /** A member that has passed a request on to a frozen leader may never answer it, although it serves new ones. */
  const renewClientChecks = (group: Group): void => {
    const changes = group.leaderChanges();
    const known = leaderChanges.get(group.memory) ?? changes;
    leaderChanges.set(group.memory, changes);
    if (changes === known) return;
    for (const node of group.outlook()?.statedBy.keys() ?? [])
      output.request(probeKey(group.plan.id, node, CLIENT_ENDPOINT), 1, true);
  };

  /** The other members weren't asked lately. Only they can show whether this one alone fails. */
  const askOthers = ({ job, node: asked, endpoint }: ProbeSpec): void => {
    for (const { node } of groups.get(job)?.plan.members ?? []) {
      const key = probeKey(job, node, endpoint);
      if (node !== asked && lastRead.get(key)?.outcome === 'ok') output.request(key);
    }
  };

  /** @returns whether it changes what is to be probed */
  const read = (group: Group, entry: MonitoredNode, spec: ProbeSpec, answer: ProbeAnswer): boolean => {
    const departed = group.memory.departures.departed();
    const isNews = group.read(spec, answer, schedule.isResting(group, answer.monoAt));
    const novelty = group.novelty();
    renewClientChecks(group);
    const wasCalm = schedule.isCalm(group, answer.monoAt);
    // Some statuses differ each time, but those have no calm interval.
    const isElecting = group.isElecting();
    if (isNews || isElecting || (novelty === 'news' && spec.calmMs !== undefined))
      schedule.hurry(group, answer.monoAt);
    weigh(group, answer.monoAt);
    // That a member which is down fails its clients needs no confirmation.
    const isExplained = entry.decision.state === 'down' && spec.endpoint !== WRITE_ENDPOINT;
    const isFast = !schedule.isCalm(group, answer.monoAt);
    // A check that the gate holds back only repeats its failure.
    const isRedundant = answer.hold !== undefined && !isFast;
    if (group.needsRepeat(spec) && !isExplained && !isRedundant) output.request(spec.key, REPEAT_MS);
    else if (hasSlowedReadFailed(spec, answer)) output.request(spec.key, CLIENT_CHECK.calmMs);
    const { statement, later } = group.endpoints;
    const statements = statement === null ? [] : [statement, ...later];
    // Members of a calm cluster are asked for rare things at different times, so the others may know the same news.
    const repeated = isNews ? statements : wasCalm && spec.reads !== null ? [spec.reads] : [];
    if (isFast)
      for (const { node } of group.plan.members)
        if (node !== spec.node)
          for (const endpoint of repeated) output.request(probeKey(spec.job, node, endpoint));
    if (isFast && spec.reads !== null && statements.includes(spec.reads) && isElecting)
      output.request(spec.key, ELECTING_POLL_MS);
    const { id, name } = entry.runtime.plan;
    if (novelty === 'news' && group.known(id).dataLostAt === answer.monoAt) {
      const detail = { cluster: spec.job, node: id, sign: 'data' };
      const title = message('cluster.data-lost', { cluster: spec.job, node: name });
      output.emit([
        { kind: 'cluster.rebuilt', severity: 'critical', cluster: spec.job, node: id, title, detail },
      ]);
    }
    const report = group.report(id);
    if (report?.at === answer.monoAt) entry.vitals.reported(report);
    const hasDeparted = group.memory.departures.departed() !== departed;
    if (novelty !== 'news') return hasDeparted;
    const startedAt = answer.outcome === 'ok' ? group.startedAt(id) : null;
    if (startedAt !== null && entry.runtime.began(startedAt, answer.monoAt)) {
      entry.isCalm = false;
      due().include(entry);
      output.emitNode('node.restarted', 'warning', id, message('node.restarted', { node: name }), {
        incarnation: { ...entry.runtime.incarnation() },
      });
    }
    return group.hasOtherNeeds(spec.node) || hasDeparted;
  };

  return {
    take: (entry, spec, answer) => {
      const group = spec.reads === null ? undefined : groups.get(spec.job);
      entry.clock.answered(answer);
      if (group !== undefined && read(group, entry, spec, answer)) onOtherNeeds();
      if (spec.endpoint === 'liveness') {
        const before = spec.queue === undefined ? null : entry.runtime.last();
        if (hasTurned(before, answer) || isLate(before, answer)) hurry(spec, answer.monoAt);
        return;
      }
      if (hasTurned(lastRead.get(spec.key), answer)) {
        hurry(spec, answer.monoAt);
        if ((spec.isShared === true && answer.outcome === 'timeout') || hasSlowedReadFailed(spec, answer))
          askOthers(spec);
      }
      // An endpoint that stays closed isn't news: not every member offers all of them.
      const isClosed =
        CLOSED.includes(answer.outcome) && !CLOSED.includes(lastRead.get(spec.key)?.outcome ?? 'ok');
      // In place, or thousands of records a second would outlive a garbage collection.
      const record = lastRead.get(spec.key);
      if (record === undefined) lastRead.set(spec.key, recordOf(answer));
      else Object.assign(record, recordOf(answer));
      const { liveness } = entry.runtime.plan;
      if (isClosed && liveness !== null && entry.decision.state !== 'down') output.request(liveness, 1, true);
      // The last response may have arrived after the heartbeat's own connection was closed.
      if (answer.outcome === 'reset' && spec.isHeartbeatToo === true) entry.runtime.reset();
    },
    takeUnasked: (spec, at) => {
      const group = groups.get(spec.job);
      if (group !== undefined && spec.reads !== null && group.memory.gaps.takeUnsent(spec, at))
        schedule.expire(group, at);
      // At the calm pace, a read waits for its next turn, unless it is slowed: then that may be hours away.
      const canWait = spec.calmMs !== undefined && group !== undefined && schedule.isCalm(group, at);
      if (spec.target.kind === 'client' && !canWait) output.request(spec.key, REPEAT_MS);
    },
    weigh,
    hurry,
    paceOf: (cluster, at) => {
      const group = groups.get(cluster);
      if (group === undefined || !schedule.isCalm(group, at)) return 'fast';
      return group.status()?.level === 'healthy' ? 'healthy' : 'calm';
    },
    last: (key) => {
      const record = lastRead.get(key);
      return record && { ...record };
    },
    keep: (keys) => lastRead.forEach((_record, key) => keys.has(key) || lastRead.delete(key)),
  };
};
