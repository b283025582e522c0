import { z } from 'zod';

import { httpKeys, httpOptionsOf } from '#lib/config/http-keys.ts';
import type { Reading } from '#lib/config/reading.ts';
import { discoveriesOf, discoveryKeys } from '#lib/discovery/config/keys.ts';
import { relabelList } from '#lib/discovery/config/relabel-keys.ts';
import type { TargetSources } from '#lib/discovery/config/sources.ts';
import type { DiscoveredGroup } from '#lib/discovery/discovery.ts';
import type { RelabelRule } from '#lib/discovery/relabel/relabel.ts';
import type { Access } from '#lib/model/targets/access.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import type { Ms } from '#lib/model/time.ts';

/** The `alerting` block (Prometheus documentation, `<alertmanager_config>`). */
export const alertingKeys = z.strictObject({
  alert_relabel_configs: relabelList,
  alertmanagers: z
    .array(
      z.strictObject({
        timeout: positive.default(10_000),
        path_prefix: z.string().default('/'),
        scheme: z.enum(['http', 'https']).default('http'),
        api_version: z.literal('v2', 'only version v2 exists since Alertmanager 0.27').default('v2'),
        static_configs: z
          .array(
            z.strictObject({
              targets: z.array(z.string()).default([]),
              labels: z.record(z.string(), z.string()).default({}),
            }),
          )
          .default([]),
        relabel_configs: relabelList,
        alert_relabel_configs: relabelList,
        ...discoveryKeys,
        ...httpKeys,
      }),
    )
    .default([]),
});

export const alertingConfig = (
  keys: z.infer<typeof alertingKeys> | null | undefined,
  reading: Reading,
): AlertingConfig => ({
  relabel: keys?.alert_relabel_configs ?? [],
  alertmanagers: (keys?.alertmanagers ?? []).map((entry, i) => {
    const { access, warnings, places } = reading;
    const at = ['alerting', 'alertmanagers', i];
    const hasUrl = entry.static_configs.some(({ targets }) => targets.some((target) => target.includes('/')));
    if (hasUrl && entry.relabel_configs.length === 0)
      warnings.push({
        ...places(
          [...at, 'static_configs'],
          'a target is a URL; write host:port, with scheme and path_prefix',
        ),
        failsCheck: true,
      });
    return {
      timeoutMs: entry.timeout,
      scheme: entry.scheme,
      path: `/${entry.path_prefix}/api/v2/alerts`.replaceAll(/\/{2,}/g, '/'),
      groups: entry.static_configs,
      discoveries: discoveriesOf(entry, at, false, reading),
      relabel: entry.relabel_configs,
      alertRelabel: entry.alert_relabel_configs,
      access: { ...access.read(entry, at), http: httpOptionsOf(entry, at, access) },
    };
  }),
});

/** Where Prometheus would send its alerts. */
export interface AlertingConfig {
  /** Applied to the labels of every alert. */
  readonly relabel: readonly RelabelRule[];
  readonly alertmanagers: readonly (TargetSources & {
    readonly scheme: 'http' | 'https';
    readonly path: string;
    readonly timeoutMs: Ms;
    /** Before relabeling. */
    readonly groups: readonly DiscoveredGroup[];
    /** Applied to the labels of the alerts that these servers get. */
    readonly alertRelabel: readonly RelabelRule[];
    readonly access: Access;
  })[];
}
