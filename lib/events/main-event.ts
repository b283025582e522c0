import { message } from '#lib/messages/message.ts';
import type { EventDraft } from '#lib/model/event.ts';
import type { Ms } from '#lib/model/time.ts';

/** Something that the main thread did or observed. `watch` turns it into an event. */
export interface MainEvent extends Omit<EventDraft, 'cluster'> {
  readonly actor: string | null;
}

/** A thread died and was started again. */
export const threadRestarted = (thread: string, error: string): MainEvent => {
  const title = message('monitor.thread-restarted', { thread, error });
  return {
    kind: 'monitor.thread-restarted',
    severity: 'warning',
    node: null,
    title,
    detail: { ...title.params },
    actor: null,
  };
};

/** The system clock made a step, and the threads were started again with its new time. */
export const clockJumped = (jumpMs: Ms): MainEvent => {
  const title = message('monitor.clock-jump', { jumpMs });
  return {
    kind: 'monitor.clock-jump',
    severity: 'warning',
    node: null,
    title,
    detail: { jumpMs },
    actor: null,
  };
};
