import { useEffect, useRef } from 'react';
import useSWR from 'swr';

import { useInstant } from '#components/shell/instant.tsx';
import type { Ms } from '#lib/model/time.ts';

/**
 * The latest answer to a question that moves with time. Every answer is shown, however slow, and the question isn't
 * asked again while one is under way. While `isLoading`, the data is that of the previous question.
 * @param question what is asked, without the current time; null asks nothing. A new one is asked at once.
 * @param changed the question is asked again when this changes, such as the rounded time
 * @param refreshMs it is also asked again this long after each answer, unless the page's time is past
 */
export const useLatest = <Answer>(
  question: readonly unknown[] | null,
  changed: unknown,
  ask: () => Promise<Answer>,
  refreshMs: Ms = 0,
): { readonly data: Answer | undefined; readonly error: Error | undefined; readonly isLoading: boolean } => {
  const { text: at, isPast } = useInstant();
  const askedFor = useRef(changed);
  const { data, error, isLoading, isValidating, mutate } = useSWR<Answer, Error>(
    question === null ? null : [...question, at],
    () => {
      askedFor.current = changed;
      return ask();
    },
    { keepPreviousData: true, revalidateOnFocus: false, refreshInterval: isPast ? 0 : refreshMs },
  );
  useEffect(() => {
    // SWR would discard the answer that is under way.
    if (isValidating || askedFor.current === changed) return;
    askedFor.current = changed;
    void mutate();
  }, [changed, isValidating, mutate]);
  return { data: question === null ? undefined : data, error, isLoading };
};
