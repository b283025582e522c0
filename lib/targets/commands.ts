import { LRUCache } from 'lru-cache';

import { maskQuery } from '#lib/model/rights/secret.ts';
import { message } from '#lib/messages/message.ts';
import type { TargetUrl } from '#lib/model/targets/target-url.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';

import type { Config } from '#lib/settings/config.ts';
import type { MainEvent } from '#lib/events/main-event.ts';
import { refusal } from '#lib/model/refusal.ts';
import { titleIn } from '#lib/model/titles.ts';
import type { TitleStore } from '#lib/titles/titles.ts';
import { accessOf } from './credentials.ts';
import type { Credentials } from './credentials.ts';
import { readGrafanaRules } from './grafana-rules.ts';
import { probeAddress, parseAddress } from './probe-address.ts';
import type { AddressReport } from './address-report.ts';
import { readPrometheus } from './prometheus.ts';
import { readPrometheusRules } from './prometheus-rules.ts';
import { TargetRejected } from './added-targets.ts';
import type { AddedTarget, TargetEdit } from './added-target.ts';
import type { ListedTarget, AddedTargets } from './added-targets.ts';

export interface TargetOptions {
  readonly added: AddedTargets;
  readonly titles: Pick<TitleStore, 'naming' | 'set'>;
  readonly connector: Connector;
  /** The configuration without these targets. */
  readonly given: () => Config;
  /** Applies the current configuration to all threads. */
  readonly configure: () => void;
  readonly record: (event: MainEvent) => void;
  /** Monotonic. */
  readonly now: () => Ms;
}

/** The title isn't part of a target: it belongs to its name. Absent: it stays. */
interface Titled {
  readonly title?: string | undefined;
}

const UNDO_MS: Ms = 600_000;

const httpUrlOf = (text: string): URL | null => {
  const url = parseAddress(text);
  return url === null ? null : new URL(`${url.scheme}://${url.address}${url.path}`);
};

/** API operations on targets that aren't in a configuration file. */
export const createTargetCommands = (options: TargetOptions) => {
  const { added, titles, connector, now } = options;
  /** Only in memory, so that the secrets of a removed target leave the disk at once. */
  const undoable = new LRUCache<string, AddedTarget>({ max: 100, ttl: UNDO_MS });
  const emit = (variant: 'added' | 'removed', target: AddedTarget, actor: string | null): void => {
    if (target.isPaused === true) return;
    const { id, kind, address, scheme, path, name, addedAt } = target;
    options.record({
      kind: 'target.changed',
      severity: 'info',
      node: null,
      title: message(`target.${variant}`, { address, name }),
      detail: {
        variant,
        id,
        kind,
        address,
        scheme,
        path: maskQuery(path),
        name,
        addedAt,
        actor: target.actor,
      },
      actor,
    });
  };
  /** Adds the current scrape targets if the target is a Prometheus server. */
  const withTargets = async <T extends Omit<AddedTarget, 'id' | 'addedAt'>>(target: T): Promise<T> => {
    if (target.kind !== 'prometheus') return target;
    const seen = await readPrometheus(target, connector, now);
    if (seen === null) throw new TargetRejected(`no Prometheus answers at ${target.address}`);
    return { ...target, targets: seen.targets, leftOut: seen.leftOut };
  };
  return {
    list: (): readonly ListedTarget[] => added.list(),
    probeAddress: (url: TargetUrl, credentials?: Credentials): Promise<AddressReport> =>
      probeAddress(url, connector, now, accessOf(credentials)),
    /** The rules of a running Prometheus server as a rule file; null: there is none at this address. */
    readRules: async (text: string): Promise<string | null> => {
      const url = httpUrlOf(text);
      if (url === null) return null;
      const followed = added
        .list()
        .find(
          ({ kind, scheme, address, path }) =>
            kind === 'prometheus' && URL.parse(`${scheme}://${address}${path}`)?.href === url.href,
        );
      return readPrometheusRules(url, connector, now, accessOf(followed?.credentials));
    },
    /** The alert rules of a running Grafana as a provisioning file. */
    readGrafanaRules: async (text: string, token: string): Promise<string> => {
      const url = httpUrlOf(text);
      if (url === null) throw refusal('bad-request', 'url: invalid address. Example: http://grafana:3000');
      return readGrafanaRules(url, token, connector, now);
    },
    /** @throws TargetRejected */
    watch: async ({
      title,
      ...target
    }: Omit<AddedTarget, 'id' | 'addedAt' | 'targets' | 'leftOut'> & Titled): Promise<AddedTarget> => {
      const isFirst = added.list().every(({ name }) => name !== target.name);
      const one = await added.add(await withTargets(target), options.given());
      options.configure();
      emit('added', one, target.actor);
      // A removed target of this name may have left its title behind.
      if (isFirst || title !== undefined) await titles.set('cluster', one.name, title ?? '');
      return one;
    },
    /** @returns null if there is no such target @throws TargetRejected */
    edit: async (id: string, { title, ...edit }: TargetEdit & Titled): Promise<AddedTarget | null> => {
      const change = await added.edit(id, edit, options.given());
      if (change === null) return null;
      const { before, after } = change;
      options.configure();
      if (
        (['name', 'address', 'scheme', 'path', 'isPaused'] as const).some((key) => before[key] !== after[key])
      ) {
        emit('removed', before, null);
        emit('added', after, null);
      }
      const kept =
        before.name === after.name ? undefined : titleIn(titles.naming().titles, 'cluster', before.name);
      if ((title ?? kept) !== undefined) await titles.set('cluster', after.name, title ?? kept ?? '');
      return after;
    },
    /** @returns null if no such target was removed lately @throws TargetRejected */
    restore: async (id: string): Promise<AddedTarget | null> => {
      const target = undoable.get(id);
      if (target === undefined) return null;
      await added.restore(target, options.given());
      undoable.delete(id);
      options.configure();
      emit('added', target, null);
      return target;
    },
    /** @returns false if there is no such target */
    unwatch: async (id: string, actor: string | null): Promise<boolean> => {
      const removed = await added.remove(id);
      if (removed === null) return false;
      undoable.set(id, removed);
      options.configure();
      emit('removed', removed, actor);
      return true;
    },
  };
};

export type TargetCommands = ReturnType<typeof createTargetCommands>;
