import './panel.css';

import { createContext, use } from 'react';

import { textWidth } from '#components/charts/text-width.ts';
import { Glyph, glyphOfMark } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useShortNames } from '#components/marks/short-name.tsx';
import { useBrowserClock, useClock } from '#components/shell/use-now.ts';
import {
  useBetween,
  useLang,
  useNameOf,
  useText,
  useTextWithNames,
  useTimeZone,
  useTranslations,
} from '#components/translations.tsx';
import type { HeadlineDto } from '#lib/embeds/api/schema.ts';
import type { TextDto } from '#lib/http/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { namesWithin } from '#lib/model/clusters/member-name.ts';
import type { Ms } from '#lib/model/time.ts';
import { clockTime } from '#lib/view/format/time.ts';
import { toServerTime } from '#lib/view/client/server-clock.ts';

import { useFit, useSize } from './use-fit.ts';

/** The metadata of a panel's snapshot: when the server read it, by the browser's clock, and which past time it shows, if any. */
export interface SnapshotState {
  readonly readAt: number | null;
  readonly pastAt: string | null;
  readonly refreshMs: number;
  /** Why the last refresh failed; null: it didn't. */
  readonly failure: string | null;
  /** That the monitor has no network; null: it has. */
  readonly isolated: TextDto | null;
}
/** Null if the panel shows only a sentence. */
const SnapshotContext = createContext<SnapshotState | null>(null);
export const SnapshotProvider = SnapshotContext.Provider;

/** The reference time for ages: the panel's past time, or the server's present; 0 during server rendering. */
export const usePanelNow = (): number => {
  const clock = useClock();
  const pastAt = use(SnapshotContext)?.pastAt ?? null;
  return pastAt === null || clock === 0 ? clock : Date.parse(pastAt);
};

/** Returns a function that writes a time as the panel's time sees it; empty during server rendering. */
export const usePanelClock = (): ((at: string | Ms) => string) => {
  const lang = useLang();
  const timeZone = useTimeZone();
  const now = usePanelNow();
  return (at) => (now === 0 ? '' : clockTime(at, lang, now, timeZone));
};

/** How many refreshes may fail before the snapshot counts as stale. */
const MISSED = 2;

/** A reference time on another day, so that `clockTime` includes the date. */
const WITH_DAY = 0;

const isStale = ({ readAt, pastAt, refreshMs, failure }: SnapshotState, now: number): boolean =>
  pastAt === null && (failure !== null || (readAt !== null && now - readAt > (MISSED + 1) * refreshMs));

/** How many characters a name in a sentence may have: about half a line. */
const nameLength = (widthPx: number): number => Math.max(24, Math.floor(widthPx / 18));

/** A sentence keeps its names whole while it takes fewer lines than this, with some room for where they break. */
const LINES = 1.5;
const SENTENCE_PX = 16;

const Age = () => {
  const t = useTranslations();
  const lang = useLang();
  const timeZone = useTimeZone();
  const now = useBrowserClock();
  const snapshot = use(SnapshotContext);
  if (now === 0 || snapshot === null) return null;
  const { readAt, pastAt } = snapshot;
  if (pastAt !== null)
    return <span>{t('embed.at', { day: clockTime(pastAt, lang, WITH_DAY, timeZone) })}</span>;
  if (readAt === null) return <span>{t('ui.connecting')}</span>;
  const ageMs = Math.max(0, now - readAt);
  return isStale(snapshot, now) ? (
    <b className="text-suspect-ink">
      {t('ui.stale', { sinceAt: new Date(toServerTime(readAt)).toISOString() })}
    </b>
  ) : (
    <span>{t('ui.age', { ageMs: Math.round(ageMs / 1000) * 1000 })}</span>
  );
};

/** What a panel is limited to, for its `note`. */
export const useScope = ({ scope }: { readonly scope: string | null }): string => {
  const t = useTranslations();
  const nameOf = useNameOf();
  return scope === null ? t('ui.all-clusters') : nameOf('cluster', scope);
};

/** What `PanelFrame` needs of a headline. @param names more ids that its sentences may contain */
export const useSaid = (
  { mark, title, cause, names: own, within }: HeadlineDto,
  names: readonly string[] = [],
) => {
  const withNames = useTextWithNames();
  const nameOf = useNameOf();
  const write = (text: TextDto): string =>
    withNames(text, within === undefined ? nameOf : namesWithin(nameOf, within, own));
  return {
    glyph: glyphOfMark(mark),
    sentence: write(title),
    cause: cause.map(write).join(useBetween()),
    names: [...own, ...names],
  };
};

/** The frame of every panel, even without data: a title, the age of the snapshot and one sentence. */
export const PanelFrame = ({
  title,
  note = null,
  href,
  glyph = null,
  sentence,
  cause = '',
  names = [],
  children,
}: {
  title: string;
  note?: string | null;
  /** The page that the panel belongs to; null for panels whose readers have no account. */
  href: string | null;
  glyph?: GlyphName | null;
  sentence: string;
  /** Follows the sentence where there is room. */
  cause?: string;
  /** The ids of the nodes and clusters that both may mention. */
  names?: readonly string[];
  children?: React.ReactNode;
}) => {
  const write = useText();
  const between = useBetween();
  const t = useTranslations();
  const timeZone = useTimeZone();
  const panel = useFit();
  const [size, measure] = useSize();
  const snapshot = use(SnapshotContext);
  const now = useBrowserClock();
  const nameOf = useNameOf();
  const widthPx = size?.width ?? Infinity;
  // Only the names that are said count, so they keep more of their words.
  const said = names
    .map((id) => nameOf('subject', id))
    .filter((name) => `${sentence} ${cause}`.includes(name));
  const short = [...useShortNames(said, nameLength(widthPx))].sort(([a], [b]) => b.length - a.length);
  const shorten = (text: string): string =>
    textWidth(text, SENTENCE_PX) < LINES * widthPx
      ? text
      : short.reduce((shortened, [name, form]) => shortened.replaceAll(name, () => form), text);
  const doubt =
    snapshot !== null && isStale(snapshot, now)
      ? (snapshot.failure ?? t('embed.outdated'))
      : snapshot?.isolated
        ? write(snapshot.isolated)
        : null;
  const first = doubt ?? sentence;
  const second = doubt === null ? cause : `${t('ui.last-known-state')}${sentence}`;
  const mark = doubt === null ? glyph : 'unknown';
  return (
    <div ref={measure} className="panel-box">
      <section
        ref={panel}
        data-stale={doubt !== null}
        className="panel"
        role="group"
        aria-label={title}
        data-testid="panel"
      >
        <div className="panel-top" data-past={snapshot?.pastAt != null}>
          <h1 title={title}>
            {href === null ? (
              title
            ) : (
              <a href={withBasePath(href)} target="_blank" rel="noopener">
                {title}
              </a>
            )}
          </h1>
          {note !== null && (
            <span className="min-w-0 flex-1 truncate text-ink-3" data-testid="scope">
              {note}
            </span>
          )}
          <span className="panel-age" data-testid="snapshot-age">
            {timeZone !== undefined && `${timeZone} · `}
            <Age />
          </span>
        </div>
        <p className="panel-says" data-testid="sentence" title={`${first}${between}${second}`.trim()}>
          {mark !== null && <Glyph name={mark} size={16} />}
          <span className="min-w-0">
            <span className="panel-sentence">{shorten(first)}</span>
            {second !== '' && (
              <span className="panel-cause">
                {between}
                {shorten(second)}
              </span>
            )}
          </span>
        </p>
        {children}
      </section>
    </div>
  );
};

export const Values = ({ children }: { children: React.ReactNode }) => (
  <dl className="panel-values">{children}</dl>
);

/** @param isMinor whether a low frame does without it */
export const Value = ({
  label,
  isMinor = false,
  children,
}: {
  label: string;
  isMinor?: boolean;
  children: React.ReactNode;
}) => (
  <div className={isMinor ? 'panel-value panel-minor' : 'panel-value'}>
    <dt className="text-12 text-ink-3">{label}</dt>
    <dd>{children}</dd>
  </div>
);
