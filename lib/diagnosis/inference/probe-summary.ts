import type { ProbeSeen } from './snapshot.ts';

/** What a probe reveals about a node and the path to it. */
export type ProbeResult =
  | 'ok'
  | 'timeout'
  | 'refused'
  | 'reset'
  | 'unreachable'
  | 'dns'
  | 'tls'
  | 'expired'
  | '5xx'
  | '4xx'
  /** Any other answer that the check doesn't accept. */
  | 'wrong';

const resultOf = ({ outcome, error }: ProbeSeen): ProbeResult => {
  switch (outcome) {
    case 'ok':
    case 'slow':
      return 'ok';
    case 'tls':
      return /expired/i.test(error ?? '') ? 'expired' : 'tls';
    case 'unreachable':
      return /ENOTFOUND|EAI_AGAIN/.test(error ?? '') ? 'dns' : 'unreachable';
    case 'http-status':
      if (/answered 5\d\d/.test(error ?? '')) return '5xx';
      return /answered 4\d\d/.test(error ?? '') ? '4xx' : 'wrong';
    default:
      return outcome;
  }
};

const COUNTED = 30;
/** Error responses come and go. From this number on, they aren't a coincidence. */
const MIN_ERRORS = 5;
const ONCE = 0.5;

/**
 * Summarizes the latest probes of a node as one result. A failed connection counts while it lasts, error responses
 * count while there are several of them.
 * @returns the result, with reliability 0.5 if it occurred only once; null if there are no probes
 */
export const summaryOf = (
  probes: readonly ProbeSeen[],
): { readonly result: ProbeResult; readonly reliability: number } | null => {
  const results = probes.slice(-COUNTED).map(resultOf);
  const [before, last] = [results.at(-2), results.at(-1)];
  if (last === undefined) return null;
  const isError = last === '5xx' || last === '4xx';
  if (last === 'ok' || isError)
    for (const result of ['5xx', '4xx'] as const)
      if (results.filter((each) => each === result).length >= MIN_ERRORS) return { result, reliability: 1 };
  return { result: last, reliability: last === before && !isError ? 1 : ONCE };
};
