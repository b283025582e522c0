import { Ellipsis, Keyboard } from 'lucide-react';
import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';

import { LazyPopover } from './on-demand.tsx';
import { LanguageButton, ThemeButton } from './preference-buttons.tsx';

/** Theme, language and keyboard shortcuts behind one button. */
export const PreferencesMenu = ({ onKeys }: { onKeys: () => void }) => {
  const t = useTranslations();
  const [button, setButton] = useState<HTMLElement | null>(null);
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <Button
        ref={setButton}
        aria-label={t('ui.preferences')}
        title={t('ui.preferences')}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Ellipsis size={14} aria-hidden="true" />
      </Button>
      {button !== null && (
        <LazyPopover
          className="bar-menu"
          align="end"
          aria-label={t('ui.preferences')}
          open={isOpen}
          onClose={() => setOpen(false)}
          button={button}
        >
          <ThemeButton />
          <LanguageButton />
          <Button
            className="ghost wide"
            onClick={() => {
              button.focus(); // the dialog returns the focus to where it was
              setOpen(false);
              onKeys();
            }}
          >
            <Keyboard size={16} strokeWidth={1.5} aria-hidden="true" />
            {t('ui.keys.title')}
          </Button>
        </LazyPopover>
      )}
    </>
  );
};
