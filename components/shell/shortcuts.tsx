import { useTranslations } from '#components/translations.tsx';

import { Overlay } from './dialog.tsx';
import { PAGES } from './pages.ts';

const KEYS = [
  ['Ctrl K', 'ui.keys.palette'],
  ['j k · Enter · e · /', 'incidents.keys'],
  ['a', 'alerts.acknowledge-key'],
  ['s', 'silences.key'],
  ['[ · ]', 'ui.keys.step'],
  ['.', 'ui.keys.now'],
  ['t', 'ui.keys.time'],
  ['f', 'ui.keys.faults'],
  ['d', 'ui.keys.theme'],
  ['?', 'ui.keys.help'],
  ['Esc', 'ui.keys.close'],
] as const;

/** Lists the keyboard shortcuts. */
export const Shortcuts = ({ open, onClose }: { open: boolean; onClose: () => void }) => {
  const t = useTranslations();
  return (
    <Overlay open={open} onClose={onClose} title={t('ui.keys.title')} shape="pop">
      <dl className="mt-2 grid grid-cols-[auto_1fr] gap-x-4 gap-y-1">
        {KEYS.map(([keys, code]) => (
          <div key={keys} className="contents">
            <dt className="flex flex-wrap content-start gap-1">
              {keys.split(' · ').map((key) => (
                <span key={key} className="kbd">
                  {key}
                </span>
              ))}
            </dt>
            <dd className="text-ink-2">{t(code)}</dd>
          </div>
        ))}
      </dl>
      <ul className="mt-3 grid grid-cols-3 gap-1 border-t border-line pt-3 text-ink-2">
        {PAGES.filter(({ key }) => key !== undefined).map(({ key, code }) => (
          <li key={key}>
            <span className="kbd">g {key}</span> {t(code)}
          </li>
        ))}
      </ul>
    </Overlay>
  );
};
