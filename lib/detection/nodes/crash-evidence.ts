import type { ProbeOutcome } from '#lib/model/clusters/node.ts';
import type { Ms } from '#lib/model/time.ts';

const APART_MS = 200;

/**
 * Detects from probe outcomes that a process is gone: (a) two refusals at least 200 ms apart while another process
 * on the same host responds, or (b) the held connection was reset and the next probe is refused. Silence proves
 * nothing.
 */
export const createCrashEvidence = () => {
  let wasReset = false;
  let refusedAt: Ms | null = null;
  return {
    /** The held connection closed. */
    reset: (): void => {
      wasReset = true;
    },
    /** @returns whether this outcome, together with earlier ones, proves that the process is gone */
    outcome: (at: Ms, outcome: ProbeOutcome, hostAnswers: boolean): boolean => {
      if (outcome === 'reset') wasReset = true;
      else if (outcome !== 'refused') {
        wasReset = false;
        refusedAt = null;
      }
      if (outcome !== 'refused') return false;
      const proof = wasReset || (refusedAt !== null && at - refusedAt >= APART_MS && hostAnswers);
      refusedAt ??= at;
      return proof;
    },
  };
};
