import type { Input } from '#lib/detection/machine.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { allTroubles } from '#lib/diagnosis/troubles/troubles.ts';
import { message } from '#lib/messages/message.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import type { JsonObject } from '#lib/model/event.ts';
import { NO_CLUES } from '#lib/model/evidence/clue.ts';
import type { Answer, Found } from '#lib/model/evidence/evidence.ts';
import type { Ms } from '#lib/model/time.ts';

import { Case } from '../case.ts';
import { worstGroupsOf } from '../groups.ts';
import { NEW_MS, USUAL_MS } from '../logged.ts';
import type { MemberLog } from '../logged.ts';
import { LOOK_MS, nextLookAt, nextReadAt } from '../pace.ts';
import { questionsFor } from '../questions.ts';
import type { Reply } from '../questions.ts';
import { isUnreadable, isUp, peersOf, subjectsOf } from '../subjects.ts';
import { successionOf } from '../succession.ts';
import { withTelling } from '../telling.ts';
import { wordingsIn } from '../wordings.ts';
import type { LogRequest } from '../wordings.ts';
import { createAsking } from './asking.ts';
import type { AskingOptions } from './asking.ts';
import { createChanges } from './changes.ts';

/** Reads the logs of members from sources other than themselves. It always calls back, with nothing if there is no source. */
export type ReadLogs = (requests: readonly LogRequest[], done: (logs: readonly MemberLog[]) => void) => void;

export interface InspectorOptions extends AskingOptions {
  readonly state: MonitorState;
  readonly step: (input: Input) => unknown;
  readonly readLogs: ReadLogs | undefined;
}

const ROUND_MS: Ms = 1000;
/** When a thousand clusters fail at once, their heartbeats come first. */
const MAX_AT_ONCE = 4;

/** Looks closer at the clusters in trouble: it inspects their members, reads their logs, and stores what it finds. */
export const createInspector = (options: InspectorOptions) => {
  const { state, clock, step, readLogs } = options;
  const asking = createAsking(options);
  const changes = createChanges(state, clock, asking, (event) => step({ kind: 'event', event, actor: null }));
  const cases = new Map<ClusterId, Case>();
  const [looking, reading] = [new Set<ClusterId>(), new Set<ClusterId>()];
  const statusOf = (cluster: ClusterId) => state.projection().clusters.get(cluster);

  const logRequestOf = (cluster: ClusterId, node: NodeId, own: Case): LogRequest => {
    const [plan, to] = [state.groups.get(cluster)?.plan, clock.wall()];
    const address = state.nodes.get(node)?.runtime.plan.address ?? null;
    const peers = plan === undefined ? [] : peersOf(plan, node);
    return { node, address, from: to - USUAL_MS - NEW_MS, to, skipped: own.earlier(), peers };
  };

  const tell = (cluster: ClusterId, own: Case): void => {
    const status = statusOf(cluster);
    if (status === undefined || own.since === null) return;
    const clues = { faults: own.faults(state.projection()), changes: changes.changedIn(subjectsOf(status)) };
    step({ kind: 'clues', cluster, clues });
  };

  /** @param more what a look has found, which is stored in any case */
  const store = (cluster: ClusterId, own: Case, more?: Found, actor: string | null = null): void => {
    const status = statusOf(cluster);
    const news =
      status === undefined || own.since === null
        ? null
        : own.news(status, subjectsOf(status), more !== undefined);
    if (news === null && more === undefined) return;
    const title = message('evidence.found', { cluster });
    const detail = JSON.parse(JSON.stringify({ ...news, ...more })) as JsonObject; // JSON values only
    step({
      kind: 'event',
      event: { kind: 'evidence.found', severity: 'info', cluster, node: null, title, detail },
      actor,
    });
  };

  const take = (cluster: ClusterId, node: NodeId, own: Case, replies: readonly Reply[]): void => {
    for (const { inspected } of replies) {
      if (inspected.settings !== undefined) changes.take(cluster, node, inspected.settings);
      if (inspected.lines !== undefined && own.since !== null)
        own.takeLog({
          node,
          source: 'system',
          wordings: wordingsIn(inspected.lines, logRequestOf(cluster, node, own)),
        });
    }
    const at = clock.wall();
    const clues = replies.flatMap(({ inspected: { fault } }) =>
      fault === undefined ? [] : { node, fault, firstAt: at, lastAt: at },
    );
    if (own.since !== null) own.takeSampled(node, clues);
    tell(cluster, own);
  };

  const look = (cluster: ClusterId, own: Case, by: { readonly actor: string | null } | null): void => {
    const [status, group, projection] = [statusOf(cluster), state.groups.get(cluster), state.projection()];
    if (status === undefined || group === undefined) return;
    Object.assign(own, { looks: own.looks + 1, lookedAt: clock.mono(), hasNews: false });
    looking.add(cluster);
    const subjects = subjectsOf(status);
    const asked = subjects.filter((node) => isUp(projection, node));
    const spokesman = asked.find((node) => node === status.leader?.node) ?? asked[0];
    const succession = successionOf(group, (node) => isUp(projection, node));
    const groups = spokesman === undefined ? [] : worstGroupsOf(group, spokesman);
    const answers = new Map<NodeId, Answer[]>();
    const finish = (): void => {
      looking.delete(cluster);
      const all = [...groups, ...asked.flatMap((node) => answers.get(node) ?? [])];
      store(
        cluster,
        own,
        {
          answers: withTelling(all, statusOf(cluster) ?? status),
          succession,
          differences: changes.differencesAmong(subjects),
        },
        by?.actor,
      );
    };
    if (asked.length === 0) return finish();
    for (const node of asked) {
      const questions = questionsFor(state, cluster, node).filter(
        ({ inspection }) => inspection.ofCluster !== true || node === spokesman,
      );
      asking.askAll(questions, by !== null, (replies) => {
        take(cluster, node, own, replies);
        // Settings and lines are shown in other forms, and what has no rows says nothing.
        const shown = replies.filter(
          ({ answer }) => answer.outcome !== 'answered' || Number(answer.table?.rows.length) > 0,
        );
        answers.set(
          node,
          shown.map(({ answer }) => answer),
        );
        if (answers.size === asked.length) finish();
      });
    }
  };

  const read = (cluster: ClusterId, own: Case): void => {
    const status = statusOf(cluster);
    Object.assign(own, { reads: own.reads + 1, readAt: clock.mono() });
    // A verdict may have come to name a setting since the last look.
    store(cluster, own);
    if (status === undefined || readLogs === undefined) return;
    reading.add(cluster);
    readLogs(
      subjectsOf(status).map((node) => logRequestOf(cluster, node, own)),
      (logs) => {
        reading.delete(cluster);
        if (own.since === null || logs.length === 0) return;
        for (const log of logs) own.takeLog(log);
        tell(cluster, own);
        store(cluster, own);
      },
    );
  };

  const round = (now: Ms): void => {
    const troubles = Map.groupBy(allTroubles(state.projection(), clock.wall()), ({ cluster }) => cluster?.id);
    for (const [cluster, own] of cases) {
      if (troubles.has(cluster)) continue;
      // A cluster that can't be read for a moment is in the same trouble afterwards.
      if (own.since !== null && (statusOf(cluster)?.level ?? 'healthy') !== 'healthy') continue;
      if (own.since !== null) step({ kind: 'clues', cluster, clues: NO_CLUES });
      if (own.end(clock.wall())) cases.delete(cluster);
    }
    for (const status of state.projection().clusters.values()) {
      const trouble = troubles.get(status.id)?.[0];
      // Members that can't be read are asked nothing more, but their logs may say why.
      if (trouble === undefined && !isUnreadable(status)) continue;
      const own = cases.getOrInsertComputed(status.id, () => new Case());
      own.follow(status, (trouble ?? status).since);
      if (reading.size < MAX_AT_ONCE && !reading.has(status.id) && now >= nextReadAt(own))
        read(status.id, own);
      if (
        trouble !== undefined &&
        looking.size < MAX_AT_ONCE &&
        !looking.has(status.id) &&
        now >= nextLookAt(own)
      )
        look(status.id, own, null);
    }
    changes.round((cluster) => looking.has(cluster));
    asking.prune();
  };

  let roundAt = -Infinity;
  return {
    turn: (now: Ms): void => {
      asking.turn();
      if (now - roundAt < ROUND_MS) return;
      roundAt = now;
      round(now);
    },
    /** @returns how long it is until the first of these clusters may be asked again; 0: one is being asked now */
    lookAgain: (clusters: readonly ClusterId[], actor: string | null): Ms | null => {
      // The trouble may be younger than the last round.
      round(clock.mono());
      const waits = clusters.flatMap((cluster) => {
        const own = cases.get(cluster);
        if (own?.since == null) return [];
        const waitMs = Math.max(0, own.lookedAt + LOOK_MS - clock.mono());
        if (waitMs > 0 || looking.has(cluster) || looking.size >= 2 * MAX_AT_ONCE) return waitMs;
        own.reads = 0;
        look(cluster, own, { actor });
        return 0;
      });
      return waits.length === 0 ? null : Math.min(...waits);
    },
    close: asking.close,
  };
};
