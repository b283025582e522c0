import type { Access } from '#lib/model/targets/access.ts';
import type { Wait } from '#lib/runtime/network/gate/waits.ts';

import { TooLarge } from './client-attempt.ts';
import { messageOf } from './probe-result.ts';
import type { ProberOptions } from './probe-result.ts';

/** Holds back the statements that a server refuses within a session, since it may log each of them. */
export interface StatementGate {
  /** Whether a statement is held back now. */
  holds(name: string): boolean;
  /**
   * @param send is told whether it repeats a statement that was refused
   * @param instead is done in place of a statement that is held back
   * @throws what `send` throws; while the statement is held back, its last refusal again
   */
  pass<T>(name: string, send: (isRetry: boolean) => Promise<T>, instead?: () => Promise<unknown>): Promise<T>;
}

/**
 * All sessions with the same server and login share the waits.
 * @param waitAfter how long to wait after an error; null: it is no refusal
 */
export const createStatementGate = (
  { host, port, access }: { readonly host: string; readonly port: number; readonly access: Access },
  { clock, connector, caller }: Pick<ProberOptions, 'clock' | 'connector' | 'caller'>,
  waitAfter: (cause: unknown) => Wait | null,
): StatementGate => {
  // Apart from the logins, which an accepted statement says nothing about.
  const attempts = connector.gate.attempts(`${host}:${port}/statements`, access);
  const refused = new Set<string>();
  const standing = (name: string) => attempts.standing(name, clock.mono(), caller);
  return {
    holds: (name) => standing(name) !== null,
    pass: async (name, send, instead) => {
      const refusal = standing(name);
      if (refusal !== null) {
        refused.add(name);
        await instead?.();
        throw refusal.cause;
      }
      try {
        const result = await send(refused.has(name));
        refused.delete(name);
        attempts.accepted(name);
        return result;
      } catch (cause) {
        const kind = cause instanceof TooLarge ? 'too-large' : waitAfter(cause);
        if (kind !== null) {
          refused.add(name);
          attempts.refused(name, { kind, error: messageOf(cause), cause }, clock.mono());
        }
        throw cause;
      }
    },
  };
};
