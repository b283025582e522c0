import { getPriority, setPriority } from 'node:os';

/** For threads that get busy together with `watch` when a zone fails. They still come before pages. */
export const BEHIND_WATCH_NICE = 3;

/**
 * Lowers the CPU priority of the calling thread, so that a flood of requests doesn't starve the threads that probe
 * and scrape. Linux only: elsewhere, priorities belong to whole processes. Threads and processes that this thread
 * starts later inherit it. A thread whose priority is lower already keeps that, because only root may raise it.
 * @param nice 0 to 19, as in nice(2)
 */
export const lowerPriority = (nice: number): void => {
  if (process.platform === 'linux' && getPriority() < nice) setPriority(nice);
};
