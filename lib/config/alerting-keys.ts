import { z } from 'zod';

import { positive } from '#lib/model/duration-schema.ts';

import type { AlertingConfig } from './config.ts';
import { discoveriesOf, discoveryKeys } from './discovery-keys.ts';
import { httpKeys, httpOptionsOf } from './http-keys.ts';
import type { Reading } from './reading.ts';
import { relabelList } from './relabel-keys.ts';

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
