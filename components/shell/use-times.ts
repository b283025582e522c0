import { useLang, useTimeZone } from '#components/translations.tsx';
import type { Ms } from '#lib/model/time.ts';
import { clockTime, sinceSpan } from '#lib/view/format/time.ts';

import { useNow } from './use-now.ts';

/** Writes times as the page's time sees them. Empty until hydration, because the server doesn't know the time zone. */
export const useTimes = () => {
  const lang = useLang();
  const timeZone = useTimeZone();
  const now = useNow();
  return {
    now,
    /** `14:32:07`, with the day if it is another one. */
    clock: (at: string | Ms): string => (now === 0 ? '' : clockTime(at, lang, now, timeZone)),
    /** How long ago it was. */
    since: (at: string): string => (now === 0 ? '' : sinceSpan(at, lang, now)),
  };
};
