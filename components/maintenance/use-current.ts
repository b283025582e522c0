import { useEffect, useState } from 'react';

import { useBrowserClock } from '#components/shell/use-now.ts';
import { useLang } from '#components/translations.tsx';
import type { StopAnswerDto } from '#lib/maintenance/api/schema.ts';
import type { NodeSelection } from '#lib/model/clusters/selection.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';
import { extend } from '#lib/view/api.ts';
import type { Address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';
import { isEmpty, stopAddress } from '#lib/view/selection.ts';
import { browserNow } from '#lib/view/client/server-clock.ts';

const REFRESH_MS: Ms = 1000;
/** After a slow answer, the next one must come before that one is too old. */
const PAUSE_MS: Ms = 250;
/** An answer to an older question says nothing about now. */
const CURRENT_MS: Ms = 5000;

/** Neither of the two: it is being read. */
export interface Current<Answer> {
  readonly data?: Answer;
  readonly error?: string;
  /** When the question was first asked, by `performance.now()`. */
  readonly askedAt?: Ms;
}

/**
 * Keeps reading an answer that people act on. Unlike `useRead`, it never returns one that is old, that is to another
 * question, or after which a read has failed.
 * @param isDated tells the server how old the question is, so that it reads the members anew only once
 */
export const useCurrent = <Answer>(question: Address<Answer> | null, isDated = false): Current<Answer> => {
  const lang = useLang();
  const now = useBrowserClock();
  const asked = question === null ? null : extend(question, { lang });
  const [last, setLast] = useState<(Current<Answer> & { asked: string; at: Ms }) | null>(null);
  useEffect(() => {
    if (asked === null) return undefined;
    let isWanted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const askedAt = performance.now();
    const read = async (): Promise<void> => {
      const at = browserNow();
      const sent = isDated
        ? extend(asked, { askedAgoMs: String(Math.floor(performance.now() - askedAt)) })
        : asked;
      const result = document.hidden
        ? {}
        : await getJson(sent, { signal: AbortSignal.timeout(CURRENT_MS) }).then(
            (data) => ({ data }),
            (cause: unknown) => ({ error: messageOf(cause) }),
          );
      if (!isWanted) return;
      setLast({ ...result, asked, askedAt, at });
      timer = setTimeout(() => void read(), Math.max(PAUSE_MS, at + REFRESH_MS - browserNow()));
    };
    void read();
    return () => {
      isWanted = false;
      clearTimeout(timer);
    };
  }, [asked, isDated]);
  return last?.asked === asked && (last.error !== undefined || now - last.at <= CURRENT_MS) ? last : {};
};

/** What would happen if the selection stopped now; null: nothing is selected. */
export const useStopAnswer = (selection: NodeSelection): Current<StopAnswerDto> | null => {
  const current = useCurrent(isEmpty(selection) ? null : stopAddress(selection), true);
  return isEmpty(selection) ? null : current;
};
