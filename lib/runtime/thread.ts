import { flushCompileCache } from 'node:module';
import { parentPort } from 'node:worker_threads';
import type { MessagePort } from 'node:worker_threads';

import { joinLog } from './log/console.ts';
import { startLoopHeartbeat } from './loop-heartbeat.ts';
import type { ThreadName } from './loop-heartbeat.ts';
import { link } from './rpc.ts';
import type { Link, Remote } from './rpc.ts';
import { serve } from './services.ts';

/** The first message to every thread, which starts its content. */
export interface ThreadData<Options> {
  readonly name: ThreadName;
  readonly loopCounters: SharedArrayBuffer;
  readonly options: Options;
}

/** The content of a thread. It depends neither on Next.js nor on how threads are run. */
export interface ThreadContent {
  /** What the main thread may call, by service. */
  readonly services: object;
  /** Connects another thread. Called again whenever one of the two was restarted. */
  attach(peer: ThreadName, port: MessagePort): void;
  run(signal: AbortSignal): Promise<void>;
}

interface PeerMessage {
  readonly t: 'peer';
  readonly peer: ThreadName;
  readonly port: MessagePort;
}

const isPeerMessage = (message: unknown): message is PeerMessage =>
  typeof message === 'object' && message !== null && 't' in message && message.t === 'peer';

/** @param main what the main thread serves to this one; it can be called once the content runs */
type CreateContent<Options, Main> = (
  options: Options,
  signal: AbortSignal,
  main: () => Remote<Main>,
  loopCounters: SharedArrayBuffer,
) => ThreadContent;

const run = <Options, Main extends object>(
  port: MessagePort,
  data: ThreadData<Options>,
  create: CreateContent<Options, Main>,
): void => {
  const stopping = new AbortController();
  const vitals = startLoopHeartbeat(data.loopCounters, data.name, stopping.signal);
  const content = create(data.options, stopping.signal, () => main.remote, data.loopCounters);
  port.on('message', (message: unknown) => {
    if (isPeerMessage(message)) content.attach(message.peer, message.port);
  });
  const main: Link<Main> = link<Main>(port, {
    ...serve(content.services),
    started: () => undefined,
    vitals,
    stop: async () => {
      stopping.abort();
      await running;
    },
    ...(process.env.QUORATE_TEST_COMMANDS === '1' ? { stall: busyLoop } : {}),
  });
  const running = content.run(stopping.signal);
  running.then(
    () => process.exit(0), // ends only this thread, which the ports to its peers would keep alive
    (cause: unknown) => {
      queueMicrotask(() => {
        throw cause; // ends the thread with its own error; the main thread restarts it
      });
    },
  );
};

/**
 * Runs a thread's content from its first message until the main thread calls `stop`. If it fails, the thread ends with
 * that error.
 */
export const runThread = <Options, Main extends object = object>(
  create: CreateContent<Options, Main>,
): void => {
  const port = parentPort;
  if (port === null) throw new Error('this file is the entry of a worker thread');
  joinLog();
  flushCompileCache(); // until then, Node.js keeps a second copy of the compiled code
  port.once('message', (data: ThreadData<Options>) => run(port, data, create));
};

/** Blocks this thread's event loop. Only available to tests, with QUORATE_TEST_COMMANDS=1. */
export const busyLoop = (ms: number): void => {
  const end = performance.now() + ms;
  while (performance.now() < end);
};
