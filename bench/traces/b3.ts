import { isDeepStrictEqual } from 'node:util';

import { extractContext, injectContext } from '#lib/traces/propagation/propagation.ts';
import type { TraceContext } from '#lib/traces/propagation/trace-context.ts';
import { B3_DEFECTS } from '#lib/traces/testdata/b3-defects.ts';

import { Random } from '../random.ts';

const isPassed = (check: () => void): boolean => {
  try {
    check();
    return true;
  } catch {
    return false;
  }
};

/**
 * Injects and extracts random contexts of every sampling state, with and without ids, in both encodings, and checks the
 * known defects of the usual propagator.
 */
export const measureB3 = (perCombination: number) => {
  const random = new Random(3);
  const hex = (digits: number): string =>
    Array.from({ length: digits }, () => random.below(16).toString(16)).join('');
  const randomIds = () => ({
    traceId: hex(random.pick([16, 32])),
    spanId: hex(16),
    parentId: random.chance(0.5) ? hex(16) : null,
  });
  let [contexts, altered] = [0, 0];
  for (const sampling of ['defer', 'deny', 'accept', 'debug'] as const)
    for (const hasIds of [true, false])
      for (const encoding of ['b3', 'b3-multi'] as const)
        for (let i = 0; i < perCombination; i += 1) {
          const ids = hasIds ? randomIds() : null;
          const context: TraceContext = {
            ids,
            sampling,
            operation: null,
            traceState: '',
            baggage: '',
            encodings: [encoding],
          };
          // W3C's header would hide what B3 loses.
          const { traceparent: _w3c, ...headers } = injectContext(context);
          const isEmpty = ids === null && sampling === 'defer';
          contexts += 1;
          if (!isDeepStrictEqual(extractContext(headers), isEmpty ? null : context)) altered += 1;
        }
  const checks = Object.values(B3_DEFECTS);
  return {
    contexts,
    altered,
    defects: checks.length,
    shared: checks.filter((check) => !isPassed(check)).length,
  };
};
