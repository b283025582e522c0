import { createHash } from 'node:crypto';
import path from 'node:path';

import { Document, LineCounter } from 'yaml';
import type { z } from 'zod';

import { listsMembers } from '#lib/consensus/adapter.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';
import type { HeartbeatJob } from '#lib/detection/config.ts';
import { basePathMismatch } from '#lib/model/base-path.ts';
import { toNodeId } from '#lib/model/node.ts';
import { blockedText, unblockedSubnets } from '#lib/runtime/network/blocked-addresses.ts';

import { createAccessReader } from './access.ts';
import type { OnMissing } from './access.ts';
import { alertingConfig } from './alerting-keys.ts';
import { hostsOf } from './addresses.ts';
import { authConfig } from './auth-keys.ts';
import type { Config, ConfigProblem } from './config.ts';
import { flagSettings } from './flag-settings.ts';
import { discoveriesOf } from './discovery-keys.ts';
import { externalLabels } from './external-labels.ts';
import { isAlertmanagerConfig, notifyOf } from './notify-source.ts';
import { otlpKeys, otlpSettings } from './otlp-keys.ts';
import { pullConfig, pullKeys } from './pull-keys.ts';
import { createReading, parseConfig, parseKeys } from './reading.ts';
import type { ConfigDocument, Places, Reading } from './reading.ts';
import { forwardKeys, forwards, readFrom, readFromKeys, remoteReads, remoteWrites } from './remote-keys.ts';
import { detectionKeys, globalKeys, rootKeys } from './schema.ts';
import { scrapeClasses } from './scrape-classes.ts';
import { scrapeJobsInFiles } from './scrape-config-files.ts';
import { scrapeJobs, sourcesOf } from './scrape-jobs.ts';
import { watchdogsOf } from './watchdogs.ts';

export type Loaded =
  | {
      readonly ok: true;
      readonly config: Config;
      /** What was read, with all its secrets. */
      readonly text: string;
      readonly warnings: readonly ConfigProblem[];
      /** The files it was read with, for credentials and certificates. */
      readonly files: readonly string[];
    }
  | {
      readonly ok: false;
      readonly problems: readonly ConfigProblem[];
      /** The same; one of them may be what is wrong. */
      readonly files: readonly string[];
    };

type Root = z.infer<typeof rootKeys>;

/** Prometheus's default. */
const MAX_EXEMPLARS = 100_000;
const DAY_MS = 86_400_000;
/** Traces are read soon after something went wrong, and there may be many. */
const TRACES_MS = 7 * DAY_MS;
const TRACES_BYTES = 10 * 1024 ** 3;
const LOGS_MS = 7 * DAY_MS;
const LOGS_BYTES = 10 * 1024 ** 3;
const RETENTION_MS = 15 * DAY_MS;
const EVALUATION_MS = 60_000;

/** Reports names that aren't unique within a list. */
const duplicates = (
  list: readonly { readonly name: string }[],
  block: string,
  what: string,
  places: Places,
): ConfigProblem[] => {
  const first = new Map<string, number>();
  return list.flatMap(({ name }, index) => {
    const before = first.get(name);
    first.set(name, before ?? index);
    if (before === undefined) return [];
    const { line } = places([block, before], '');
    return [
      places(
        [block, index],
        `${what} ${name} is defined twice, first at line ${line}; give each its own name`,
      ),
    ];
  });
};

const LISTING = SYSTEMS.filter(listsMembers).map(({ id }) => id);

const seedProblems = (
  cluster: NonNullable<Root['clusters']>[number],
  index: number,
  isDiscovered: boolean,
  { problems, places }: Reading,
): void => {
  const { name, seeds, members, system } = cluster;
  const report = (key: string, message: string): void =>
    void problems.push(places(['clusters', index, key], message));
  if (!isDiscovered && cluster.relabel_configs.length > 0)
    report(
      'relabel_configs',
      `cluster ${name}: relabel_configs only apply to discovered members; remove them`,
    );
  if (isDiscovered) {
    if (seeds !== undefined || members !== undefined)
      report('name', `cluster ${name}: give one of seeds, members and service discovery, not several`);
  } else if ((seeds === undefined) === (members === undefined))
    report(
      seeds === undefined ? 'name' : 'seeds',
      `cluster ${name}: give seeds, whose answers list the members, or members, not ${seeds === undefined ? 'neither' : 'both'}`,
    );
  else if (seeds !== undefined && system !== 'auto' && !LISTING.includes(system))
    report('seeds', `members of ${system} list nobody; give members, or a system of ${LISTING.join(', ')}`);
};

const clusterConfigs = (root: Root, reading: Reading): Config['clusters'] =>
  (root.clusters ?? []).map((cluster, index) => {
    const { problems, places, access } = reading;
    const relabel = cluster.relabel_configs;
    const discoveries = discoveriesOf(cluster, ['clusters', index], relabel.length === 0, reading);
    seedProblems(cluster, index, discoveries.length > 0, reading);
    const seen = new Set<string>();
    const members = (cluster.members ?? []).map((member, at) => {
      const node = toNodeId(member.node ?? member.address);
      if (seen.has(node))
        problems.push(
          places(
            ['clusters', index, 'members', at],
            `member ${node} stands twice in cluster ${cluster.name}; remove one`,
          ),
        );
      seen.add(node);
      return { node, address: member.address, zone: member.zone ?? null, host: member.host ?? null };
    });
    return {
      name: cluster.name,
      system: cluster.system,
      scheme: cluster.scheme,
      access: access.read(cluster, ['clusters', index]),
      seeds: cluster.seeds ?? [],
      members,
      electionTimeoutMs: cluster.election_timeout ?? null,
      ...(discoveries.length === 0 ? {} : { discovery: { discoveries, relabel } }),
    };
  });

const pushConfig = (
  push: NonNullable<Root['heartbeats']>[number]['push'],
  index: number,
  { access }: Reading,
): HeartbeatJob['push'] => {
  if (push === undefined) return null;
  const token = access.token(push, ['heartbeats', index, 'push']);
  const tokenHash = token === null ? null : createHash('sha256').update(token).digest('hex');
  return { intervalMs: push.interval, closed: push.closed, tokenHash };
};

const heartbeatJobs = (root: Root, reading: Reading): Config['heartbeats'] =>
  (root.heartbeats ?? []).map((job, index) => {
    const { problems, places } = reading;
    const ways = [job.pull, job.tcp ?? (job.tcp === null ? {} : undefined), job.push].filter(
      (way) => way !== undefined,
    );
    if (ways.length > 1)
      problems.push(
        places(
          ['heartbeats', index],
          `heartbeat job ${job.name}: give one of pull, tcp and push, not several`,
        ),
      );
    const { discoveries, relabel, addresses } = sourcesOf(job, ['heartbeats', index], reading);
    if (job.push === undefined && job.static_configs.length + discoveries.length === 0)
      problems.push(
        places(
          ['heartbeats', index],
          `heartbeat job ${job.name} has no targets; give static_configs or file_sd_configs`,
        ),
      );
    return {
      name: job.name,
      intervalMs: job.interval,
      timeoutMs: job.timeout ?? Math.max(job.interval, 1000),
      pull:
        job.push !== undefined
          ? null
          : job.tcp !== undefined
            ? { kind: 'tcp' as const }
            : pullConfig(job.pull ?? pullKeys.parse({}), ['heartbeats', index, 'pull'], reading.access),
      push: pushConfig(job.push, index, reading),
      // Relabeling also applies to configured targets, which then join the discovered ones.
      groups: relabel.length === 0 ? addresses : [],
      unrelabelled: relabel.length === 0 ? [] : job.static_configs,
      discoveries,
      relabel,
    };
  });

const assemble = (
  root: Root,
  file: string | null,
  alertmanagerFile: string | null,
  reading: Reading,
): Config => {
  const { problems, warnings, places, access } = reading;
  const detection = root.detection ?? detectionKeys.parse({});
  const global = root.global ?? globalKeys.parse({});
  if ((global.scrape_timeout ?? 0) > global.scrape_interval)
    problems.push(
      places(['global', 'scrape_timeout'], 'scrape_timeout is longer than scrape_interval; make it shorter'),
    );
  const defaults = { global, classes: scrapeClasses(root.scrape_classes ?? [], reading) };
  const own = scrapeJobs(root.scrape_configs ?? [], defaults, reading);
  const scrapes = [...own, ...scrapeJobsInFiles(root.scrape_config_files ?? [], own, defaults, reading)];
  const flags = flagSettings();
  const retention = { ...flags.retention, ...(root.storage?.retention ?? root.storage?.tsdb?.retention) };
  for (const key of ['time', 'size'] as const)
    if (flags.retention[key] !== undefined && flags.retention[key] !== retention[key])
      warnings.push(
        places(['storage'], `--storage.tsdb.retention.${key} has no effect, because this file sets it`),
      );
  const externalUrl = flags.externalUrl ?? root.self?.external_url ?? null;
  if (externalUrl !== (root.self?.external_url ?? externalUrl))
    warnings.push(
      places(['self', 'external_url'], 'external_url has no effect, because --web.external-url replaces it'),
    );
  if (root.storage?.retention !== undefined && root.storage.tsdb?.retention !== undefined)
    warnings.push(
      places(
        ['storage', 'tsdb', 'retention'],
        'retention has no effect here, because storage.retention replaces it',
      ),
    );
  // As in Prometheus, a limit for the size replaces the default time, and 0 stands for no limit.
  const isLimited = Boolean(retention.size) || Boolean(retention.percentage) || retention.time === 0;
  const config: Config = {
    file,
    externalLabels: externalLabels(global.external_labels, reading),
    evaluationIntervalMs: root.global?.evaluation_interval ?? EVALUATION_MS,
    ruleQueryOffsetMs: global.rule_query_offset,
    queryLogFile:
      global.query_log_file === undefined ? null : path.resolve(access.folder, global.query_log_file),
    ruleFiles: root.rule_files ?? [],
    objectives: root.objectives ?? [],
    alerting: alertingConfig(root.alerting, reading),
    notify: notifyOf(root, alertmanagerFile, reading),
    watchdogs: watchdogsOf(root.watchdogs ?? [], access),
    scrapes,
    clusters: clusterConfigs(root, reading),
    heartbeats: heartbeatJobs(root, reading),
    detection: {
      budget: detection.budget,
      suspectAt: detection.suspect_at,
      maxSilenceMs: detection.max_silence,
      tolerateMs: detection.tolerate,
      preset: detection.preset,
    },
    storage: {
      path: root.storage?.path ?? null,
      retentionMs: retention.time || RETENTION_MS,
      samplesMs: retention.time || (isLimited ? null : RETENTION_MS),
      thinnedMs: [root.storage?.retention_5m ?? 90 * DAY_MS, root.storage?.retention_1h ?? 730 * DAY_MS],
      traces: {
        retentionMs: root.storage?.traces?.time ?? TRACES_MS,
        maxBytes: root.storage?.traces?.size ?? TRACES_BYTES,
        maxPerSecond: root.storage?.traces?.max_per_second ?? null,
      },
      logs: {
        retentionMs: root.storage?.logs?.time ?? LOGS_MS,
        maxBytes: root.storage?.logs?.size ?? LOGS_BYTES,
      },
      maxBytes: retention.size || null,
      maxPercentage: retention.percentage || null,
      outOfOrderMs: root.storage?.tsdb?.out_of_order_time_window ?? 0,
      maxSeries: root.storage?.max_series ?? null,
      maxExemplars: root.storage?.exemplars?.max_exemplars ?? MAX_EXEMPLARS,
    },
    remoteWrites: remoteWrites(root.remote_write ?? [], reading),
    remoteReads: remoteReads(root.remote_read ?? [], reading),
    otlp: otlpSettings(root.otlp ?? otlpKeys.parse({})),
    unblockedAddresses: root.unblocked_addresses ?? [],
    listenPush: root.listen_push ?? { http: [], grpc: [], syslog: [], kafka: [] },
    forward: forwards(root.forward ?? forwardKeys.parse({}), reading),
    readFrom: readFrom(root.read_from ?? readFromKeys.parse({}), reading),
    embed: {
      allowedOrigins: root.embed?.allowed_origins ?? [],
      allowUnsigned: root.embed?.allow_unsigned ?? false,
    },
    auth: authConfig(root.auth, access),
    self: {
      externalUrl,
      name: root.self?.name ?? null,
      canary: root.self?.canary ?? null,
      heartbeat:
        root.self?.heartbeat === undefined
          ? null
          : { url: root.self.heartbeat.url, intervalMs: root.self.heartbeat.interval },
      areTargetsNodes: root.self?.scrape_targets_as_nodes ?? true,
    },
  };
  problems.push(
    ...duplicates(own, 'scrape_configs', 'scrape job', places),
    ...duplicates(root.scrape_classes ?? [], 'scrape_classes', 'scrape class', places),
    ...duplicates(config.clusters, 'clusters', 'cluster', places),
    ...duplicates(config.heartbeats, 'heartbeats', 'heartbeat job', places),
    ...duplicates(config.watchdogs, 'watchdogs', 'watchdog', places),
  );
  const groups = new Set(config.clusters.map((cluster) => cluster.name));
  config.heartbeats.forEach((job, index) => {
    if (groups.has(job.name))
      problems.push(
        places(
          ['heartbeats', index],
          `heartbeat job ${job.name} has the name of a cluster; both would have the same page, rename one`,
        ),
      );
  });
  return config;
};

export interface LoadOptions {
  /** An `alertmanager.yml`; by default, the one that `--alertmanager.config.file` names. */
  readonly alertmanagerFile?: string | null | undefined;
  /** For checks on a machine that doesn't have the secrets. */
  readonly onMissing?: OnMissing;
}

const configIn = (
  parsed: ConfigDocument,
  file: string | null,
  text: string,
  { alertmanagerFile = process.env.QUORATE_ALERTMANAGER_CONFIG || null, onMissing }: LoadOptions,
): Loaded => {
  const reading = createReading(parsed, file, (report) => createAccessReader(file, report, onMissing));
  const { problems, warnings, places, access, hosts } = reading;
  if (isAlertmanagerConfig(parsed.document)) {
    const remedy = 'name it by --alertmanager.config.file, or by alertmanager_config_file in quorate.yml';
    return {
      ok: false,
      problems: [places([], `this is a configuration of Alertmanager; ${remedy}`)],
      files: [],
    };
  }
  const root = parseKeys(rootKeys, reading.writtenAt([]), reading);
  if (root === null) return { ok: false, problems, files: [] };
  const config = assemble(root, file, alertmanagerFile, reading);
  const unblocked = unblockedSubnets(config.unblockedAddresses);
  const monitored = hostsOf(root).map((host) => ({ ...host, places }));
  for (const { at, host, places: inFile } of [...monitored, ...hosts]) {
    const blocked = blockedText(host, host, unblocked);
    if (blocked !== null) warnings.push(inFile(at, blocked));
  }
  const { files } = access;
  const mismatch = basePathMismatch(config.self.externalUrl);
  if (mismatch !== null) warnings.push(places(['self', 'external_url'], mismatch));
  if (config.embed.allowUnsigned && config.auth.accounts === true)
    warnings.push(
      places(['embed', 'allow_unsigned'], 'has no effect: with accounts, every embed needs a token'),
    );
  return problems.length > 0 ? { ok: false, problems, files } : { ok: true, config, text, warnings, files };
};

/**
 * Parses a `quorate.yml` or `prometheus.yml`. Prometheus keys that have no effect yet result in one warning each.
 * An unknown key, an invalid value or a duplicate name rejects the whole file, with line and column.
 * @param file its name in messages; null if no file was given
 */
export const loadConfig = (text: string, file: string | null, options: LoadOptions = {}): Loaded => {
  const parsed = parseConfig(text, file);
  return parsed.ok ? configIn(parsed, file, text, options) : { ...parsed, files: [] };
};

/**
 * Like `loadConfig`, for settings that never were a text. Parsing one would take about five times as long. Nobody sees
 * their warnings, so what would fail `check-config` rejects them.
 */
export const loadSettings = (settings: object, file: string): Loaded => {
  const document = new Document(settings, { aliasDuplicateObjects: false });
  const loaded = configIn({ document, lines: new LineCounter(), warnings: [] }, file, '', {
    alertmanagerFile: null,
  });
  const problems = loaded.ok ? loaded.warnings.filter(({ failsCheck }) => failsCheck) : [];
  return problems.length === 0 ? loaded : { ok: false, problems, files: loaded.files };
};
