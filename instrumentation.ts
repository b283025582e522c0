const start = async (): Promise<void> => {
  if (process.env.NEXT_RUNTIME !== 'nodejs') return;
  (await import('#lib/engine/workers.ts')).prepareWorkers();
  const { boot } = await import('#lib/engine/boot.ts');
  const booting = boot();
  const { acceptWebSockets, respondFirst } = await import('#lib/runtime/http-server.ts');
  const { respondToApi, respondToTail } = await import('#lib/api/listener.ts'); // while the threads start
  const { isTail } = await import('#lib/api/loki/web-socket.ts');
  respondFirst(respondToApi);
  acceptWebSockets(isTail, respondToTail);
  await booting;
};

let started: Promise<void> | null = null;

/** Starts the engine and the API. Next calls this before its first request; in production, `bin/server.cjs` already has. */
export const register = (): Promise<void> => (started ??= start());
