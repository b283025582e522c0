import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { after } from 'node:test';

import { eventually as poll } from '#bench/harness/wait.ts';
import { createNotificationSender } from '#lib/alerting/notify/service/notification-sender.ts';
import { createResponseLinks, openLinkKey } from '#lib/alerting/notify/service/response-links.ts';
import { createPushKeys, openPushKeyPair } from '#lib/alerting/receivers/service/push-keys.ts';
import { createCanary } from '#lib/alerting/self/service/canary.ts';
import { createAlerting } from '#lib/alerting/service/alerting.ts';
import { ALL_ACTIVE } from '#lib/alerting/testdata/all-active.ts';
import { takeRestoreMark } from '#lib/data-folder/backup/restore-mark.ts';
import { emptyProjection } from '#lib/events/projection.ts';
import { reduceAll } from '#lib/events/reduce.ts';
import { createHistoryReads } from '#lib/events/service/history.ts';
import { createSamples } from '#lib/metrics/service/samples.ts';
import type { Samples } from '#lib/metrics/service/samples.ts';
import type { Appender } from '#lib/metrics/tsdb/appender.ts';
import type { Clock } from '#lib/model/time.ts';
import { openSampleWriter } from '#lib/metrics/storage/writer.ts';
import type { NewEvent } from '#lib/model/event.ts';
import { refusal } from '#lib/model/refusal.ts';
import { runSync } from '#lib/model/task.ts';
import { NO_NAMING } from '#lib/model/titles.ts';
import { createQueryRunner } from '#lib/query/service/query-runner.ts';
import { createConnector } from '#lib/runtime/network/connector.ts';
import { createScheduler } from '#lib/runtime/scheduler.ts';
import type { Config } from '#lib/settings/config.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { openObjects } from '#lib/storage/objects.ts';
import { createStateLog } from '#lib/storage/state-log.ts';
import { openStateWriter } from '#lib/storage/state/sqlite.ts';
import { openStateReader } from '#lib/storage/testdata/state-reader.ts';
import type { StateChange } from '#lib/storage/state/state-store.ts';

const folders: string[] = [];
/** Monitors that a failed test left running. */
const running = new Set<() => Promise<void>>();
after(async () => {
  for (const stop of running) await stop();
});
after(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));
export const freshFolder = (): string => {
  const folder = mkdtempSync(path.join(tmpdir(), 'quorate-alerting-'));
  folders.push(folder);
  openSampleWriter(folder).close();
  return folder;
};

export const configOf = (text: string, file: string | null = null): Config => {
  const loaded = loadConfig(text, file);
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.config;
};

const tick = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));
/** Checks without pauses, because tests move their clock in `check`. */
export const eventually = async (what: string, check: () => boolean | Promise<boolean>): Promise<void> =>
  void (await poll(what, check, 60_000, 0));

export const START = Date.parse('2026-03-01T00:00:00Z');

/** What a test brings itself. Its samples are open. */
interface OwnParts {
  readonly clock: Clock;
  readonly samples: Samples;
  readonly appender: Appender;
  readonly boot: string;
}

/** The alerting of a monitor on a data folder, with a clock that the test controls. */
export const start = async (folder: string, config: Config, wall = START, downMs = 0, own?: OwnParts) => {
  const clock = { now: wall, wall: (): number => own?.clock.wall() ?? clock.now, mono: (): number => own?.clock.mono() ?? clock.now };
const objects = await openObjects(folder);
  const writer = await openStateWriter(folder);
  const reader = openStateReader(folder);
  const samples = own?.samples ?? createSamples(() => clock.now);
  const scheduler = createScheduler(clock);
  if (own === undefined) runSync(samples.open(folder));
  const stopping = new AbortController();
  /** A test can have the store refuse changes. */
  const store = { refuses: (_change: StateChange): boolean => false, writesSamples: true };
  const network = { isUp: true };
  let projection = reduceAll(await reader.eventsAfter('0', 10_000), emptyProjection);
  const log = createStateLog({
    clock,
    boot: own?.boot ?? `b${wall}`,
    monitor: 'm',
    signal: stopping.signal,
    commit: async (change) => {
      if (store.refuses(change)) throw refusal('change-refused', 'constraint failed');
      projection = reduceAll(await writer.commit(change), projection);
    },
    accepted: (change) => alerting.accepted(change),
    refused: (change) => alerting.refused(change),
  });
  const canary = createCanary({
    clock,
    monitor: 'm',
    commitSamples: async () => assert.ok(store.writesSamples),
  });
  const alerting = createAlerting({
    naming: () => NO_NAMING,
remote: () => { throw new Error('this monitor has no metrics store'); },
    clock,
    random: () => 0,
    log,
    sender: createNotificationSender(),
    links: createResponseLinks(openLinkKey(objects)()),
    pushKeys: createPushKeys(openPushKeyPair(objects)(), () => objects.flush()),
    canary,
    connector: createConnector(),
    queryable: samples.selection,
    select: async (...which) => runSync(samples.select(...which)),
    scheduler,
    runner: createQueryRunner(clock, scheduler),
    history: () => createHistoryReads(reader),
    projection: () => projection,
    appender: own?.appender ?? samples.appender(),
    ownAppender: samples.appender(),
    isListening: () => network.isUp,
    ownUrl: 'http://127.0.0.1:9320',
    config,
    pause: () => tick(),
  });
  await alerting.restore(reader, downMs, takeRestoreMark(folder));
  const work = alerting.run(Promise.resolve(), stopping.signal);
  const down = (node: string, value: number): void =>
    samples.appender().append({
      at: clock.now,
      values: [{ labels: { __name__: 'quorate_node_state', node, state: 'down' }, value }],
      stale: [],
    });
  const append = async (events: readonly NewEvent[]): Promise<void> => {
    projection = reduceAll(await writer.appendEvents(events), projection);
  };
  const sample = (name: string, value: number, labels = {}): void =>
    samples.appender().append({ at: clock.now, values: [{ labels: { __name__: name, ...labels }, value }], stale: [] });
  const stop = async (): Promise<void> => {
    running.delete(stop);
    stopping.abort();
    await work;
    samples.close();
    await Promise.all([writer.close(), reader.close()]);
  };
  running.add(stop);
  return {
    clock,
    alerting,
    store,
    reader,
    network,
    /** It isn't started. */
    canary,
    samples,
    down,
    sample,
    /** Stores events of thread `watch`. */
    append,
    projection: () => projection,
    listed: async () => (await alerting.alerts.list(clock.now, [], ALL_ACTIVE)).alerts,
    states: () => [...projection.alerts.values()].map((alert) => `${alert.rule} ${alert.state}`),
    /** Advances the clock in steps that are short enough for a rule group not to skip an evaluation. */
    advance: async (ms: number): Promise<void> => {
      for (let left = ms; left > 0; left -= 500) {
        clock.now += Math.min(500, left);
        for (let i = 0; i < 8; i += 1) await tick();
      }
    },
    stop,
  };
};
