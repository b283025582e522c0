import { Choice } from '#components/marks/choice.tsx';
import { useTranslations } from '#components/translations.tsx';
import { UNITS } from '#lib/model/series/unit.ts';
import { DAY_MS } from '#lib/model/time.ts';
import type { EmbedChoice } from '#lib/view/format/embed-snippet.ts';
import { formatRange, rangePresets } from '#lib/view/time-range.ts';

import { Length, Typed } from './snippet-parts.tsx';

export const MAX_RANGE_MS = 31 * DAY_MS;
const RANGES = rangePresets(null)
  .filter((spanMs) => spanMs <= MAX_RANGE_MS)
  .map(formatRange);
const REFRESHES = ['5s', '10s', '30s', '1m', '5m'] as const;
const THEMES = ['light', 'dark', 'auto'] as const;
const DAYS = [1, 7, 30, 90, 365] as const;

/** What the dialog's fields hold. */
export interface Form extends EmbedChoice {
  readonly width: string;
  readonly height: string;
}

export type Change = (changes: Partial<Form>) => void;

/** The fields for the range, the look, the size and the expiry of a snippet. */
export const LookFields = ({ form, change }: { form: Form; change: Change }) => {
  const t = useTranslations();
  const same = (values: readonly string[]) => values.map((value) => [value, value] as const);
  return (
    <>
      {form.panel === 'chart' && (
        <>
          {' '}
          <Typed
            label={t('dashboards.panel-title')}
            value={form.title ?? ''}
            onCommit={(title) => change({ title: title.trim() || null })}
          />
          <Choice
            label={t('dashboards.unit')}
            value={form.unit ?? ''}
            options={[
              ['', t('dashboards.unit-auto')],
              ...UNITS.map((unit) => [unit, t(`embed.unit.${unit}`)] as const),
            ]}
            onChange={(unit) => change({ unit: unit || null })}
          />
        </>
      )}
      <Choice
        label={t('embed.range-label')}
        value={form.range ?? ''}
        options={[['', t('embed.range-fitted')], ...same([...new Set([...RANGES, form.range ?? '6h'])])]}
        onChange={(range) => change({ range: range || null })}
      />
      <Choice
        label={t('embed.refresh')}
        value={form.refresh}
        options={same(REFRESHES)}
        onChange={(refresh) => change({ refresh })}
      />
      <Choice
        label={t('ui.theme')}
        value={form.theme}
        options={THEMES.map((theme) => [theme, t(`embed.theme.${theme}`)])}
        onChange={(theme) => change({ theme })}
      />
      <Choice
        label={t('ui.language')}
        value={form.lang ?? ''}
        options={[
          ['', t('embed.lang.auto')],
          ['en', 'English'],
          ['zh', '中文'],
        ]}
        onChange={(next) => change({ lang: next === '' ? null : next })}
      />
      <Choice
        label={t('embed.time-zone')}
        value={form.tz ?? ''}
        options={[
          ['', t('embed.lang.auto')],
          ...same([...new Set(['UTC', ...Intl.supportedValuesOf('timeZone')])]),
        ]}
        onChange={(tz) => change({ tz: tz || null })}
      />
      <Choice
        label={t('embed.background')}
        value={form.background ?? ''}
        options={[
          ['', t('embed.background.solid')],
          ['transparent', t('embed.background.transparent')],
        ]}
        onChange={(background) => change({ background: background || null })}
      />
      <Choice
        label={t('embed.header')}
        value={form.header ?? ''}
        options={[
          ['', t('embed.header.shown')],
          ['none', t('embed.header.none')],
        ]}
        onChange={(header) => change({ header: header || null })}
      />
      <Length
        key={`width ${form.panel}`}
        label={t('embed.width')}
        value={form.width}
        least={280}
        mayFill
        onChange={(width) => change({ width })}
      />
      <Length
        key={form.panel}
        label={t('embed.height')}
        value={form.height}
        least={120}
        onChange={(height) => change({ height })}
      />
      <Choice
        label={t('accounts.expires')}
        value={String(form.days ?? '')}
        options={[
          ['', t('accounts.never')],
          ...DAYS.map((count) => [String(count), t('accounts.in-days', { count })] as const),
        ]}
        onChange={(days) => change({ days: days === '' ? null : Number(days) })}
      />
    </>
  );
};
