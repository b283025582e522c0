import { createHistory } from '#lib/events/service/history.ts';
import { lowerPriority } from '#lib/runtime/priority.ts';
import { runThread } from '#lib/runtime/thread.ts';

/** As the main thread's: pages wait for both. */
const NICE = 5;

lowerPriority(NICE);
runThread(createHistory);
