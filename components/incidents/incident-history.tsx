import { useState } from 'react';

import { useRights } from '#components/accounts/rights.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { foldRuns, glyphOf } from '#components/overview/event-list.tsx';
import { incidentHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useText, useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';

import { ExportButton } from './export.tsx';
import { NoteButton } from './note.tsx';

type Entry = IncidentPageDto['history'][number];

const TOGETHER_MS = 10_000;

interface Line {
  readonly event: Entry;
  /** How many similar events followed shortly after and are hidden. */
  readonly more: number;
}

const isLike = (a: Entry, b: Entry): boolean =>
  a.kind === b.kind && a.title.code === b.title.code && a.title.params.rule === b.title.params.rule;

/** Omits details and folds similar events: a rack that goes down is one line, not thirty. */
const shortened = (history: readonly Entry[]): Line[] => {
  const runs: Entry[][] = [];
  const diagnoses = new Set<string>();
  for (const event of history) {
    if (event.isMinor || diagnoses.has(event.title.text)) continue;
    if (event.kind === 'diagnosis.changed') diagnoses.add(event.title.text);
    const run = runs.findLast(
      ([first]) =>
        first !== undefined &&
        isLike(first, event) &&
        event.kind !== 'annotation' &&
        Date.parse(event.at) - Date.parse(first.at) < TOGETHER_MS,
    );
    if (run === undefined) runs.push([event]);
    else run.push(event);
  }
  return foldRuns(runs).toSorted((a, b) => a.event.at.localeCompare(b.event.at));
};

const Row = ({ line: { event, more } }: { line: Line }) => {
  const t = useTranslations();
  const write = useText();
  const { clock } = useTimes();
  return (
    <li
      className="grid min-h-7 grid-cols-[minmax(62px,auto)_16px_minmax(0,1fr)] items-baseline gap-1.5 py-1"
      data-kind={event.kind}
    >
      <time className="text-12 whitespace-nowrap text-ink-3" dateTime={event.at}>
        {clock(event.at)}
      </time>
      <span className="relative top-px">
        <Glyph name={glyphOf(event)} />
      </span>
      <span className="whitespace-pre-wrap">
        {write(event.title)}
        {more > 0 && <span className="text-ink-3"> {t('ui.more-like-it', { count: more })}</span>}
        {event.kind === 'annotation' && event.actor !== null && (
          <span className="text-ink-3"> {t('incidents.by', { name: event.actor })}</span>
        )}
      </span>
    </li>
  );
};

/** What happened, oldest first, including notes from users. */
export const IncidentHistory = ({
  incident,
  refresh,
}: {
  incident: IncidentPageDto;
  refresh: () => void;
}) => {
  const t = useTranslations();
  const { clock } = useTimes();
  const { mayChange } = useRights();
  const { isPast } = useInstant();
  const [isWhole, setWhole] = useState(false);
  const { id, history } = incident;
  const short = shortened(history);
  const lines = isWhole ? history.map((event) => ({ event, more: 0 })) : short;
  const opened = history.find(({ kind }) => kind === 'incident.opened')?.at ?? incident.since;
  return (
    <section>
      <SectionHead title={t('incidents.history')}>
        {short.length < history.length && (
          <button
            type="button"
            className="ml-auto text-12 text-ink-2 underline decoration-line-2 underline-offset-3 hover:text-ink"
            aria-expanded={isWhole}
            onClick={() => setWhole(!isWhole)}
          >
            {isWhole ? t('incidents.show-less') : t('incidents.show-all', { count: history.length })}
          </button>
        )}
      </SectionHead>
      <ol data-testid="history">
        {lines.map((line) => (
          <Row key={line.event.id} line={line} />
        ))}
      </ol>
      {incident.isHistoryCut && <p className="note">{t('incidents.cut', { count: history.length })}</p>}
      <div className="mt-3 flex flex-wrap gap-2">
        {!isPast && mayChange(incident.clusters.map((cluster) => cluster.id)) && (
          <NoteButton id={id} refresh={refresh} />
        )}
        <Link href={`${incidentHref(id)}?at=${encodeURIComponent(opened)}`} className="btn">
          {t('incidents.replay', { startAt: clock(opened) })}
        </Link>
        <ExportButton incident={incident} />
      </div>
    </section>
  );
};
