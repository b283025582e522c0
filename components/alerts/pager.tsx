import { Button } from '#components/marks/button.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { useOptions } from '#components/shell/use-options.ts';
import { useTranslations } from '#components/translations.tsx';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';

import { PAGE_ALERTS } from './use-pages.ts';
import type { ShownPage } from './use-pages.ts';

/** How many alerts of each name there are on all pages, so that thousands of one name hide no other. Each one filters. */
export const Names = ({ names }: Pick<AlertsDto, 'names'>) => {
  const t = useTranslations();
  const { setOptions } = useOptions();
  return (
    <ul className="mb-3 flex max-h-36 flex-wrap gap-1.5 overflow-y-auto" aria-label={t('alerts.names')}>
      {names.map(({ rule, state, severity, count }) => (
        <li key={`${state} ${severity} ${rule}`} className="max-w-full">
          <Button
            className="max-w-full"
            onClick={() => setOptions({ q: `alertname="${rule}" state=${state}`, from: null })}
          >
            <Glyph name={state === 'firing' ? severity : state === 'resolved' ? 'up' : state} />
            <span className="truncate">{t('alerts.times', { rule, count })}</span>
          </Button>
        </li>
      ))}
    </ul>
  );
};

/** Which of the alerts are shown, with buttons for the other pages. */
export const Pager = ({ page: { from, to, total } }: { page: ShownPage }) => {
  const t = useTranslations();
  const { setOptions } = useOptions();
  const go = (next: number) => () => setOptions({ from: next > 0 ? String(next) : null });
  return (
    <div className="my-2 flex flex-wrap items-center gap-2" data-testid="pager">
      {from < to && <span className="note">{t('alerts.page', { from: from + 1, to, total })}</span>}
      <Button disabled={from === 0} onClick={go(Math.min(from, total) - PAGE_ALERTS)}>
        {t('alerts.page.previous')}
      </Button>
      <Button disabled={to >= total} onClick={go(to)}>
        {t('alerts.page.next')}
      </Button>
    </div>
  );
};
