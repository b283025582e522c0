import { Glyph } from '#components/marks/glyphs.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

const REFRESH_MS = 60_000;

/** Announces planned maintenance on every page, before it starts and while it lasts. */
export const Maintenance = () => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  const newest = useSnapshot().events.find(({ kind }) => kind === 'silence.changed')?.id;
  const { data } = useRead(address('/api/silences'), REFRESH_MS, newest);
  const planned = (data?.silences ?? []).filter(
    ({ title, endsAt }) => title !== '' && now > 0 && Date.parse(endsAt) > now,
  );
  if (planned.length === 0) return null;
  return (
    <ul className="mb-4 grid gap-1" data-testid="maintenance">
      {planned.map(({ id, title, startsAt, endsAt }) => (
        <li key={id} className="flex items-center gap-2">
          <Glyph name="maintenance" />
          <span>
            <b>{title}</b>{' '}
            <span className="text-ink-2">
              {Date.parse(startsAt) > now
                ? t('maintenance.planned', { from: clock(startsAt), to: clock(endsAt) })
                : t('maintenance.active', { to: clock(endsAt) })}
            </span>
          </span>
        </li>
      ))}
    </ul>
  );
};
