import { randomBytes } from 'node:crypto';
import { crc32 } from 'node:zlib';

import { text } from '#lib/consensus/readings/statement.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { message } from '#lib/messages/message.ts';
import type { ClusterId, NodeId } from '#lib/model/clusters/node.ts';
import { podLookup } from '#lib/model/clusters/pod.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { ChangedSetting } from '#lib/model/evidence/clue.ts';
import type { Change, Difference } from '#lib/model/evidence/evidence.ts';
import { cut } from '#lib/model/evidence/redact.ts';
import type { Clock, Ms } from '#lib/model/time.ts';

import { questionsFor } from '../questions.ts';
import { changesBetween, differencesAmong, withoutSecretValues } from '../settings.ts';
import type { Settings } from '../settings.ts';
import { isUp } from '../subjects.ts';
import type { Asking } from './asking.ts';

const SETTINGS_MS: Ms = 600_000;
/** A member has enough to do right after its start or ours, and may not have told yet what it is. */
const SETTLING_MS: Ms = 5000;
const MAX_READS_PER_ROUND = 10;
/** A restart with another file may change hundreds. */
const MAX_EVENTS = 20;
const MAX_KEPT = 50;
const MAX_VALUE = 200;

interface Member {
  /** Monotonic. */
  dueAt: Ms;
  /** When it entered its state, by the wall clock. A member that comes back may have other settings. */
  upSince: Ms;
  /** Its version and its images, by `what` and `name` of their changes. */
  readonly software: Map<string, { readonly value: string; readonly at: Ms }>;
  /** As JSON, which takes a fraction of the memory of a map. */
  settings: { readonly json: string; readonly at: Ms; readonly version: string | null } | null;
  changed: readonly ChangedSetting[];
}

const settingsIn = (json: string): Settings => new Map(JSON.parse(json) as [string, string | number][]); // as written below

const draftOf = (cluster: ClusterId, node: NodeId, change: Change): EventDraft => {
  const { what, name, from, to } = change;
  const title =
    from === null || to === null
      ? message('member.secret-changed', { node, name })
      : message('member.changed', { node, what, name, from: from || '–', to: to || '–' });
  return { kind: 'member.changed', severity: 'info', cluster, node, title, detail: { ...change } };
};

/** Follows the versions, images and settings of members, and emits an event for each change. */
export const createChanges = (
  state: MonitorState,
  clock: Clock,
  asking: Asking,
  emit: (event: EventDraft) => void,
) => {
  const members = new Map<NodeId, Member>();
  const salt = randomBytes(4).readUInt32BE();
  const versionOf = (cluster: ClusterId, node: NodeId): string | null =>
    text(state.groups.get(cluster)?.known(node).version);

  const take = (cluster: ClusterId, node: NodeId, read: Readonly<Record<string, string>>): void => {
    const member = members.get(node);
    if (member === undefined) return;
    const settings = withoutSecretValues(read, (secret) => crc32(secret, salt));
    const [before, at, version] = [member.settings, clock.wall(), versionOf(cluster, node)];
    member.settings = { json: JSON.stringify([...settings]), at, version };
    member.dueAt = clock.mono() + SETTINGS_MS;
    if (before === null || before.json === member.settings.json) return;
    const changes = changesBetween(settingsIn(before.json), settings, before.at, before.version !== version);
    const changed = changes.map(({ name, after }) => ({ node, name, after, before: at }));
    member.changed = [...member.changed, ...changed].slice(-MAX_KEPT);
    for (const change of changes.slice(0, MAX_EVENTS)) emit(draftOf(cluster, node, change));
  };

  const note = (
    cluster: ClusterId,
    node: NodeId,
    { software }: Member,
    what: Change['what'],
    name: string,
    read: string,
  ): void => {
    const [before, value] = [software.get(`${what} ${name}`), cut(read, MAX_VALUE)];
    software.set(`${what} ${name}`, { value, at: clock.wall() });
    if (before !== undefined && before.value !== value)
      emit(draftOf(cluster, node, { what, name, from: before.value, to: value, after: before.at }));
  };

  let pods = { of: state.platform(), at: podLookup([]) };
  return {
    take,
    /** Call it every few seconds. @param isBusy whether a cluster is being inspected, which also reads its settings */
    round: (isBusy: (cluster: ClusterId) => boolean): void => {
      const [now, projection, platform] = [clock.mono(), state.projection(), state.platform()];
      if (pods.of !== platform) pods = { of: platform, at: podLookup(platform.pods) };
      for (const node of members.keys()) if (!state.nodes.has(node)) members.delete(node);
      let reads = 0;
      for (const [cluster, { plan }] of state.groups)
        for (const { node, address } of plan.adapter === null ? [] : plan.members) {
          const status = projection.nodes.get(node);
          if (status === undefined) continue;
          const upSince = Math.max(status.since, status.incarnation.startedAt ?? 0);
          const member = members.getOrInsertComputed(node, () => ({
            dueAt: now + SETTLING_MS,
            upSince,
            software: new Map(),
            settings: null,
            changed: [],
          }));
          const version = versionOf(cluster, node);
          if (version !== null) note(cluster, node, member, 'version', '', version);
          for (const [name, image] of Object.entries(pods.at(address)?.images ?? {}))
            note(cluster, node, member, 'image', name, image);
          if (!isUp(projection, node)) continue;
          // A member that flaps is asked no more often than one that is inspected.
          if (member.upSince !== upSince)
            member.dueAt = Math.min(
              member.dueAt,
              Math.max(now + SETTLING_MS, member.dueAt - 0.9 * SETTINGS_MS),
            );
          member.upSince = upSince;
          if (now < member.dueAt || reads >= MAX_READS_PER_ROUND || isBusy(cluster)) continue;
          reads += 1;
          member.dueAt = now + SETTINGS_MS;
          const questions = questionsFor(state, cluster, node).filter(({ name }) => name === 'settings');
          asking.askAll(questions, false, ([reply]) => {
            if (reply?.inspected.settings !== undefined) take(cluster, node, reply.inspected.settings);
          });
        }
    },
    changedIn: (nodes: readonly NodeId[]): ChangedSetting[] =>
      nodes.flatMap((node) => members.get(node)?.changed ?? []),
    differencesAmong: (nodes: readonly NodeId[]): Difference[] =>
      differencesAmong(
        new Map(
          nodes.flatMap((node) => {
            const json = members.get(node)?.settings?.json;
            return json === undefined ? [] : [[node, settingsIn(json)]];
          }),
        ),
      ),
  };
};
