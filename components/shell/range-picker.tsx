import dynamic from 'next/dynamic';
import { useState } from 'react';

import { useTranslations } from '#components/translations.tsx';
import { formatRange, parseRange, rangePresets } from '#lib/view/time-range.ts';

import { useSnapshot } from './live.ts';
import { useRange, useRangeText } from './time-range.ts';
import { setRange } from './travel.ts';

const RangeForm = dynamic(() => import('./range-form.tsx'), { ssr: false });

/** Selects the range of all charts: a preset, or from one time to another. */
export const RangePicker = () => {
  const t = useTranslations();
  const { spanMs } = useRange();
  const textOf = useRangeText();
  const { status } = useSnapshot();
  // How long another store keeps samples is unknown.
  const presets = rangePresets(status?.metricStore === null ? status.retentionMs : null);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <select
        className="select bare"
        aria-label={t('ui.time.range')}
        value={formatRange(spanMs)}
        onChange={(event) => {
          const chosenMs = parseRange(event.target.value);
          if (chosenMs === null) setOpen(true);
          else setRange(chosenMs);
        }}
      >
        {[...new Set([...presets, spanMs])]
          .toSorted((a, b) => a - b)
          .map((each) => (
            <option key={each} value={formatRange(each)}>
              {textOf(each)}
            </option>
          ))}
        <option value="custom">{t('ui.time.custom')}…</option>
      </select>
      {isOpen && <RangeForm onClose={() => setOpen(false)} />}
    </>
  );
};
