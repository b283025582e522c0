import './panel.css';

import { createContext, use } from 'react';

import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useBrowserClock, useClock } from '#components/shell/use-now.ts';
import { useBetween, useLang, useText, useTranslations } from '#components/translations.tsx';
import type { TextDto } from '#lib/http/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { clockTime } from '#lib/view/format/time.ts';
import { toServerTime } from '#lib/view/client/server-clock.ts';

/** The metadata of a panel's snapshot: when it was received, and which past time it shows, if any. */
export interface SnapshotState {
  readonly receivedAt: number | null;
  readonly pastAt: string | null;
  readonly refreshMs: number;
  readonly isLost: boolean;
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

/** How many refreshes may fail before the snapshot counts as stale. */
const MISSED = 2;

/** A reference time on another day, so that `clockTime` includes the date. */
const WITH_DAY = 0;

const Age = () => {
  const t = useTranslations();
  const lang = useLang();
  const now = useBrowserClock();
  const snapshot = use(SnapshotContext);
  if (now === 0 || snapshot === null) return null;
  const { receivedAt, pastAt, refreshMs, isLost } = snapshot;
  if (pastAt !== null) return <span>{t('embed.at', { day: clockTime(pastAt, lang, WITH_DAY) })}</span>;
  if (receivedAt === null) return <span>{t('ui.connecting')}</span>;
  const ageMs = Math.max(0, now - receivedAt);
  return isLost || ageMs > (MISSED + 1) * refreshMs ? (
    <b className="text-suspect-ink">
      {t('ui.stale', { sinceAt: new Date(toServerTime(receivedAt)).toISOString() })}
    </b>
  ) : (
    <span>{t('ui.age', { ageMs: Math.round(ageMs / 1000) * 1000 })}</span>
  );
};

/** The frame of every panel, even without data: a title, the age of the snapshot and one sentence. */
export const PanelFrame = ({
  title,
  note = null,
  href,
  glyph = null,
  sentence,
  children,
}: {
  title: string;
  note?: string | null;
  /** The page that the panel belongs to; null for panels whose readers have no account. */
  href: string | null;
  glyph?: GlyphName | null;
  sentence: string;
  children?: React.ReactNode;
}) => {
  const write = useText();
  const between = useBetween();
  const isolated = use(SnapshotContext)?.isolated ?? null;
  return (
    <div className="panel-box">
      <section className="panel" role="group" aria-label={title} data-testid="panel">
        <div className="panel-top">
          <h1>
            {href === null ? (
              title
            ) : (
              <a href={withBasePath(href)} target="_blank" rel="noopener">
                {title}
              </a>
            )}
          </h1>
          {note !== null && (
            <span className="text-ink-3 wrap-anywhere" data-testid="scope">
              {note}
            </span>
          )}
          <span className="panel-age" data-testid="snapshot-age">
            <Age />
          </span>
        </div>
        <p className="panel-says" data-testid="sentence">
          {glyph !== null && <Glyph name={isolated === null ? glyph : 'unknown'} size={16} />}
          <span>{isolated === null ? sentence : `${write(isolated)}${between}${sentence}`}</span>
        </p>
        {children}
      </section>
    </div>
  );
};

export const Values = ({ children }: { children: React.ReactNode }) => (
  <dl className="panel-values">{children}</dl>
);

export const Value = ({ label, children }: { label: string; children: React.ReactNode }) => (
  <div className="panel-value">
    <dt className="text-12 text-ink-3">{label}</dt>
    <dd>{children}</dd>
  </div>
);
