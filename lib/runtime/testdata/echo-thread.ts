import { sleepSync } from '#lib/runtime/clock.ts';
import { busyLoop, runThread } from '#lib/runtime/thread.ts';
import { untilAborted } from '../until-aborted.ts';

/** Responds, dies and stops on request. */
runThread(() => ({
  services: {
    test: {
    echo: (text: string) => text,
    never: () => new Promise(() => undefined),
    spin: () => busyLoop(Infinity),
    block: () => sleepSync(Infinity),
    die: () => {
      setImmediate(() => {
        throw new Error('crashed on request');
      });
    },
    },
  },
  attach: () => undefined,
  run: untilAborted,
}));
