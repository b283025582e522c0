import { hash } from 'node:crypto';

import type { RuleGroup } from '#lib/alerting/rules/rule.ts';
import { DISCOVERED_PART, VERSION_PART } from '#lib/replicas/digests.ts';
import type { Digests } from '#lib/replicas/digests.ts';
import { VERSION } from '#lib/runtime/installation.ts';
import type { Discovered } from '#lib/settings/config-manager.ts';
import type { Config } from '#lib/settings/config.ts';

/** Makes equal settings give equal JSON. Each replica may have its own credentials, certificates and proxy (`access`). */
const comparable = (key: string, value: unknown): unknown => {
  if (typeof value === 'bigint' || value instanceof RegExp) return String(value);
  if (typeof value !== 'object' || value === null || Array.isArray(value)) return value;
  if (key === 'access') return undefined;
  if (value instanceof Map || value instanceof Set) return [...value];
  return Object.fromEntries(Object.entries(value).toSorted(([a], [b]) => (a < b ? -1 : 1)));
};

const digestOf = (value: unknown): string => hash('sha256', JSON.stringify([value], comparable));

/** The parts of a configuration that replicas must share. Names, addresses, external labels and storage are their own. */
export const configDigests = (
  config: Config,
  discovered: Pick<Discovered, 'heartbeats' | 'scrapes'>,
): Digests => {
  const parts = {
    [VERSION_PART]: VERSION,
    // Discovered members are compared by their source: each replica also remembers those that have left since its start.
    clusters: config.clusters.map((each) => (each.discovery === undefined ? each : { ...each, members: [] })),
    heartbeats: config.heartbeats,
    detection: config.detection,
    scrape_configs: config.scrapes,
    'self.scrape_targets_as_nodes': config.self.areTargetsNodes,
    watchdogs: config.watchdogs,
    rule_overrides: config.ruleOverrides,
    objectives: config.objectives,
    otlp: config.otlp,
    read_from: [config.metricStore, config.readFrom],
    remote_read: config.remoteReads,
    remote_write: config.remoteWrites,
    forward: config.forward,
    notify: config.notify,
    alerting: config.alerting,
    auth: config.auth,
    embed: config.embed,
    [DISCOVERED_PART]: [...discovered.heartbeats, ...discovered.scrapes]
      .flatMap(([job, groups]) =>
        groups.flatMap(({ targets }) => targets.map((target) => JSON.stringify([job, target], comparable))),
      )
      .toSorted(),
  };
  return Object.fromEntries(Object.entries(parts).map(([part, value]) => [part, digestOf(value)]));
};

const groupDigests = new WeakMap<RuleGroup, string>();

/** The rules that are in effect, by file. The path counts, since it is part of the identity of an alert. */
export const ruleFileDigests = (groups: readonly RuleGroup[]): Digests => {
  const digests: Record<string, string> = {};
  for (const group of groups) {
    const digest = groupDigests.get(group) ?? digestOf(group);
    groupDigests.set(group, digest);
    const part = `rule file ${group.file}`;
    digests[part] = (digests[part] ?? '') + digest;
  }
  return digests;
};
