import { hash } from 'node:crypto';

import type { Silence } from '#lib/alerting/silences/silence.ts';
import { inEnglish } from '#lib/messages/english.ts';
import { message } from '#lib/messages/message.ts';
import type { NodeId } from '#lib/model/clusters/node.ts';
import { podLookup } from '#lib/model/clusters/pod.ts';
import type { PlannedChange, PodReport } from '#lib/model/clusters/pod.ts';
import type { Text } from '#lib/model/text.ts';

import { maintainedNow, matcherOf } from './reservations.ts';
import type { ReservationsOptions } from './reservations.ts';

const ACTOR = 'kubernetes';

/** The same for every replica and after a restart, in the form of a UUID. */
const idOf = ({ namespace, name, planned }: PodReport): string =>
  hash('sha256', `${namespace}/${name}/${planned?.since}`).replace(
    /^(.{8})(.{4})(.{4})(.{4})(.{12}).*/,
    '$1-$2-$3-$4-$5',
  );

const titleOf = (pod: string, { reason, host }: PlannedChange): Text =>
  reason === 'drain'
    ? message('maintenance.drain', { pod, hosts: host })
    : message('maintenance.pod', { pod, what: reason.replaceAll('-', '_') });

/** Keeps a maintenance for each pod that Kubernetes stops on purpose, until its nodes have caught up or its time is over. */
export const createPodChanges = (options: ReservationsOptions, first: readonly PodReport[] | null) => {
  const { clock, silences, projection, advice } = options;
  /** Null: Kubernetes hasn't been read since the start, so the stored maintenances go on. */
  let pods = first;
  let queue: Promise<unknown> = Promise.resolve();

  const begin = async (pod: PodReport, nodes: readonly NodeId[]): Promise<void> => {
    const { planned, namespace, name } = pod;
    const startsAt = clock.wall();
    if (planned === null || planned.until <= startsAt || silences.silence(idOf(pod)) !== undefined) return;
    const selection = { node: nodes, host: [], rack: [], zone: [] };
    const draft = {
      matchers: [matcherOf(selection, nodes)],
      startsAt,
      endsAt: planned.until,
      createdBy: ACTOR,
      comment: '',
      title: inEnglish(titleOf(`${namespace}/${name}`, planned)),
      reservation: { selection, nodes, hosts: [], isForced: false, isReleased: false, isAutomatic: true },
    };
    await silences.edit({ id: null, newId: idOf(pod), draft, expected: null, actor: ACTOR });
    await advice().flagMaintenance([...maintainedNow(options)]);
  };

  const isOver = async (
    { id, endsAt, reservation }: Silence,
    byId: ReadonlyMap<string, PodReport>,
  ): Promise<boolean> => {
    const nodes = (reservation?.nodes ?? []).filter((node) => projection().nodes.has(node));
    if (clock.wall() >= endsAt || nodes.length === 0) return true;
    if (pods === null) return false;
    const planned = byId.get(id)?.planned;
    // Somebody may have extended it, so the pod's own time limit doesn't count.
    const podAt = podLookup(pods);
    if (nodes.some((node) => podAt(projection().nodes.get(node)?.address)?.isFailing === true)) return true;
    return planned?.isBack !== false && (await advice().progress(nodes)).waiting.length === 0;
  };

  const follow = async (): Promise<void> => {
    const changing = pods?.filter(({ planned }) => planned !== null) ?? [];
    const podAt = podLookup(changing);
    const nodes = changing.length === 0 ? [] : [...projection().nodes.values()];
    const byPod = Map.groupBy(nodes, ({ id, address = id }) => podAt(address));
    for (const [pod, own] of byPod)
      if (pod !== undefined)
        await begin(
          pod,
          own.map(({ id }) => id),
        );
    const byId = new Map(changing.map((pod) => [idOf(pod), pod]));
    for (const silence of silences.planned())
      if (
        silence.reservation?.isAutomatic === true &&
        !silence.reservation.isReleased &&
        (await isOver(silence, byId))
      )
        await silences.service.expire({ id: silence.id, expected: null, actor: ACTOR });
  };

  return {
    take: (reported: readonly PodReport[] | null): void => void (pods = reported),
    /** Begins and ends what is due. Calls wait for each other. */
    follow: (): Promise<void> => {
      const mine = queue.then(follow);
      queue = mine.catch(() => undefined);
      return mine;
    },
  };
};
export type PodChanges = ReturnType<typeof createPodChanges>;
