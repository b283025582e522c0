import { useRights } from '#components/accounts/rights.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { glyphOf } from '#components/overview/event-list.tsx';
import { incidentHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { Sentences } from '#components/summary/sentences.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { turningPoints } from '#lib/view/client/turning-points.ts';
import type { TurningPoint } from '#lib/view/client/turning-points.ts';

import { NoteButton } from '#components/incidents/note.tsx';

const Row = ({ point: { at, text, event, more } }: { point: TurningPoint }) => {
  const t = useTranslations();
  const { clock } = useTimes();
  return (
    <li
      className="grid min-h-7 grid-cols-[minmax(62px,auto)_16px_minmax(0,1fr)] items-baseline gap-1.5 py-1"
      data-kind={event?.kind}
    >
      <time className="text-12 whitespace-nowrap text-ink-3" dateTime={at}>
        {clock(at)}
      </time>
      <span className="relative top-px">
        <Glyph name={event === undefined ? 'info' : glyphOf(event)} />
      </span>
      <span className="whitespace-pre-wrap wrap-anywhere">
        <Sentences texts={[text]} />
        {more > 0 && <span className="text-ink-3"> {t('ui.more-like-it', { count: more })}</span>}
        {event?.kind === 'annotation' && event.actor !== null && (
          <span className="text-ink-3"> {t('incidents.by', { name: event.actor })}</span>
        )}
      </span>
    </li>
  );
};

/** Every event of an incident, oldest first. */
export const AllEvents = ({ incident: { history, isHistoryCut } }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  return (
    <>
      <ol data-testid="all-events">
        {history.map((event) => (
          <Row key={event.id} point={{ at: event.at, text: event.title, more: 0, event }} />
        ))}
      </ol>
      {isHistoryCut && <p className="note">{t('incidents.cut', { count: history.length })}</p>}
    </>
  );
};

/** The turning points, oldest first, including notes from users. */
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
  const { id, history, expiredUntil, haveNotesExpired } = incident;
  const opened = expiredUntil ?? history.find(({ kind }) => kind === 'incident.opened')?.at ?? incident.since;
  return (
    <section>
      <SectionHead title={t('incidents.what')} />
      <ol data-testid="history">
        {turningPoints(incident).map((point) => (
          <Row key={point.event?.id ?? `${point.at} ${JSON.stringify(point.text)}`} point={point} />
        ))}
      </ol>
      {expiredUntil !== null && (
        <p className="note">
          {t('incidents.expired', { until: expiredUntil, notes: haveNotesExpired ? 'lost' : 'kept' })}
        </p>
      )}
      <div className="mt-3 flex flex-wrap gap-2">
        {!isPast && mayChange(incident.clusters.map((cluster) => cluster.id)) && (
          <NoteButton id={id} refresh={refresh} />
        )}
        <Link href={`${incidentHref(id)}?at=${encodeURIComponent(opened)}`} className="btn">
          {t('incidents.replay', { startAt: clock(opened) })}
        </Link>
      </div>
    </section>
  );
};
