'use client';

import { usePathname, useRouter } from 'next/navigation';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { toast, Toaster } from 'sonner';

import { RightsNote } from '#components/accounts/rights-note.tsx';
import { useRights } from '#components/accounts/rights.tsx';
import { Maintenance } from '#components/alerts/maintenance.tsx';
import { DowntimesProvider } from '#components/charts/downtimes.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { LazyAddDialog } from '#components/settings/add-button.tsx';
import { LangProvider, TitlesProvider, useTranslations } from '#components/translations.tsx';
import type { Lang } from '#lib/messages/lang.ts';
import { browserNow, syncClock } from '#lib/view/client/server-clock.ts';

import { Canary } from '#components/shell/canary.tsx';
import { onDemand } from '#components/shell/on-demand.tsx';
import { showFailure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useHref } from '#components/shell/link.tsx';
import { FirstProvider, useSnapshot } from '#components/shell/live.ts';
import type { FirstSnapshot } from '#components/shell/live.ts';
import { Timed, useIsolated } from '#components/shell/lost-connection.tsx';
import { useIsOpening } from '#components/shell/opening.tsx';
import { toggleTheme } from '#components/shell/preferences.ts';
import type { Entry } from './palette.tsx';
import { PAGES } from '#components/shell/pages.ts';
import { Rail } from './rail.tsx';
import { SampleBand, SampleControls } from './sample-notice.tsx';
import { SectionTabs } from '#components/shell/section-tabs.tsx';
import { Strip } from './strip.tsx';
import { TimeField } from './time-field.tsx';
import { goTo, setWall, step } from '#components/shell/travel.ts';
import { Troubles } from './troubles.tsx';
import { isTyping } from '#components/shell/typing.ts';
import { mayLeave } from '#components/shell/unsaved.ts';
import { useStoppedAt } from '#components/shell/use-now.ts';
import { useWall } from '#components/shell/use-wall.ts';

const FaultDrawer = onDemand(async () => (await import('#components/faults/fault-drawer.tsx')).FaultDrawer);
const Palette = onDemand(async () => (await import('./palette.tsx')).Palette);
const Shortcuts = onDemand(async () => (await import('#components/shell/shortcuts.tsx')).Shortcuts);

/** Why the snapshot at the page's time is unavailable. */
const Failure = () => {
  const t = useTranslations();
  const { failure } = useSnapshot();
  const { rejected } = useInstant();
  if (rejected !== null)
    return (
      <p role="alert" className="st mb-5 whitespace-normal text-down-ink">
        <Glyph name="down" />
        {t(`ui.time.refused.${rejected.why}`, { text: rejected.text })}
      </p>
    );
  if (failure === null) return null;
  return (
    <div role="alert" className="mb-5">
      <p className="st text-down-ink">
        <Glyph name="down" />
        {t('ui.failed')}
      </p>
      <pre className="well mt-1">{failure}</pre>
    </div>
  );
};

type Opened = 'add' | 'faults' | 'keys' | 'palette' | 'time';

/** What the palette can do besides opening pages. */
const useCommands = (open: (next: Opened) => void): Entry[] => {
  const { isEditor } = useRights();
  const t = useTranslations();
  const { isPast } = useInstant();
  const isDemo = useSnapshot().status?.demo === true;
  const opening = (next: Opened) => () => {
    open(next);
    return true;
  };
  return [
    ...(isEditor && !isPast ? [{ id: 'add', text: t('palette.add'), run: opening('add') }] : []),
    { id: 'time', text: t('palette.time'), keys: 't', run: opening('time') },
    ...(isPast ? [{ id: 'now', text: t('palette.now'), keys: '.', run: () => void goTo(null) }] : []),
    ...(isDemo && !isPast && isEditor
      ? [{ id: 'faults', text: t('ui.faults'), keys: 'f', run: opening('faults') }]
      : []),
    { id: 'theme', text: t('palette.theme'), keys: 'd', run: toggleTheme },
    { id: 'wall', text: t('palette.wall'), run: () => setWall(true) },
    { id: 'keys', text: t('ui.keys.title'), keys: '?', run: opening('keys') },
  ];
};

const Frame = ({ children }: { children: React.ReactNode }) => {
  const t = useTranslations();
  const router = useRouter();
  const href = useHref();
  const { isEditor } = useRights();
  const { isPast } = useInstant(); // faults can't be injected in the past
  const isIsolated = useIsolated() !== null;
  const isOld = useStoppedAt() !== null || isIsolated;
  const [open, setOpen] = useState<Opened | null>(null);
  const [searched, setSearched] = useState('');
  if (open !== 'palette' && searched !== '') setSearched('');
  const isWall = useWall();
  const main = useRef<HTMLElement>(null);
  const isOpening = useIsOpening(main);
  const commands = useCommands(setOpen);
  /** When `g` was pressed, on the clock of event timestamps, which starts at zero. */
  const wentAt = useRef(-Infinity);
  /** Takes the keys that are meant for a dialog that is still loading, before the page reads them as shortcuts. */
  const typeAhead = useEffectEvent((event: KeyboardEvent): void => {
    if (event.target instanceof Element && event.target.closest('[role=dialog]') !== null) return;
    if (event.key === 'Escape') setOpen(null);
    if (open !== 'palette' || event.key.length > 1 || event.ctrlKey || event.metaKey) return;
    event.preventDefault();
    event.stopPropagation();
    setSearched((text) => text + event.key);
  });
  useEffect(() => {
    const listener = (event: KeyboardEvent): void => typeAhead(event);
    addEventListener('keydown', listener, true);
    return () => removeEventListener('keydown', listener, true);
  }, []);
  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      if ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === 'k') {
        event.preventDefault(); // some browsers would focus their address bar
        setOpen('palette');
      }
      if (event.ctrlKey || event.metaKey || event.altKey || isTyping(event.target)) return;
      const isSecond = event.timeStamp - wentAt.current < 1000;
      wentAt.current = -Infinity;
      const page = isSecond ? PAGES.find(({ key }) => key === event.key) : undefined;
      if (page !== undefined && mayLeave()) router.push(href(page.href));
      else if (event.key === 'g') wentAt.current = event.timeStamp;
      else if (event.key === '[')
        void step('back').then((found) => found || toast(t('ui.time.no-earlier')), showFailure);
      else if (event.key === ']') void step('on').catch(showFailure);
      else if (event.key === '.') goTo(null);
      else if (event.key === 't') {
        event.preventDefault(); // the field that opens must not receive the key
        setOpen('time');
      } else if (event.key === 'f' && !isPast) setOpen('faults');
      else if (event.key === 'd') toggleTheme();
      else if (event.key === '?') setOpen('keys');
    };
    addEventListener('keydown', onKey);
    document.body.dataset.alive = ''; // the page now handles keys and clicks
    return () => removeEventListener('keydown', onKey);
  }, [router, href, isPast, t]);
  return (
    <div className="frame" data-wall={isWall ? '' : undefined}>
      <a
        href="#main"
        className="sr-only focus:not-sr-only focus:absolute focus:z-30 focus:bg-ground focus:p-2"
      >
        {t('ui.skip')}
      </a>
      <Rail />
      <Strip
        sample={<SampleControls onOpen={setOpen} />}
        onKeys={() => setOpen('keys')}
        onSearch={() => setOpen('palette')}
        time={<TimeField open={open === 'time'} onOpen={(isOpen) => setOpen(isOpen ? 'time' : null)} />}
      />
      <main
        className={isOld ? 'main lost' : 'main'}
        id="main"
        tabIndex={-1}
        ref={main}
        data-opening={isOpening ? '' : undefined}
      >
        {!isWall && <SampleBand onOpen={setOpen} />}
        {!isWall && <SectionTabs />}
        <Failure />
        <Canary />
        <Troubles />
        <Maintenance />
        {!isWall && <RightsNote />}
        {children}
      </main>
      <FaultDrawer open={open === 'faults' && !isPast && isEditor} onClose={() => setOpen(null)} />
      <Palette
        open={open === 'palette'}
        onClose={() => setOpen(null)}
        go={(to) => {
          if (mayLeave()) router.push(href(to));
        }}
        commands={commands}
        text={searched}
        setText={setSearched}
      />
      <LazyAddDialog open={open === 'add'} onClose={() => setOpen(null)} />
      <Shortcuts open={open === 'keys'} onClose={() => setOpen(null)} />
      <Toaster position="bottom-right" style={{ fontFamily: 'inherit' }} />
    </div>
  );
};

const Titled = ({ children }: { children: React.ReactNode }) => (
  <TitlesProvider value={useSnapshot().naming.titles}>{children}</TitlesProvider>
);

/** Sets the clock by the time at which the server rendered the page. Scripts may start long after it arrived. */
const syncWithPage = (first: FirstSnapshot | null): void => {
  if (first === null || typeof window === 'undefined') return;
  const [page] = performance.getEntriesByType('navigation');
  const ageMs =
    page instanceof PerformanceNavigationTiming && page.responseStart > 0
      ? performance.now() - page.responseStart
      : 0;
  syncClock(first.status.at, browserNow() - Math.floor(ageMs));
};

/** Everything around a page: navigation, top bar, drawers, language and the live snapshot. */
export const Shell = ({
  lang,
  serverZone,
  first,
  children,
}: {
  lang: Lang;
  serverZone: string;
  first: FirstSnapshot | null;
  children: React.ReactNode;
}) => {
  useState(() => syncWithPage(first)); // once, before any child reads the clock
  return (
    <LangProvider value={lang} serverZone={serverZone} isOverview={usePathname() === '/'}>
      <FirstProvider value={first}>
        <Timed>
          <Titled>
            <Frame>
              <DowntimesProvider>{children}</DowntimesProvider>
            </Frame>
          </Titled>
        </Timed>
      </FirstProvider>
    </LangProvider>
  );
};
