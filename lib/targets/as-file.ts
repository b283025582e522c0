import { listsMembers } from '#lib/consensus/readings/adapter.ts';
import { isCheck } from '#lib/model/targets/target-kinds.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { hasCredentials } from './added-target.ts';
import type { AddedTarget, NewTarget } from './added-target.ts';
import { dnsSettingsOf, pullSettingsOf } from './check-settings.ts';
import { databaseSettingsOf, settingsOf } from './credentials.ts';
import { scrapeConfigs } from './prometheus.ts';
import { detectionOf } from './sensitivity-settings.ts';
import { readCheckOf, writeCheckOf } from './client-check-settings.ts';

/** The observers of a target, with the keys of `quorate.yml`. */
export const vantageOf = ({ observers = [], via = '' }: Pick<AddedTarget, 'observers' | 'via'>): object => ({
  ...(observers.length === 0 ? {} : { observers }),
  ...(via === '' ? {} : { via }),
});

const protocolOf = (target: NewTarget): object => {
  const { kind, scheme, path, grpcService: service = '', credentials } = target;
  if (kind === 'tcp')
    return { tcp: hasCredentials(target) ? { tls: scheme === 'https', ...settingsOf(credentials) } : {} };
  if (kind === 'dns') return { dns: dnsSettingsOf(target) };
  if (kind === 'grpc') return { grpc: { service, tls: scheme === 'https', ...settingsOf(credentials) } };
  return { pull: { scheme, path, ...pullSettingsOf(target), ...settingsOf(credentials) } };
};

/** How a check probes, with the keys of a heartbeat job in `quorate.yml`. */
export const checkOf = (target: NewTarget): object => ({
  ...protocolOf(target),
  ip_version: target.ipVersion ?? undefined,
});

/** The addresses of members, by cluster. */
export type Members = ReadonlyMap<string, readonly string[]>;

/** The job that scrapes the members of a cluster. Public dashboards look for the system's name in it. */
export const metricsJobOf = ({ name, kind }: NewTarget): string => `${name}-${kind}`;

/** The targets in the format of `quorate.yml`. */
export const asFile = (targets: readonly AddedTarget[], members?: Members): object => {
  const named = (kind: (target: AddedTarget) => boolean) =>
    Object.entries(Object.groupBy(targets.filter(kind), (target) => target.name)).flatMap(([name, list]) => {
      const first = list?.[0];
      return first === undefined
        ? []
        : [{ name, first, addresses: (list ?? []).map((each) => each.address) }];
    });
  const staticConfigs = (name: string): object[] => {
    const byZone = Map.groupBy(
      targets.filter((each) => each.name === name),
      ({ zone = '' }) => zone,
    );
    return [...byZone].map(([zone, list]) => ({
      targets: list.map(({ address }) => address),
      labels: zone === '' ? {} : { zone },
    }));
  };
  return {
    clusters: named(({ kind }) => systemOf(kind) !== null).map(({ name, first, addresses }) => {
      const system = systemOf(first.kind);
      return {
        name,
        system: first.kind,
        read_check: readCheckOf(first),
        write_check: writeCheckOf(first),
        ...databaseSettingsOf(first.credentials),
        sasl_mechanism: first.credentials?.saslMechanism,
        database: first.credentials?.database,
        detection: detectionOf(first),
        ...vantageOf(first),
        ...settingsOf(first.credentials),
        scheme: first.scheme,
        ...(system !== null && listsMembers(system)
          ? { seeds: addresses }
          : { members: addresses.map((address) => ({ address })) }),
      };
    }),
    scrape_configs: [
      ...named(({ kind }) => kind === 'exporter').map(({ name, first }) => ({
        job_name: name,
        scheme: first.scheme,
        ...settingsOf(first.credentials),
        metrics_path: first.path,
        scrape_interval: `${first.intervalMs ?? 15_000}ms`,
        static_configs: staticConfigs(name),
      })),
      ...named(({ keepMetrics }) => keepMetrics === true).map(({ name, first }) => ({
        job_name: metricsJobOf(first),
        scheme: first.scheme,
        ...settingsOf(first.credentials),
        scrape_interval: '15s',
        static_configs: [{ targets: members?.get(name) ?? [], labels: { cluster: name } }],
      })),
      ...targets.flatMap((target) => scrapeConfigs(target.name, target.targets ?? [], target)),
    ],
    heartbeats: named(({ kind }) => isCheck(kind)).map(({ name, first }) => ({
      name,
      interval: `${first.intervalMs ?? 1000}ms`,
      ...vantageOf(first),
      ...checkOf(first),
      detection: detectionOf(first),
      static_configs: staticConfigs(name),
    })),
  };
};
