import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';
import { localInput } from '#lib/view/format/time.ts';
import { MAX_RANGE_MS, MIN_RANGE_MS } from '#lib/view/time-range.ts';
import { serverNow } from '#lib/view/client/server-clock.ts';

import { Overlay } from './dialog.tsx';
import { Failure } from './failure.tsx';
import { useInstant } from './instant.tsx';
import { useRange } from './time-range.ts';
import { zoomTo } from './travel.ts';

/** Asks for the start and the end of the range, in the user's time zone. An end in the future means now. */
const RangeForm = ({ onClose }: { onClose: () => void }) => {
  const t = useTranslations();
  const { now } = useInstant();
  const { spanMs } = useRange();
  const [written, setWritten] = useState(() => ({
    from: localInput(new Date(now() - spanMs)),
    to: localInput(new Date(now())),
  }));
  const [error, setError] = useState<string | null>(null);
  const submit = (event: React.SyntheticEvent): void => {
    event.preventDefault();
    const from = Date.parse(written.from);
    const to = Math.min(serverNow(), Date.parse(written.to));
    if (from > serverNow()) setError(t('ui.time.future'));
    else if (to - from >= MIN_RANGE_MS && to - from <= MAX_RANGE_MS) {
      zoomTo(from, to);
      onClose();
    } else setError(t('ui.time.bad-range', { minMs: MIN_RANGE_MS, maxMs: MAX_RANGE_MS }));
  };
  return (
    <Overlay
      open
      onClose={onClose}
      title={t('ui.time.range')}
      note={Intl.DateTimeFormat().resolvedOptions().timeZone}
      shape="pop"
    >
      <form className="grid gap-3" onSubmit={submit}>
        {(['from', 'to'] as const).map((end) => (
          <label key={end} className="grid gap-1">
            <span className="note">{t(`ui.time.${end}`)}</span>
            <input
              className="select"
              type="datetime-local"
              step="1"
              required
              value={written[end]}
              onChange={(event) => setWritten({ ...written, [end]: event.target.value })}
            />
          </label>
        ))}
        <Failure message={error} />
        <Button type="submit" className="primary justify-center">
          {t('ui.time.go')}
        </Button>
      </form>
    </Overlay>
  );
};
export default RangeForm;
