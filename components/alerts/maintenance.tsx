import { Glyph } from '#components/marks/glyphs.tsx';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

const REFRESH_MS = 60_000;
const LISTED = 3;

/** Announces maintenance on every page: what is overdue, then what is under way, then what is planned. */
export const Maintenance = () => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  const newest = useSnapshot().events.find(({ kind }) => kind === 'silence.changed')?.id;
  const { data } = useRead(address('/api/silences'), REFRESH_MS, newest);
  const planned = (data?.silences ?? [])
    .map((silence) => ({
      ...silence,
      isOver: silence.state === 'expired' || Date.parse(silence.endsAt) <= now,
    }))
    .filter(({ title, isOver, reservation }) => reservation === 'held' || (title !== '' && !isOver))
    .sort((a, b) => Number(b.isOver) - Number(a.isOver));
  if (now === 0 || planned.length === 0) return null;
  return (
    <ul className="mb-4 grid gap-1" data-testid="maintenance">
      {planned.slice(0, LISTED).map(({ id, state, title, startsAt, endsAt, isOver }) => (
        <li key={id} className="flex items-center gap-2">
          <Glyph name={isOver ? 'warning' : 'maintenance'} />
          <Link href="/alerts#silences" prefetch={false} className="wrap-anywhere">
            <b>{title}</b>{' '}
            <span className="text-ink-2">
              {state === 'pending' && Date.parse(startsAt) > now
                ? t('maintenance.planned', { from: clock(startsAt), to: clock(endsAt) })
                : t(isOver ? 'maintenance.overdue' : 'maintenance.active', { to: clock(endsAt) })}
            </span>
          </Link>
        </li>
      ))}
      {planned.length > LISTED && (
        <li className="note pl-5">
          <Link href="/alerts#silences" prefetch={false}>
            {t('embed.more', { count: planned.length - LISTED })}
          </Link>
        </li>
      )}
    </ul>
  );
};
