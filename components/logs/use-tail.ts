import { useEffect, useState } from 'react';

import { address } from '#lib/view/api.ts';
import type { LogLineDto } from '#lib/logs/api/schema.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { getJson } from '#lib/view/client/http.ts';

const MAX_LINES = 1000;
const RETRY_MS = 5000;

interface Tail {
  readonly q: string;
  /** Newest first. */
  readonly lines: readonly LogLineDto[];
  readonly dropped: number;
  readonly error: string | null;
}

/** Receives new lines while `isLive`. */
export const useTail = (q: string, isLive: boolean): Tail => {
  const none: Tail = { q, lines: [], dropped: 0, error: null };
  const [tail, setTail] = useState<Tail>(none);
  useEffect(() => {
    if (!isLive) return undefined;
    const stop = new AbortController();
    let retry: ReturnType<typeof setTimeout> | undefined;
    let cursor: string | null = null;
    const follow = async (): Promise<void> => {
      while (!stop.signal.aborted) {
        const next: { lines: LogLineDto[]; cursor: string; dropped: number } = await getJson(
          address('/api/logs/tail', { q: q === '' ? null : q, cursor }),
          { signal: stop.signal },
        );
        ({ cursor } = next);
        setTail((before) => {
          const known = before.q === q ? before : { lines: [], dropped: 0 };
          return {
            q,
            lines: [...next.lines, ...known.lines].slice(0, MAX_LINES),
            dropped: known.dropped + next.dropped,
            error: null,
          };
        });
      }
    };
    const start = (): void => {
      follow().catch((cause: unknown) => {
        if (stop.signal.aborted) return;
        setTail((before) => ({ ...before, q, error: messageOf(cause) }));
        retry = setTimeout(start, RETRY_MS);
      });
    };
    start();
    return () => {
      stop.abort();
      clearTimeout(retry);
      setTail({ q, lines: [], dropped: 0, error: null });
    };
  }, [q, isLive]);
  return tail.q === q ? tail : none;
};
