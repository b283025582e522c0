import { useSearchParams } from 'next/navigation';
import { createContext, use, useMemo } from 'react';

import { parseInstant } from '#lib/model/time.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

/** The time that the page shows. It is part of the URL, so that a link shows the same to everyone. */
export interface Instant {
  /** Null for now. */
  readonly at: Date | null;
  /** The same time in the API's format. */
  readonly text: string | null;
  readonly isPast: boolean;
  /** Text in the URL that isn't a valid time, or is in the future. The page then shows the current time. */
  readonly rejected: { readonly text: string; readonly why: 'unreadable' | 'future' } | null;
  /** The end of all displayed ranges: the page's time, or the server's present. */
  now(): number;
}

/** How far the clock of whoever wrote a link may be ahead of the server's. */
const SKEW_MS = 60_000;

/** Parses the time from a URL. */
export const readInstant = (written: string | null): Instant => {
  const present = { at: null, text: null, isPast: false, now: serverNow };
  if (written === null) return { ...present, rejected: null };
  const at = parseInstant(written);
  if (at === null) return { ...present, rejected: { text: written, why: 'unreadable' } };
  if (at > serverNow() + SKEW_MS) return { ...present, rejected: { text: written, why: 'future' } };
  const date = new Date(at);
  return { at: date, text: date.toISOString(), isPast: true, rejected: null, now: () => at };
};

const MomentContext = createContext<string | null>(null);
/** Lets a part of a page show another time than the rest; null: the same. */
export const MomentProvider = MomentContext.Provider;

/** The page's time, from `?at=`. */
export const useInstant = (): Instant => {
  const ofPage = useSearchParams().get('at');
  const written = use(MomentContext) ?? ofPage;
  return useMemo(() => readInstant(written), [written]);
};
