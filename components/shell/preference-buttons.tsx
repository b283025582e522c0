import { Languages, Moon } from 'lucide-react';
import { useRouter } from 'next/navigation';

import { Button } from '#components/marks/button.tsx';
import { LANG_NAMES } from '#lib/messages/lang.ts';
import { useLang, useTranslations } from '#components/translations.tsx';

import { rememberLang, toggleTheme } from './preferences.ts';

export const ThemeButton = () => {
  const t = useTranslations();
  return (
    <Button className="ghost" onClick={toggleTheme}>
      <Moon size={16} strokeWidth={1.5} aria-hidden="true" />
      {t('ui.theme')}
    </Button>
  );
};

/** Switches to the other language. */
export const LanguageButton = () => {
  const t = useTranslations();
  const lang = useLang();
  const router = useRouter();
  return (
    <Button
      className="ghost"
      aria-label={`${t('ui.language')}: ${LANG_NAMES[lang === 'en' ? 'zh' : 'en']}`}
      onClick={() => {
        rememberLang(lang === 'en' ? 'zh' : 'en');
        router.refresh();
      }}
    >
      <Languages size={16} strokeWidth={1.5} aria-hidden="true" />
      {LANG_NAMES[lang === 'en' ? 'zh' : 'en']}
    </Button>
  );
};
