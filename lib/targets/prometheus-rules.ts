import { z } from 'zod';

import { toYaml } from '#lib/alerting/rules/to-yaml.ts';
import type { RuleGroup } from '#lib/alerting/rules/rule.ts';
import { OPEN_ACCESS } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { requestOnce } from '#lib/runtime/network/request-once.ts';

const TIMEOUT_MS = 8000;
const MAX_BYTES = 16 * 1024 * 1024;

const texts = z.record(z.string(), z.string()).default({});
const seconds = z.number().min(0).default(0);

/** Prometheus documentation, "HTTP API", "Rules". */
const rulesAnswer = z.object({
  status: z.literal('success'),
  data: z.object({
    groups: z.array(
      z.object({
        name: z.string(),
        interval: z.number().positive(),
        limit: z.number().default(0),
        rules: z.array(
          z.object({
            type: z.enum(['alerting', 'recording']),
            name: z.string(),
            query: z.string(),
            duration: seconds,
            keepFiringFor: seconds,
            labels: texts,
            annotations: texts,
          }),
        ),
      }),
    ),
  }),
});
type Listed = z.infer<typeof rulesAnswer>['data']['groups'][number];

const groupOf = ({ interval, limit, rules }: Listed, name: string): RuleGroup => {
  const place = { source: 'file', file: null, version: 1, group: name, enabled: true } as const;
  return {
    name,
    source: 'file',
    file: null,
    intervalMs: interval * 1000,
    limit,
    queryOffsetMs: 0,
    labels: {},
    rules: rules.map(({ type, query, duration, keepFiringFor, ...rule }, i) => ({
      ...place,
      ...rule,
      id: String(i),
      kind: type === 'alerting' ? 'alert' : 'record',
      expr: query,
      forMs: duration * 1000,
      keepFiringForMs: keepFiringFor * 1000,
    })),
  };
};

/** Groups of different files may have the same name, but not those of one file. */
const uniqueNames = (groups: readonly Listed[]): string[] => {
  const used = new Set<string>();
  return groups.map(({ name }) => {
    let unique = name;
    for (let i = 2; used.has(unique); i += 1) unique = `${name} ${i}`;
    used.add(unique);
    return unique;
  });
};

/**
 * Reads the rules of a running Prometheus server.
 * @returns the text of a rule file; null if no Prometheus responds at this address
 */
export const readPrometheusRules = async (
  url: URL,
  connector: Connector,
  now: () => Ms,
  access = OPEN_ACCESS,
): Promise<string | null> => {
  const headers = await connector.headers(access);
  const agent = connector.agent({}, access);
  const address = `${url.origin}${url.pathname.replace(/\/$/, '')}/api/v1/rules`;
  try {
    const answer = await requestOnce(
      { method: 'GET', body: null, headers, url: address, timeoutMs: TIMEOUT_MS, maxBytes: MAX_BYTES },
      agent,
      now,
    );
    if (!answer.ok || answer.status !== 200) return null;
    const { groups } = rulesAnswer.parse(JSON.parse(new TextDecoder().decode(answer.body))).data;
    const names = uniqueNames(groups);
    return toYaml(groups.map((group, i) => groupOf(group, names[i] ?? group.name)));
  } catch {
    return null; // another server, whose answer isn't that of Prometheus
  } finally {
    void agent.destroy();
  }
};
