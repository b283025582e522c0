import { randomUUID } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import { z } from 'zod';

import { parseHostPort } from '#lib/model/targets/host-port.ts';
import { maskQuery, SECRET } from '#lib/model/rights/secret.ts';
import { accessFor } from '#lib/model/targets/withheld-credentials.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadSettings } from '#lib/settings/load.ts';
import type { Objects } from '#lib/storage/objects.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { addedTarget, hasCredentials } from './added-target.ts';
import type { AddedTarget, NewTarget, TargetEdit } from './added-target.ts';
import { asFile, checkOf, metricsJobOf, vantageOf } from './as-file.ts';
import type { Members } from './as-file.ts';
import { mergedCheck } from './check-settings.ts';
import { targetDependencyProblem, withDependenciesOf } from './dependencies.ts';
import type { PrometheusTarget } from './prometheus.ts';
import { detectionOf, mergedSensitivity } from './sensitivity-settings.ts';
import { settingsProblem } from './settings-problem.ts';
import { mergedClientChecks, readCheckOf, writeCheckOf } from './client-check-settings.ts';

export interface ListedTarget extends AddedTarget {
  /** Why it isn't monitored, or only in part; null if it is. */
  readonly error: string | null;
}

/** A target can't be monitored. The message is for the user who added it. */
export class TargetRejected extends Error {
  readonly code = 'conflict';
}

const UNREAD =
  'its list of targets can’t be read, so the last one is used; check that it runs, and its credentials';
/** Stands for the file in the problems of a configuration. */
const SOURCE = 'added targets';

interface OwnConfig {
  /** Null if none of the targets is valid. */
  readonly config: Config | null;
  /** Why targets were left out, by target id. */
  readonly errors: ReadonlyMap<string, string>;
}

/** Converts the targets to a configuration. An invalid target doesn't affect the others. */
const configOf = (targets: readonly AddedTarget[], members?: Members): OwnConfig => {
  const load = (some: readonly AddedTarget[]) =>
    loadSettings(
      asFile(
        some.filter(({ isPaused }) => isPaused !== true),
        members,
      ),
      SOURCE,
    );
  const whole = load(targets);
  if (whole.ok) return { config: whole.config, errors: new Map() };
  const errors = new Map<string, string>();
  let config: Config | null = null;
  const good: AddedTarget[] = [];
  for (const target of targets) {
    const loaded = load([...good, target]);
    if (loaded.ok) {
      good.push(target);
      config = loaded.config;
    } else {
      const address = parseHostPort(target.address); // the loader's message would refer to a generated file
      errors.set(
        target.id,
        address.ok ? loaded.problems.map((problem) => problem.message).join('; ') : address.error,
      );
    }
  }
  return { config, errors };
};

/** The scrape of a cluster's members has the cluster's credentials, which their metrics may not expect. */
const withheldFromMembers = (
  scrapes: Config['scrapes'],
  targets: readonly AddedTarget[],
): Config['scrapes'] =>
  scrapes.map((job) => {
    const cluster = targets.find((each) => each.keepMetrics === true && metricsJobOf(each) === job.name);
    return cluster === undefined
      ? job
      : { ...job, access: accessFor(systemOf(cluster.kind)?.expects, job.access) };
  });

const errorOf = ({ id, leftOut = [] }: AddedTarget, { errors }: OwnConfig): string | null =>
  errors.get(id) ?? (leftOut.length === 0 ? null : `left out of its targets: ${leftOut.join('; ')}`);

/** Targets of one name share their settings, so a new address must not get the secrets of another. */
const sameKindAndPlace = (a: NewTarget, b: AddedTarget): boolean =>
  a.kind === b.kind &&
  a.scheme === b.scheme &&
  a.path === b.path &&
  isDeepStrictEqual(vantageOf(a), vantageOf(b)) &&
  a.intervalMs === b.intervalMs &&
  isDeepStrictEqual(checkOf(a), checkOf(b)) &&
  isDeepStrictEqual(readCheckOf(a), readCheckOf(b)) &&
  isDeepStrictEqual(writeCheckOf(a), writeCheckOf(b)) &&
  isDeepStrictEqual(a.credentials ?? {}, b.credentials ?? {});

/** @throws TargetRejected if a stored secret would go to another address */
const edited = (known: AddedTarget, edit: TargetEdit): AddedTarget => {
  const {
    name = known.name,
    address = known.address,
    scheme = known.scheme,
    path: given = maskQuery(known.path),
  } = edit;
  const { credentials = known.credentials, isPaused = known.isPaused } = edit;
  const isMoved = address !== known.address || scheme !== known.scheme || given !== maskQuery(known.path);
  if (
    isMoved &&
    ([SECRET, encodeURI(SECRET)].some((mask) => given.includes(mask)) ||
      (hasCredentials(known) && edit.credentials === undefined))
  )
    throw new TargetRejected('secrets aren’t sent to a changed address; enter them again');
  const isOtherWrite = !isDeepStrictEqual(edit.writeRequest ?? known.writeRequest, known.writeRequest);
  if (isOtherWrite && hasCredentials(known) && edit.credentials === undefined)
    throw new TargetRejected('secrets aren’t sent with a changed request; enter them again');
  return {
    ...known,
    name,
    address,
    scheme,
    path: isMoved ? given : known.path,
    credentials,
    ...mergedCheck(known, edit),
    ...mergedSensitivity(known, edit),
    ...mergedClientChecks(known, edit),
    intervalMs: edit.intervalMs ?? known.intervalMs,
    zone: edit.zone ?? known.zone,
    observers: edit.observers ?? known.observers,
    via: edit.via ?? known.via,
    dependsOn: edit.dependsOn ?? known.dependsOn,
    keepMetrics: edit.keepMetrics ?? known.keepMetrics,
    isPaused,
  };
};

/** The targets added in the UI. They are available before any thread starts. */
export const openAddedTargets = (objects: Objects, now: () => Ms) => {
  const stored = objects.collection<AddedTarget>({
    name: 'target',
    schema: addedTarget,
    idOf: ({ id }) => id,
  });
  objects.importFile('watched.json', z.array(addedTarget), (all) => stored.put(...all));
  const members = new Map<string, readonly string[]>();
  const convert = () => ({ of: stored.all(), own: configOf(stored.all(), members) });
  let cached = convert();
  /** Cached, since every request needs it. */
  const own = (): OwnConfig => {
    if (cached.of !== stored.all()) cached = convert();
    return cached.own;
  };
  const unread = new Set<string>();
  /** @throws TargetRejected if the target with this id is invalid */
  const save = (next: readonly AddedTarget[], id: string | null): void => {
    const error = id === null ? undefined : configOf(next).errors.get(id);
    if (error !== undefined) throw new TargetRejected(error);
    stored.replace(next);
  };
  const refuse = (target: NewTarget, to: Config, among = stored.all()): void => {
    const problem = settingsProblem(target, to.detection) ?? targetDependencyProblem(target, among, to);
    if (problem !== null) throw new TargetRejected(problem);
    const names = [...to.clusters, ...to.heartbeats, ...to.scrapes].map((each) => each.name);
    const others = among.filter((each) => each.name === target.name);
    if (names.includes(target.name))
      throw new TargetRejected(`the configuration file already has a "${target.name}"; give another name`);
    if (target.keepMetrics === true && names.includes(metricsJobOf(target)))
      throw new TargetRejected(
        `the configuration file already has the job "${metricsJobOf(target)}"; give another name`,
      );
    if (others.some((each) => each.address === target.address && sameKindAndPlace(target, each)))
      throw new TargetRejected(`${target.address} is already monitored as "${target.name}"`);
    if (others.some((each) => target.kind === 'prometheus' || !sameKindAndPlace(target, each)))
      throw new TargetRejected(`"${target.name}" watches something else; give another name`);
    if (others.some((each) => !isDeepStrictEqual(detectionOf(each), detectionOf(target))))
      throw new TargetRejected(
        `the targets of "${target.name}" share another sensitivity; use theirs, or give another name`,
      );
  };
  return {
    list: (): readonly ListedTarget[] =>
      stored
        .all()
        .map((target) => ({ ...target, error: unread.has(target.id) ? UNREAD : errorOf(target, own()) })),
    /** Notes whether a Prometheus server listed its targets when it was last asked. */
    noteReading: (id: string, isRead: boolean): void => void (isRead ? unread.delete(id) : unread.add(id)),
    /** Notes the addresses of a cluster's members. @returns whether they have changed */
    noteMembers: (cluster: string, addresses: readonly string[]): boolean => {
      if (isDeepStrictEqual(members.get(cluster), addresses)) return false;
      members.set(cluster, addresses);
      cached = convert();
      return true;
    },
    /** @throws TargetRejected if the name is taken, the target is already monitored, or its address is invalid */
    add: objects.transaction((target: NewTarget, to: Config): AddedTarget => {
      const sibling = stored.all().find(({ name }) => name === target.name);
      const { intervalMs = sibling?.intervalMs } = target;
      const added = {
        ...vantageOf(sibling ?? {}),
        ...(sibling?.dependsOn && { dependsOn: sibling.dependsOn }),
        ...(sibling?.keepMetrics === true && { keepMetrics: true }),
        ...target,
        ...mergedClientChecks(sibling ?? {}, target),
        ...(detectionOf(sibling ?? {}) === undefined ? {} : mergedSensitivity(sibling ?? {}, target)),
        ...(intervalMs === undefined ? {} : { intervalMs }),
        id: randomUUID().slice(0, 8),
        addedAt: now(),
      };
      refuse(added, to);
      const next = [...stored.all(), added];
      save(next, added.id);
      return added;
    }),
    /**
     * Changes a target. Its credentials, interval, observers, dependencies, conditions, client checks and sensitivity also apply to the others of its name.
     * @returns null if there is no such target
     * @throws TargetRejected
     */
    edit: objects.transaction(
      (id: string, edit: TargetEdit, to: Config): { before: AddedTarget; after: AddedTarget } | null => {
        const before = stored.all().find((target) => target.id === id);
        if (before === undefined) return null;
        const after = edited(before, edit);
        const { name, credentials, intervalMs, observers, via, dependsOn, keepMetrics } = after;
        const next = stored.all().map((each) =>
          each === before
            ? after
            : each.name === name && name === before.name
              ? {
                  ...each,
                  credentials,
                  intervalMs,
                  observers,
                  via,
                  dependsOn,
                  keepMetrics,
                  ...mergedCheck(each, edit),
                  ...mergedSensitivity(each, edit),
                  ...mergedClientChecks(each, edit),
                }
              : each,
        );
        refuse(
          after,
          to,
          next.filter((each) => each !== after),
        );
        // A paused target isn't part of the configuration, which would hide its errors until it is resumed.
        const error = configOf([{ ...after, isPaused: false, targets: [] }]).errors.get(id);
        if (error !== undefined) throw new TargetRejected(error);
        // Its new credentials aren't meant for the members at its former address.
        if (after.address !== before.address || name !== before.name) members.delete(before.name);
        save(next, id);
        return { before, after };
      },
    ),
    /** Brings back a removed target. @throws TargetRejected */
    restore: objects.transaction((target: AddedTarget, to: Config): void => {
      refuse(target, to);
      save([...stored.all(), target], target.id);
    }),
    /**
     * Replaces the scrape targets of a Prometheus server.
     * @returns whether they differ from the previous ones
     * @throws TargetRejected if they can't be scraped here; the previous ones stay
     */
    retarget: objects.transaction(
      (id: string, listed: readonly PrometheusTarget[], leftOut: readonly string[] = []): boolean => {
        const known = stored.all().find((target) => target.id === id);
        if (known === undefined) return false;
        const isOther = JSON.stringify(known.targets) !== JSON.stringify(listed);
        if (!isOther && JSON.stringify(known.leftOut ?? []) === JSON.stringify(leftOut)) return false;
        const next = stored
          .all()
          .map((target) => (target === known ? { ...known, targets: listed, leftOut } : target));
        save(next, id);
        return isOther;
      },
    ),
    /** @returns null if there is no such target */
    remove: objects.transaction((id: string): AddedTarget | null => {
      const removed = stored.all().find((target) => target.id === id);
      if (removed === undefined) return null;
      members.delete(removed.name);
      save(
        stored.all().filter((target) => target !== removed),
        null,
      );
      return removed;
    }),
    /** Adds these targets to a configuration. */
    beside: (config: Config): Config => {
      const added = own().config;
      if (stored.all().length === 0 || added === null) return config;
      return {
        ...config,
        clusters: [...config.clusters, ...withDependenciesOf(added.clusters, stored.all())],
        heartbeats: [...config.heartbeats, ...withDependenciesOf(added.heartbeats, stored.all())],
        scrapes: [...config.scrapes, ...withheldFromMembers(added.scrapes, stored.all())],
      };
    },
  };
};

export type AddedTargets = ReturnType<typeof openAddedTargets>;
