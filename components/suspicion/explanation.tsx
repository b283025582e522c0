import { useState } from 'react';

import { StatusMark } from '#components/marks/state.tsx';
import { Link } from '#components/shell/link.tsx';
import { LazyOverlay } from '#components/shell/on-demand.tsx';
import { useTranslations } from '#components/translations.tsx';
import { MARKS } from '#lib/status/summaries/suspicion.ts';

import { SuspicionTrack } from './gauges.tsx';

const EXAMPLES = [
  { state: 'up', share: MARKS.usual },
  { state: 'suspect', share: 0.7 },
  { state: 'down', share: MARKS.down },
] as const;

/** A link that opens a short explanation of suspicion. */
export const SuspicionExplanation = ({ className = '' }: { className?: string }) => {
  const t = useTranslations();
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" className={`quiet min-h-6 text-12 ${className}`} onClick={() => setOpen(true)}>
        {t('suspicion.how')}
      </button>
      <LazyOverlay
        open={isOpen}
        onClose={() => setOpen(false)}
        title={t('suspicion.how')}
        note={t('suspicion.how.intro')}
        shape="drawer"
      >
        <ul className="grid gap-4">
          {EXAMPLES.map((example) => (
            <li key={example.state}>
              <span className="mb-1 flex items-center justify-between">
                <StatusMark status={example.state} />
                <SuspicionTrack suspicion={example} className="h-1.5 w-40" />
              </span>
              <p className="text-ink-2">{t(`suspicion.how.${example.state}`)}</p>
            </li>
          ))}
        </ul>
        <p className="my-4 border-t border-line pt-4 text-ink-2">{t('suspicion.how.phi')}</p>
        <Link href="/help/detection#suspicion" prefetch={false} className="quiet">
          {t('suspicion.how.more')}
        </Link>
      </LazyOverlay>
    </>
  );
};
