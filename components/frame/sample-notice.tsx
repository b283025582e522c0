import { Plus, Zap } from 'lucide-react';
import { usePathname } from 'next/navigation';

import { useRights } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { useLang, useNameOf, useTranslations } from '#components/translations.tsx';
import { localeOf } from '#lib/messages/lang.ts';

import { useSample } from '#components/shell/use-sample.ts';

interface Props {
  readonly onOpen: (dialog: 'faults' | 'add') => void;
}

/** @param shrinks whether narrow screens get only a word and the icons */
const Notice = ({ onOpen, className, shrinks }: Props & { className: string; shrinks: boolean }) => {
  const t = useTranslations();
  const lang = useLang();
  const nameOf = useNameOf();
  const { isEditor } = useRights();
  const { ids, isAlone } = useSample();
  if (ids.length === 0) return null;
  const names = new Intl.ListFormat(localeOf(lang), { style: lang === 'zh' ? 'narrow' : 'long' }).format(
    ids.map((id) => nameOf('cluster', id)),
  );
  const label = shrinks ? 'max-xl:sr-only' : '';
  return (
    <div className={`flex min-w-0 items-center gap-2 text-12 ${className}`}>
      <span className={`mr-auto truncate text-ink-2 ${label}`}>
        {isAlone ? t('ui.sample.alone') : t('ui.sample.beside', { names })}
      </span>
      {shrinks && isAlone && (
        <span className="truncate text-ink-2 xl:hidden" aria-hidden="true">
          {t('ui.sample.tag')}
        </span>
      )}
      {isEditor && (
        <span className="flex gap-1.5">
          <Button onClick={() => onOpen('faults')}>
            <Zap size={14} strokeWidth={1.5} aria-hidden="true" />
            <span className={label}>{t('ui.faults')}</span>
          </Button>
          {isAlone && (
            <Button className="primary" onClick={() => onOpen('add')}>
              <Plus size={14} strokeWidth={1.5} aria-hidden="true" />
              <span className={label}>{t('ui.sample.add')}</span>
            </Button>
          )}
        </span>
      )}
    </div>
  );
};

/** Says in the top bar that the sample is one, and offers the first two things to do. */
export const SampleControls = ({ onOpen }: Props) => (
  <Notice onOpen={onOpen} shrinks className={usePathname() === '/' ? 'max-xl:hidden' : ''} />
);

/** The same in full words above the Overview, where the top bar has no room for them. */
export const SampleBand = ({ onOpen }: Props) =>
  usePathname() === '/' && (
    <Notice
      onOpen={onOpen}
      shrinks={false}
      className="mb-6 flex-wrap rounded-3 border border-line bg-well px-3 py-2 xl:hidden"
    />
  );
