import { MessageChannel, Worker } from 'node:worker_threads';

import { messageOf } from '#lib/model/message-of.ts';
import { refusal } from '#lib/model/refusal.ts';

import { createHangWatch, HANG_CHECK_MS } from './hang-watch.ts';
import { followLoop, heartbeatMsOf } from './loop-heartbeat.ts';
import { link } from './rpc.ts';
import type { Link, Remote } from './rpc.ts';
import type { ThreadName, ThreadVitals } from './loop-heartbeat.ts';
import type { ThreadData } from './thread.ts';
import { reportTrouble } from './troubles.ts';

type Controls = {
  stop(): Promise<void>;
  vitals(): ThreadVitals;
  /** Blocks the event loop. Only served if `QUORATE_TEST_COMMANDS=1`. */
  stall(ms: number): void;
  /** Resolves once the thread runs. Takes a signal instead of a deadline: a start can be slow on a busy machine. */
  started(signal: AbortSignal): void;
};

export interface ThreadStatus {
  readonly name: string;
  readonly alive: boolean;
  readonly restarts: number;
  readonly loopDelayP99Ms: number;
}

interface Death {
  /** By `performance.now()`. */
  readonly at: number;
  readonly reason: string;
}

export interface HostedThread {
  /** What the thread serves, by service and method as in `alerts.list`. */
  readonly remote: () => Remote<Controls>;
  readonly alive: () => boolean;
  readonly restarts: () => number;
  /** For how long its event loop has been overdue. */
  readonly stalledMs: () => number;
  /** Its latest crashes and hangs, oldest first. */
  readonly deaths: () => readonly Death[];
  /** Ends the thread at once, which doesn't count as a death. It starts again when `resumed` resolves. */
  suspend(resumed: Promise<void>): Promise<void>;
  /**
   * Stops the thread in good order, does some work, and has it started again.
   * @throws with code `unavailable` if it isn't running
   */
  whileStopped<T>(deadlineMs: number, work: () => Promise<T>): Promise<T>;
  /** Stops the content, then the thread; resolves when it has ended. */
  stop(deadlineMs: number): Promise<void>;
}

export interface ThreadSpec<Options> {
  readonly name: Exclude<ThreadName, 'main'>;
  /** Called for each start of the thread. */
  readonly options: () => Options;
  /** The methods of the main thread that it may call; absent: none. */
  readonly main?: object;
  /** Quorate runs without it, so if it can't start, it is only reported and tried again. */
  readonly isOptional?: boolean;
  /** It is restarted if its event loop hangs for this long; absent: five minutes. */
  readonly hungMs?: number;
}

export interface HostOptions {
  readonly loopCounters: SharedArrayBuffer;
  /** Called after a thread died and was restarted. */
  readonly onRestart: (name: ThreadName, error: string) => void;
  readonly onLatency: (thread: ThreadName, method: string, ms: number) => void;
}

const HUNG_MS = 300_000;
const BACKOFF_MS = 100;
const BACKOFF_CAP_MS = 10_000;
const QUICK_DEATH_MS = 60_000;
/** A thread keeps dying if it does so this often within this time. */
const CRASHING = { deaths: 3, ms: 900_000 };

/**
 * Starts threads and keeps them running: connects them to each other by ports, restarts a thread that dies or hangs, with
 * backoff, and reconnects it. Calls to a dead thread reject. If the first start of a thread fails, `start` rejects,
 * unless the thread is optional.
 */
export const createHost = (host: HostOptions) => {
  const attachers = new Map<ThreadName, (peer: ThreadName, port: MessageChannel['port1']) => void>();
  /** Threads that have started. The one that starts last joins two of them. */
  const running = new Set<ThreadName>();
  let stopping = false;

  const join = (a: ThreadName, b: ThreadName): void => {
    if (!running.has(b)) return;
    const toA = attachers.get(a);
    const toB = attachers.get(b);
    if (toA === undefined || toB === undefined) return;
    const { port1, port2 } = new MessageChannel();
    toA(b, port1);
    toB(a, port2);
  };

  const start = async <Options>(
    spec: ThreadSpec<Options>,
    makeWorker: () => Worker,
    peers: readonly ThreadName[],
  ): Promise<HostedThread> => {
    let worker: Worker;
    let joined: Link<Controls>;
    let alive = false;
    let restarts = 0;
    let quickDeaths = 0;
    let deaths: Death[] = [];
    let hangs = 0;
    let hangWatch: ReturnType<typeof createHangWatch>;
    let suspension: Promise<void> | null = null;

    const launch = (): Promise<void> =>
      new Promise((resolve, reject) => {
        const startedAt = performance.now();
        let failure: Error | null = null;
        const data: ThreadData<Options> = {
          name: spec.name,
          loopCounters: host.loopCounters,
          options: spec.options(),
        };
        worker = makeWorker();
        worker.postMessage(data);
        const mine = worker;
        joined = link<Controls>(mine, spec.main ?? {}, {
          onLatency: (method, ms) => host.onLatency(spec.name, method, ms),
        });
        const current = joined;
        attachers.set(spec.name, (peer, port) => mine.postMessage({ t: 'peer', peer, port }, [port]));
        mine.on('error', (error) => {
          failure = error instanceof Error ? error : new Error(String(error));
        });
        // Work that is long but finite must get done in the end, so each hang doubles the limit.
        const limitMs = (spec.hungMs ?? HUNG_MS) * 2 ** hangs;
        hangWatch = createHangWatch({
          worker: mine,
          hasRun: followLoop(host.loopCounters, spec.name),
          heartbeatMs: () => heartbeatMsOf(host.loopCounters, spec.name),
          limitMs,
          onHung: () => {
            clearInterval(checks);
            hangs = performance.now() - startedAt < CRASHING.ms + limitMs ? hangs + 1 : 0;
            failure = new Error(`it hung for over ${limitMs / 1000} s`);
            void mine.terminate();
          },
        });
        const checks = setInterval(() => void hangWatch.check(), HANG_CHECK_MS).unref();
        mine.once('exit', () => {
          clearInterval(checks);
          alive = false;
          running.delete(spec.name);
          attachers.delete(spec.name);
          const reason = failure ?? new Error(`thread ${spec.name} ended`);
          current.fail(
            Object.assign(new Error(`thread ${spec.name} died: ${reason.message}`), { code: 'thread-dead' }),
          );
          reject(reason);
          if (stopping) return;
          if (suspension !== null) {
            suspension.then(() => (stopping ? undefined : launch())).catch(() => undefined); // its exit handler schedules the next attempt
            suspension = null;
            return;
          }
          deaths = [...deaths, { at: performance.now(), reason: reason.message }].filter(
            ({ at }) => performance.now() - at < CRASHING.ms,
          );
          if (deaths.length >= CRASHING.deaths)
            reportTrouble({
              kind: 'thread',
              subject: `thread ${spec.name}`,
              reason: reason.message,
              lastsMs: CRASHING.ms,
            });
          quickDeaths = performance.now() - startedAt < QUICK_DEATH_MS ? quickDeaths + 1 : 0;
          const timer = setTimeout(
            () => {
              restarts += 1;
              launch().then(
                () => host.onRestart(spec.name, reason.message),
                () => undefined, // its exit handler has already scheduled the next attempt
              );
            },
            Math.min(BACKOFF_CAP_MS, BACKOFF_MS * 2 ** quickDeaths),
          );
          timer.unref();
        });
        current.remote.started(new AbortController().signal).then(() => {
          alive = true;
          running.add(spec.name);
          for (const peer of peers) join(spec.name, peer);
          resolve();
        }, reject);
      });

    const end = async (deadlineMs: number): Promise<void> => {
      const ended = new Promise<void>((resolve) => worker.once('exit', () => resolve()));
      if (!alive) return;
      const deadline = setTimeout(() => void worker.terminate(), deadlineMs);
      joined.remote.stop().catch(() => worker.terminate());
      await ended;
      clearTimeout(deadline);
    };

    await launch().catch((cause: unknown) => {
      if (spec.isOptional !== true) throw cause;
      console.error(`quorate: thread ${spec.name} can’t start: ${messageOf(cause)}`);
    });
    return {
      remote: () => joined.remote,
      alive: () => alive,
      restarts: () => restarts,
      stalledMs: () => hangWatch.stalledMs(),
      deaths: () => deaths,
      suspend: async (resumed) => {
        if (!attachers.has(spec.name)) return; // it is about to start anyway
        suspension = resumed;
        await worker.terminate();
      },
      whileStopped: async (deadlineMs, work) => {
        if (!alive) throw refusal('unavailable', `thread ${spec.name} isn’t running; try again in a moment`);
        const done = Promise.withResolvers<void>();
        suspension = done.promise;
        await end(deadlineMs);
        return work().finally(done.resolve);
      },
      stop: async (deadlineMs) => {
        stopping = true;
        await end(deadlineMs);
      },
    };
  };

  return { start };
};
