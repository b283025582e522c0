import type { Group } from '#lib/consensus/group.ts';
import type { ProbeOutcome } from '#lib/model/clusters/node.ts';
import { WRITE_ENDPOINT } from '#lib/model/targets/client-check.ts';
import type { ProbeAnswer, ProbeSpec } from '#lib/model/targets/probe.ts';
import { message } from '#lib/messages/message.ts';
import type { Ms } from '#lib/model/time.ts';

import { recordOf } from '../live.ts';
import type { ProbeRecord } from '../live.ts';
import type { MonitoredNode } from '../nodes/monitored-node.ts';
import type { NodeRegistry } from '../nodes/node-registry.ts';
import type { Output } from '../output.ts';
import { probeKey } from '../plan.ts';
import type { Schedule } from './schedule.ts';

/** Reads what members report about themselves and their peers, and requests the probes that should follow. */
export interface MemberReports {
  /** @returns whether other endpoints of the member can be requested now, or other members are to be monitored */
  take(entry: MonitoredNode, spec: ProbeSpec, answer: ProbeAnswer): boolean;
  /** Somebody waits for the next result of a probe, even if it says nothing new. */
  expect(spec: ProbeSpec | undefined, at: Ms): void;
  /** The last result of an endpoint that isn't a liveness probe. */
  last(key: string): ProbeRecord | undefined;
  /** Drops the results of all other endpoints. */
  keep(keys: ReadonlyMap<string, unknown>): void;
}

const ELECTING_POLL_MS: Ms = 200;
const REPEAT_MS: Ms = 1000;
const CLOSED: readonly ProbeOutcome[] = ['refused', 'reset'];

export const createMemberReports = (
  output: Output,
  { groups, changed }: Pick<NodeRegistry, 'groups' | 'changed'>,
  schedule: Schedule<Group>,
): MemberReports => {
  const lastRead = new Map<string, ProbeRecord>();

  const read = (entry: MonitoredNode, spec: ProbeSpec, answer: ProbeAnswer): boolean => {
    const group = groups.get(spec.job);
    if (group === undefined) return false;
    const departed = group.memory.departures.departed();
    const isNews = group.read(spec, answer);
    const novelty = group.novelty();
    if (novelty === 'news') schedule.unsettle(group, answer.monoAt);
    if (novelty === 'routine' && spec.endpoint !== WRITE_ENDPOINT) schedule.read(group, answer.monoAt);
    else changed.add(group);
    if (group.needsRepeat(spec)) output.request(spec.key, REPEAT_MS);
    const { statement, later } = group.endpoints;
    const statements = statement === null ? [] : [statement, ...later];
    if (isNews)
      for (const { node } of group.plan.members)
        if (node !== spec.node)
          for (const endpoint of statements) output.request(probeKey(spec.job, node, endpoint));
    if (spec.reads !== null && statements.includes(spec.reads) && group.isElecting())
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
    if (startedAt !== null && entry.runtime.began(startedAt, answer.monoAt))
      output.emitNode('node.restarted', 'warning', id, message('node.restarted', { node: name }), {
        incarnation: { ...entry.runtime.incarnation() },
      });
    return group.hasOtherNeeds(spec.node) || hasDeparted;
  };

  return {
    take: (entry, spec, answer) => {
      entry.clock.answered(answer);
      const isOther = spec.reads !== null && read(entry, spec, answer);
      if (spec.endpoint === 'liveness') return isOther;
      // An endpoint that stays closed isn't news: not every member offers all of them.
      const isClosed =
        CLOSED.includes(answer.outcome) && !CLOSED.includes(lastRead.get(spec.key)?.outcome ?? 'ok');
      lastRead.set(spec.key, recordOf(answer));
      const { liveness } = entry.runtime.plan;
      if (isClosed && liveness !== null && entry.decision.state !== 'down') output.request(liveness, 1, true);
      return isOther;
    },
    expect: (spec, at) => {
      const group = groups.get(spec?.job ?? '');
      if (group !== undefined) schedule.unsettle(group, at);
    },
    last: (key) => lastRead.get(key),
    keep: (keys) => lastRead.forEach((_record, key) => keys.has(key) || lastRead.delete(key)),
  };
};
