import { BroadcastChannel } from 'node:worker_threads';

const CHANNEL = 'quorate events';

/** Tells the other threads that there are new events, or that they are stored now. */
export const announceEvents = (): void => {
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage(null);
  channel.close();
};

/** Calls `listener` for each announcement. @returns a function that ends this */
export const onNewEvents = (listener: () => void): (() => void) => {
  const channel = new BroadcastChannel(CHANNEL);
  channel.onmessage = listener;
  channel.unref();
  return () => channel.close();
};
