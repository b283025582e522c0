import type { LabelMatcher } from '#lib/alerting/notify/matcher.ts';
import { maintainedNodes } from '#lib/alerting/silences/maintenance.ts';
import type { Silences } from '#lib/alerting/silences/service/silences.ts';
import { isOverdue } from '#lib/alerting/silences/silence.ts';
import type { Silence } from '#lib/alerting/silences/silence.ts';
import type { Projection } from '#lib/events/projection.ts';
import { escapeRegex } from '#lib/model/alerts/silence-matchers.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { SELECTOR_KINDS } from '#lib/model/clusters/selection.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { refusal } from '#lib/model/refusal.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Remote } from '#lib/runtime/rpc.ts';

import type { StopAnswer } from '../ok-to-stop.ts';
import type { Progress } from '../progress.ts';
import type { RestartPlan } from '../restart-plan.ts';
import type { Advice } from './advice.ts';
import type { Holds } from './holds.ts';

export interface MaintenanceRequest extends Pick<
  Silence,
  'id' | 'endsAt' | 'createdBy' | 'comment' | 'title'
> {
  readonly selection: NodeSelection;
  readonly force: boolean;
  /** Replaces `endsAt`, so that the wait for readings doesn't shorten it. */
  readonly forMs?: Ms | undefined;
  readonly isHeld?: boolean | undefined;
  readonly askedAgoMs?: Ms | undefined;
}

export interface ListedMaintenance extends Silence {
  readonly nodes: readonly NodeId[];
}

export interface MaintenanceService {
  /** @param askedAgoMs since the question was first asked; absent: 0 */
  okToStop(selection: NodeSelection, askedAgoMs?: Ms): Promise<StopAnswer>;
  restartPlan(cluster: string): Promise<RestartPlan>;
  /** Checks and reserves in one step. Repeating it changes nothing. @returns why it didn't begin; null: it did */
  begin(request: MaintenanceRequest): Promise<StopAnswer | null>;
  /** Renews the hold on its nodes. @throws `conflict` if it has ended, or began without a hold */
  hold(id: string): void;
  end(id: string, actor: string): Promise<void>;
  /** Those that are planned, under way or overdue. */
  list(): ListedMaintenance[];
  /** @throws `not-found` */
  get(id: string): ListedMaintenance;
  progress(id: string): Promise<Progress>;
}

export interface ReservationsOptions {
  readonly clock: Clock;
  readonly silences: Silences;
  readonly holds: Holds;
  readonly projection: () => Projection;
  readonly advice: () => Remote<Advice>;
}

/** A pod leaves its maintenance this long before its alert is sent, so that the message has Kubernetes's cause. */
const HANDOVER_MS: Ms = 3000;

/** Shows a selection among the silences. */
export const matcherOf = (selection: NodeSelection, nodes: readonly NodeId[]): LabelMatcher => {
  const [kind = 'node', other] = SELECTOR_KINDS.filter((each) => selection[each].length > 0);
  const name = other === undefined ? kind : 'node';
  const values = name === 'node' ? nodes : selection[name];
  return values.length === 1
    ? { name, op: '=', value: values.join('') }
    : {
        name,
        op: '=~',
        value: values.map(escapeRegex).join('|'),
      };
};

/** The nodes in maintenance. A reservation counts from when it is stored, even if the clock is set back. */
export const maintainedNow = ({ clock, silences, projection }: ReservationsOptions): Set<NodeId> => {
  const at = clock.wall();
  const holds = ({ startsAt, endsAt, reservation }: Silence): boolean =>
    at < endsAt - (reservation?.isAutomatic === true ? HANDOVER_MS : 0) &&
    (reservation === undefined ? at >= startsAt : !reservation.isReleased);
  return new Set(
    silences
      .planned()
      .filter(holds)
      .flatMap((each) => maintainedNodes(each, projection())),
  );
};

/** An answer that has waited longer for the disk is no longer about now. */
const ANSWER_MS: Ms = 2000;

/** Maintenances are stored as silences. Only the leader of replicas stores anything, so one queue orders all callers. */
export const createReservations = (options: ReservationsOptions): MaintenanceService => {
  const { clock, silences, holds, projection, advice } = options;
  let queue: Promise<unknown> = Promise.resolve();

  /** The nodes that may stop at any moment. */
  const reserved = (): Set<NodeId> =>
    maintainedNow(options).union(
      new Set(holds.among(silences.planned()).flatMap((each) => listed(each).nodes)),
    );
  const ask = async (selection: NodeSelection, askedAt: Ms): Promise<StopAnswer> => {
    const before = reserved();
    const found = await advice().okToStop(selection, before, clock.mono() - askedAt);
    // Others may have reserved nodes while it waited for readings.
    return reserved().isSubsetOf(before) ? found : ask(selection, askedAt);
  };
  /** The caller may stop its nodes at once. If this fails, `runMaintenance` flags them. */
  const flag = (): Promise<void> =>
    advice()
      .flagMaintenance([...maintainedNow(options)])
      .catch(() => undefined);
  const listed = (silence: Silence): ListedMaintenance => ({
    ...silence,
    nodes: maintainedNodes(silence, projection()),
  });
  const get = (id: string): ListedMaintenance => {
    const found = silences.planned().find((each) => each.id === id);
    if (found === undefined) throw refusal('not-found', `no maintenance has the id "${id}"`);
    return listed(found);
  };
  /** @throws `conflict` if the id belongs to something else */
  const isRepeated = ({ id, selection }: MaintenanceRequest): boolean => {
    const known = silences.silence(id);
    if (known === undefined) return false;
    const isSame = SELECTOR_KINDS.every(
      (kind) => known.reservation?.selection[kind].join('\n') === selection[kind].join('\n'),
    );
    if (isSame && clock.wall() < known.endsAt) return true;
    throw refusal('conflict', `the id "${id}" was used before; choose another, or leave it out`);
  };

  const begin = async (request: MaintenanceRequest, askedAt: Ms): Promise<StopAnswer | null> => {
    if (isRepeated(request)) return null;
    const { id, selection, force, isHeld, forMs, ...rest } = request;
    const maintained = reserved();
    const checked = await advice().okToStop(selection, maintained, clock.mono() - askedAt);
    const answeredAt = clock.mono();
    const { answer, nodes, hosts } = checked;
    if (answer !== 'yes' && !force) return checked;
    const reservation = { selection, nodes, hosts, isHeld, isForced: answer !== 'yes', isReleased: false };
    const startsAt = clock.wall();
    const endsAt = forMs === undefined ? rest.endsAt : startsAt + forMs;
    const draft = { ...rest, startsAt, endsAt, matchers: [matcherOf(selection, nodes)], reservation };
    const checkAgain = (): void => {
      // A planned silence, or a reservation that a slow disk has stored late, may have come in between.
      if (!reserved().isSubsetOf(maintained) || clock.mono() - answeredAt > ANSWER_MS)
        throw refusal('unavailable', 'nothing was reserved: the check is out of date; try again');
    };
    const edit = { id: null, newId: id, draft, expected: null, actor: rest.createdBy };
    await silences.edit(edit, force ? undefined : checkAgain);
    await flag();
    return null;
  };

  return {
    okToStop: (selection, askedAgoMs = 0) => ask(selection, clock.mono() - askedAgoMs),
    restartPlan: (cluster) => advice().restartPlan(cluster, reserved()),
    hold: (id) => {
      const found = get(id);
      if (found.reservation?.isHeld !== true || found.reservation.isReleased)
        throw refusal('conflict', 'this maintenance has ended, or began without "hold"; begin another');
      holds.renew(found);
    },
    begin: async ({ askedAgoMs = 0, ...request }) => {
      const askedAt = request.force ? -Infinity : clock.mono() - askedAgoMs;
      // Callers wait for their readings side by side, not in the queue.
      if (!isRepeated(request)) await ask(request.selection, askedAt);
      const mine = queue.then(() => begin(request, askedAt));
      queue = mine.catch(() => undefined);
      return mine;
    },
    end: async (id, actor) => {
      await silences.service.expire({ id: get(id).id, expected: null, actor });
      await flag();
    },
    list: () =>
      silences
        .planned()
        .filter((each) => clock.wall() < each.endsAt || isOverdue(each, clock.wall()))
        .map(listed)
        .filter(({ nodes }) => nodes.length > 0),
    get,
    progress: (id) => advice().progress(get(id).nodes),
  };
};
