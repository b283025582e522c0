import type { createPlannedProber } from '#lib/detection/service/planned-prober.ts';
import type { ProbeAnswer } from '#lib/model/targets/probe.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { SAMPLE_MS } from '#lib/systems/inspection.ts';

import { replyOf } from '../questions.ts';
import type { Question, Reply } from '../questions.ts';

export interface AskingOptions {
  readonly clock: Clock;
  readonly connector: Connector;
  readonly proberOf: typeof createPlannedProber;
}

/** A server may log each refusal. */
const DENIED_MS: Ms = 3_600_000;

/**
 * Sends the questions for a member one after the other, through the gate. It has no timers and no promises, so that a replay can
 * drive it: `turn` does all that is due.
 */
export const createAsking = ({ clock, connector, proberOf }: AskingOptions) => {
  const due = new Set<{ readonly at: Ms; readonly run: () => void }>();
  const denied = new Map<string, { readonly at: Ms; readonly reply: Reply }>();
  const open = new Set<{ close(): void }>();
  const after = (ms: Ms, run: () => void): (() => void) => {
    const timer = { at: clock.mono() + ms, run };
    due.add(timer);
    return () => due.delete(timer);
  };

  const ask = (question: Question, done: (reply: Reply) => void): void => {
    const { spec, inspection } = question;
    let isHeld = false;
    const caller = { cluster: spec.job, onHold: () => void (isHeld = true) };
    const ignore = (): void => undefined;
    const prober = proberOf(spec.target, {
      clock,
      connector,
      caller,
      spec,
      index: 0,
      onReset: ignore,
      onLate: ignore,
    });
    open.add(prober);
    const results: ProbeAnswer[] = [];
    const send = (): void => {
      const cancel = after(spec.timeoutMs, () => flight.expire());
      const flight = prober.probe(false, (answer) => {
        cancel();
        results.push(answer);
        const reply = replyOf(question, results, isHeld);
        if (reply.answer.outcome === 'answered' && results.length < (inspection.samples ?? 1))
          return void after(SAMPLE_MS, send);
        // The prober is still handling this answer.
        after(0, () => {
          open.delete(prober);
          prober.close();
          done(reply);
        });
      });
    };
    send();
  };

  return {
    /** @param retries also those that were denied lately, since somebody may have granted them */
    askAll: (
      questions: readonly Question[],
      retries: boolean,
      done: (replies: readonly Reply[]) => void,
    ): void => {
      const replies: Reply[] = [];
      const next = (): void => {
        const question = questions[replies.length];
        // A member that has left one question unanswered has enough to do.
        if (question === undefined || replies.at(-1)?.isUnanswered === true) return done(replies);
        const standing = retries ? undefined : denied.get(question.spec.key);
        const take = (reply: Reply): void => {
          replies.push(reply);
          next();
        };
        if (standing !== undefined) return take(standing.reply);
        ask(question, (reply) => {
          if (reply.answer.outcome === 'denied') denied.set(question.spec.key, { at: clock.mono(), reply });
          else denied.delete(question.spec.key);
          take(reply);
        });
      };
      next();
    },
    turn: (): void => {
      const now = clock.mono();
      for (const timer of Array.from(due)) if (timer.at <= now && due.delete(timer)) timer.run();
    },
    /** Forgets the refusals that are old. */
    prune: (): void => {
      for (const [key, { at }] of denied) if (clock.mono() - at > DENIED_MS) denied.delete(key);
    },
    close: (): void => {
      due.clear();
      for (const prober of open) prober.close();
    },
  };
};

export type Asking = ReturnType<typeof createAsking>;
