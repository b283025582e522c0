import { z } from 'zod';

import { positive } from '#lib/model/yaml/duration-schema.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { numeric } from '#lib/model/yaml/scalar.ts';
import { withDeadline } from '#lib/runtime/network/names/outcomes.ts';

import { discoveryKind } from './discovery.ts';
import type { DiscoveredGroup, DiscoveryContext } from './discovery.ts';
import { poll } from './poll.ts';

interface Found {
  readonly host: string;
  readonly port: number;
  readonly labels?: Labels;
}

type Lookup = (resolver: DiscoveryContext['resolver'], name: string, port: number) => Promise<Found[]>;

const withoutDot = (name: string): string => name.replace(/\.$/, '');

const LOOKUPS: Readonly<Record<'SRV' | 'A' | 'AAAA' | 'MX' | 'NS', Lookup>> = {
  SRV: async (resolver, name) =>
    (await resolver.resolveSrv(name)).map(({ name: target, port }) => ({
      host: withoutDot(target),
      port,
      labels: {
        __meta_dns_srv_record_target: `${withoutDot(target)}.`,
        __meta_dns_srv_record_port: String(port),
      },
    })),
  A: async (resolver, name, port) => (await resolver.resolve4(name)).map((host) => ({ host, port })),
  AAAA: async (resolver, name, port) =>
    (await resolver.resolve6(name)).map((host) => ({ host: `[${host}]`, port })),
  MX: async (resolver, name, port) =>
    (await resolver.resolveMx(name)).map(({ exchange }) => ({
      host: withoutDot(exchange),
      port,
      labels: { __meta_dns_mx_record_target: `${withoutDot(exchange)}.` },
    })),
  NS: async (resolver, name, port) =>
    (await resolver.resolveNs(name)).map((target) => ({
      host: withoutDot(target),
      port,
      labels: { __meta_dns_ns_record_target: `${withoutDot(target)}.` },
    })),
};

/** A name without records has no targets. Other errors mean that we don't know. */
const isEmpty = (cause: unknown): boolean =>
  cause instanceof Error && 'code' in cause && (cause.code === 'ENOTFOUND' || cause.code === 'ENODATA');

/** Targets from DNS records (Prometheus documentation, `<dns_sd_config>`). */
export const dnsDiscovery = discoveryKind({
  key: 'dns_sd_configs',
  shape: {
    names: z.array(z.string().min(1)).min(1, 'name at least one domain'),
    type: z
      .preprocess((type) => String(type).toUpperCase(), z.enum(['SRV', 'A', 'AAAA', 'MX', 'NS']))
      .default('SRV'),
    port: numeric(z.int().min(1).max(65_535)).optional(),
    refresh_interval: positive.default(30_000),
  },
  hasAccess: false,
  follow: ({ names, type, port, refresh_interval: intervalMs }, context) => {
    const groupsOf = async (name: string): Promise<DiscoveredGroup[]> => {
      try {
        const records = await LOOKUPS[type](context.resolver, name, port ?? 80);
        return records.map(({ host, port: at, labels }) => ({
          targets: [`${host}:${at}`],
          labels: { __meta_dns_name: name, ...labels },
        }));
      } catch (cause) {
        if (isEmpty(cause)) return [];
        throw cause;
      }
    };
    const groups: Map<string, readonly DiscoveredGroup[]> = Map.groupBy(
      context.cached,
      ({ labels }) => labels.__meta_dns_name ?? '',
    );
    const errors = new Map<string, string>();
    const publish = (): void =>
      context.found(
        names.flatMap((name) => groups.get(name) ?? []),
        names.flatMap((name) => errors.get(name) ?? []),
      );
    // A name that can't be resolved keeps its targets, and doesn't hold up the others.
    for (const name of new Set(names))
      poll(intervalMs, () => withDeadline(name, groupsOf(name)), {
        signal: context.signal,
        found: (found) => {
          groups.set(name, found);
          errors.delete(name);
          publish();
        },
        failed: (error) => {
          errors.set(name, error);
          publish();
        },
      });
  },
});
