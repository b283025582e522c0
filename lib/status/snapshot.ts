import 'server-only';

import { alertSnapshot } from '#lib/alerting/api/snapshot.ts';
import type { AlertSnapshot } from '#lib/alerting/api/snapshot.ts';
import type { ShownMonitor, State } from '#lib/detection/api/state.ts';
import { promptOr } from '#lib/http/prompt.ts';
import { perEngine } from '#lib/http/services.ts';
import { message } from '#lib/messages/message.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Trouble } from '#lib/model/trouble.ts';

import type { DataStatus } from './data-status.ts';
import type { StatusServices } from './services.ts';
import type { Subjects } from './subjects.ts';

/** The status of the monitor itself. */
export interface Health {
  readonly at: Ms;
  readonly isReady: boolean;
  readonly monitor: ShownMonitor;
  readonly data: DataStatus;
  /** Absent for past times, where their alerts tell of them. */
  readonly troubles?: readonly Trouble[];
}

/**
 * Everything that can be shown of one time, now or past. Each part is read when it is requested, so that a busy
 * thread delays only its own parts.
 */
export interface Snapshot extends AlertSnapshot {
  health(): Promise<Health>;
  subjects(): Promise<State & Subjects>;
}

const UNREAD: DataStatus = {
  ready: false,
  waitingFor: { what: 'store', done: 0, total: 1 },
  scrapers: { total: 0, late: 0 },
  canary: null,
  disk: { freeBytes: 0, behindMs: 0, error: null },
  lastEventId: '0',
  damagedRecords: 0,
  recordedSince: null,
};
const AWAY: ShownMonitor = {
  degraded: true,
  reasons: [message('monitor.watch-away')],
  isolatedSince: null,
  configError: null,
  stallSeconds: null,
};

const lastOf = perEngine('data-status', () => ({ data: UNREAD, restarts: 0 }));

/** While `data` is busy, this is its last known status; if it has crashed since, it isn't ready. */
const dataStatus = async (engine: StatusServices): Promise<DataStatus> => {
  const last = lastOf(engine);
  const restarts = engine.threads().find(({ name }) => name === 'data')?.restarts ?? 0;
  const data = await promptOr(
    engine.data.status().catch(() => UNREAD),
    last.restarts === restarts ? last.data : UNREAD,
  );
  Object.assign(last, { data, restarts });
  return data;
};

const liveHealth = async (engine: StatusServices, { state }: AlertSnapshot): Promise<Health> => {
  const [data, now] = await Promise.all([dataStatus(engine), state().catch(() => null)]);
  return {
    at: now?.at ?? Date.now(),
    isReady: data.ready && now !== null,
    monitor: { ...(now?.monitor ?? AWAY), configError: engine.config().error },
    data,
    troubles: engine.troubles.list(),
  };
};

/** The monitor's threads, configuration and disk aren't recorded, so they are current. */
const recordedHealth = async (engine: StatusServices, shown: AlertSnapshot, at: Ms): Promise<Health> => {
  const [state, data] = await Promise.all([shown.state(), dataStatus(engine)]);
  return {
    at,
    isReady: data.ready,
    monitor: state.monitor,
    data: { ...data, canary: null, disk: { ...data.disk, behindMs: 0, error: null } },
  };
};

const jobsFailingAt = async (engine: StatusServices, at: Ms | null): Promise<readonly string[]> =>
  (await engine.infrastructure.probeJobs(at)).length === 0
    ? NO_JOBS
    : (await engine.infrastructure.failingProbes(at)).map(({ job }) => job);

const NO_JOBS: readonly string[] = [];
const PROBES_KEPT_MS: Ms = 1000;
const probesOf = perEngine('failing-probes', () => ({ jobs: NO_JOBS, dueAt: 0 }));

/** All readers share one query at a time, and use the last result while it takes long. */
const liveFailingJobs = async (engine: StatusServices): Promise<readonly string[]> => {
  const last = probesOf(engine);
  if (performance.now() < last.dueAt) return last.jobs;
  last.dueAt = Infinity;
  const read = jobsFailingAt(engine, null)
    .then((jobs) => (last.jobs = jobs.join() === last.jobs.join() ? last.jobs : jobs))
    .finally(() => (last.dueAt = performance.now() + PROBES_KEPT_MS));
  return promptOr(read, last.jobs);
};

/** The snapshot at a past time; null: now. */
export const snapshot = (engine: StatusServices, at: Ms | null): Snapshot => {
  const shown = alertSnapshot(engine, at);
  return {
    ...shown,
    health: () => (at === null ? liveHealth(engine, shown) : recordedHealth(engine, shown, at)),
    subjects: async () => {
      const [state, places, failingJobs] = await Promise.all([
        shown.state(),
        shown.places(),
        at === null ? liveFailingJobs(engine) : promptOr(jobsFailingAt(engine, at), NO_JOBS),
      ]);
      return { ...state, places, failingJobs };
    },
  };
};
