import useSWR from 'swr';

import { useDebounced } from '#components/shell/use-debounced.ts';
import type { RuleDraftDto, RuleTestsDto } from '#lib/alerting/rules/api/schema.ts';
import { ApiError, request } from '#lib/view/client/http.ts';

import type { ExprFault } from '#components/promql/promql-field.tsx';

export interface Tested {
  /** Null if there are no tests or they haven't run. */
  readonly tests: RuleTestsDto['tests'] | null;
  /** An error in the tests themselves. */
  readonly fault: ExprFault | null;
}

const faultOf = (error: Error): ExprFault => {
  const { line = 1, column = 1 } = (error instanceof ApiError ? error.problem : null) ?? {};
  return { message: error.message, line, column };
};

/** The number of tests that passed. */
export const passed = (tests: RuleTestsDto['tests']): number =>
  tests.filter(({ failures }) => failures.length === 0).length;

/**
 * The results of a draft's unit tests, which run when the user stops typing.
 * @param id the ID of the edited rule; null for a new one
 * @param settings the settings of the draft's group; part of the cache key, since the results depend on them
 */
export const useTests = (draft: RuleDraftDto, id: string | null, settings: unknown): Tested => {
  const debounced = useDebounced(draft);
  const isComplete = debounced.tests !== '' && debounced.expr.trim() !== '' && debounced.name !== '';
  const { data, error } = useSWR<RuleTestsDto, Error>(
    isComplete ? ['/api/rules/test', JSON.stringify([debounced, id, settings])] : null,
    () => request('post /api/rules/test', { body: { ...debounced, id } }),
    { keepPreviousData: true, shouldRetryOnError: false, revalidateOnFocus: false },
  );
  if (!isComplete) return { tests: null, fault: null };
  return error === undefined
    ? { tests: data?.tests ?? null, fault: null }
    : { tests: null, fault: faultOf(error) };
};
