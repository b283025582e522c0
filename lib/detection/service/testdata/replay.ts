import { mock } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';
import type { LiveCluster, LiveNode } from '#lib/detection/live.ts';
import type { MonitorState } from '#lib/detection/state.ts';
import { stopsIn } from '#lib/maintenance/testdata/stops.ts';
import type { Stops } from '#lib/maintenance/testdata/stops.ts';
import type { Prober } from '#lib/systems/service/probers.ts';
import { createWatch } from '#lib/engine/watch.ts';
import { createOutbox } from '#lib/events/service/outbox.ts';
import type { PlannedProberOptions } from '#lib/detection/service/planned-prober.ts';
import type { ReadLogs } from '#lib/inspection/service/inspector.ts';
import { wordingsIn } from '#lib/inspection/wordings.ts';
import type { LogLine } from '#lib/model/evidence/evidence.ts';
import type { NewEvent } from '#lib/model/event.ts';
import type { SeriesBatch } from '#lib/model/series/sample.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { ClientResult } from '#lib/model/targets/client-check.ts';
import type { ClientTarget, ProbeTarget } from '#lib/model/targets/probe-target.ts';
import type { Ms } from '#lib/model/time.ts';
import { createLoopCounters, THREADS } from '#lib/runtime/loop-heartbeat.ts';

export interface Moment {
  readonly tMs: Ms;
  readonly cluster: LiveCluster;
  readonly nodes: ReadonlyMap<string, LiveNode>;
  /** Null in most moments, to save time. */
  readonly stops: Stops | null;
  /** What the whole replay wrote. */
  readonly series: readonly SeriesBatch[];
}

export interface Reply extends Pick<ProbeAnswer, 'outcome' | 'status' | 'accepted' | 'result' | 'isClosed'> {
  readonly afterMs: Ms;
  readonly body: string | null;
  readonly error?: string;
}

export interface Replay {
  /** A `quorate.yml` with one cluster. */
  readonly config: string;
  readonly endMs: Ms;
  /** What a member responds to a request at a given time; null: nothing. */
  readonly respond: (target: ProbeTarget, tMs: Ms) => Reply | null;
  /** The result of a check that acts as a client. Absent: there is none, as recordings don't have them. */
  readonly serve?: ((target: ClientTarget, tMs: Ms) => ClientResult) | undefined;
  /** What a member responds to an inspection. Absent: it has no such endpoint. */
  readonly answer?: ((spec: PlannedProberOptions['spec'], target: ProbeTarget, tMs: Ms) => Reply | null) | undefined;
  /** The lines that the store has of a member by now. Absent: logs aren't sent. */
  readonly logOf?: ((address: string, tMs: Ms) => readonly LogLine[]) | undefined;
  /** Called at every moment; `at` is the monitor's monotonic time. */
  /** The monitor stalls for a moment in each second. */
  readonly isSlow?: boolean | undefined;
  readonly inspect?: ((state: MonitorState, at: Ms, tMs: Ms) => void) | undefined;
  /** When the held connections to a host are reset. */
  readonly killed?: readonly { readonly host: string; readonly at: Ms }[];
}

/** Before the first recorded poll, the replay repeats a quiet span from before the fault. */
const QUIET_FROM = -900;
const QUIET_MS = 800;
const RECORDED_FROM = -1900;
export const quiet = (tMs: Ms): Ms =>
  tMs >= RECORDED_FROM ? tMs : QUIET_FROM + ((((tMs - QUIET_FROM) % QUIET_MS) + QUIET_MS) % QUIET_MS);

interface TimedPoll {
  readonly tMs: Ms;
  readonly latencyMs: Ms;
}

/** The recorded poll that responds at a given time: one that was slow and still pending, or the next one. */
export const pollAt = <P extends TimedPoll>(own: readonly P[], tMs: Ms): P | undefined =>
  own.find((poll) => poll.tMs <= tMs && tMs < poll.tMs + poll.latencyMs && poll.latencyMs > 150) ??
  own.find((poll) => poll.tMs >= tMs) ??
  own.at(-1);

export const ABSENT: Reply = { afterMs: 1, outcome: 'http-status', status: 404, body: null };

const WARM_UP_MS = 30_000;
const STALL_MS = 300;
const STEP_MS = 10;
const EVALUATION_MS = 50;
/** Out of step with all polls. */
const STOPS_MS = 350;
const BASE = Date.UTC(2026, 0, 1);

const replyOf = (result: ClientResult | undefined): Reply => ({
  afterMs: result?.durationMs ?? 1,
  outcome: result?.outcome === 'ok' ? 'ok' : 'unreachable',
  status: null,
  body: null,
  result,
});

const hostOf = (target: ProbeTarget): string =>
  target.kind === 'http' ? new URL(target.url).hostname : target.host;

/** A run of the real watch; only its clock and its network are replaced. Call `stop`, which restores the timers. */
export const startReplay = (
  { config, respond, serve, answer = () => ABSENT, logOf, killed = [], isSlow = false }: Omit<Replay, 'endMs' | 'inspect'>,
  onOutput: (events: readonly NewEvent[], series: readonly SeriesBatch[]) => void,
  { fromMs = -WARM_UP_MS, wall = BASE, restoreWaitMs = 0 } = {},
) => {
  const loaded = loadConfig(config, 'q.yml');
  if (!loaded.ok) throw new Error(JSON.stringify(loaded.problems));
  let now = 0;
  const tMs = (): Ms => now + fromMs;
  const clock = { wall: () => wall + now, mono: () => now };
  let due: { at: Ms; run: () => void }[] = [];
  const resets: { host: string; run: () => void }[] = [];

  const proberOf = (target: ProbeTarget, options: PlannedProberOptions): Prober => {
    const host = hostOf(target);
    resets.push({ host, run: options.onReset });
    return {
      probe: (_fresh, done) => {
        const sentAt = clock.wall();
        const sentMono = now;
        let landed = false;
        const land = ({ outcome, body, result, status, error, accepted, isClosed }: Omit<Reply, 'afterMs'>): void => {
          if (landed) return;
          landed = true;
          done({
            sentAt,
            at: clock.wall(),
            monoAt: now,
            outcome,
            rttMs: outcome === 'timeout' ? null : now - sentMono,
            error: outcome === 'ok' ? null : (error ?? `${host}: ${outcome}`),
            body: body === null ? null : Buffer.from(body),
            result,
            status,
            accepted,
            isClosed,
          });
        };
        const reply =
          options.spec.endpoint === 'inspection'
            ? answer(options.spec, target, tMs())
            : target.kind === 'client'
              ? replyOf(serve?.(target, tMs()))
              : respond(target, tMs());
        if (reply !== null) due.push({ at: now + Math.max(1, reply.afterMs), run: () => land(reply) });
        return { expire: () => land({ outcome: 'timeout', body: null, status: null, accepted: reply?.accepted }) };
      },
      close: () => undefined,
    };
  };

  const readLogs: ReadLogs = (requests, done) =>
    done(
      requests.flatMap((request) => {
        const lines = (logOf?.(request.address ?? '', tMs()) ?? []).map((line) => ({ ...line, at: wall + line.at - fromMs }));
        return lines.length === 0 ? [] : { node: request.node, source: 'store', wordings: wordingsIn(lines, request) };
      }),
    );

  const loopCounters = createLoopCounters();
  const counters = new Int32Array(loopCounters);
  mock.timers.enable({ apis: ['setInterval', 'setTimeout'] });
  const stopping = new AbortController();
  const boot = `b${fromMs}`;
  const watch = createWatch(
    { monitor: 'm', boot, config: loaded.config, found: [], loopCounters, restoreWaitMs, readLogs },
    clock,
    () => 0.37,
    proberOf,
    { ...createOutbox(boot), add: onOutput },
  );
  void watch.run(stopping.signal);
  return {
    watch,
    clock,
    tMs,
    step: (): void => {
      now += STEP_MS + (isSlow && tMs() % 1000 === 0 ? STALL_MS : 0);
      THREADS.forEach((_name, i) => (counters[i] = (counters[i] ?? 0) + 1));
      for (const { host, at } of killed)
        if (tMs() >= at && tMs() < at + STEP_MS)
          for (const reset of resets) if (reset.host === host) reset.run();
      const landing = due.filter(({ at }) => at <= now);
      due = due.filter(({ at }) => at > now);
      for (const { run } of landing) run();
      mock.timers.tick(STEP_MS);
    },
    stop: (): void => {
      stopping.abort();
      mock.timers.reset();
    },
  };
};

/**
 * Replays recorded responses. Times are relative to the fault, and the replay starts 30 s before it. Returns one moment
 * every 50 ms.
 */
export const replayWatch = ({ endMs, inspect, ...replay }: Replay): readonly Moment[] => {
  const moments: Moment[] = [];
  const series: SeriesBatch[] = [];
  const { watch, clock, tMs, step, stop } = startReplay(replay, (_events, batches) => void series.push(...batches));
  try {
    while (tMs() < endMs) {
      step();
      const now = clock.mono();
      if (now % EVALUATION_MS !== 0) continue;
      const { clusters, nodes } = watch.services.detection.changesSince(0);
      const [cluster] = clusters;
      if (cluster === undefined) continue;
      inspect?.(watch.state, now, tMs());
      const stops = now % STOPS_MS === 0 && tMs() >= -5000 ? stopsIn(watch.state, now) : null;
      moments.push({ tMs: tMs(), cluster, series, stops, nodes: new Map(nodes.map((node) => [node.status.id, node])) });
    }
  } finally {
    stop();
  }
  return moments;
};
