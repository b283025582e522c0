import { useEffect, useRef, useState } from 'react';

import { browserNow } from '#lib/view/client/server-clock.ts';

const SETTLED_MS = 5000;

/**
 * Limits how often rows are reordered: at most once in five seconds, and never while the pointer or the focus is in
 * the list. The first rows and those of a new subject appear immediately.
 * @param subject what the rows belong to
 */
export const useSettled = (
  wanted: readonly string[],
  isHeld: boolean,
  subject: string,
): readonly string[] => {
  const [shown, show] = useState({ ids: wanted, subject });
  const changedAt = useRef(0);
  const isFirst = shown.ids.length === 0 && wanted.length > 0;
  if (shown.subject !== subject || isFirst) show({ ids: wanted, subject });
  const key = wanted.join('\n');
  const isSame = shown.ids.join('\n') === key;
  useEffect(() => {
    changedAt.current = browserNow();
  }, [shown]);
  useEffect(() => {
    if (isSame || isHeld) return undefined;
    const timer = setTimeout(
      () => show({ ids: key === '' ? [] : key.split('\n'), subject }),
      Math.max(0, changedAt.current + SETTLED_MS - browserNow()),
    );
    return () => clearTimeout(timer);
  }, [isHeld, isSame, key, subject]);
  return shown.ids;
};
