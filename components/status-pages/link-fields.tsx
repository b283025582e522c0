import { X } from 'lucide-react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { useTranslations } from '#components/translations.tsx';
import { MAX_LINKS } from '#lib/model/status-page-limits.ts';
import type { StatusPage } from '#lib/status-pages/api/schema.ts';

type Links = StatusPage['links'];

/** The links at the top of a page, such as one to support. */
export const LinkFields = ({ links, onChange }: { links: Links; onChange: (links: Links) => void }) => {
  const t = useTranslations();
  return (
    <>
      {links.map((link, i) => (
        <div key={i} className="grid grid-cols-[minmax(0,2fr)_minmax(0,3fr)_auto] items-end gap-2">
          {(['text', 'url'] as const).map((part) => (
            <Field key={part} label={t(`status.link-${part}`)}>
              <input
                className="field"
                required
                placeholder={part === 'url' ? 'https://' : undefined}
                value={link[part]}
                onChange={({ target }) => onChange(links.with(i, { ...link, [part]: target.value }))}
              />
            </Field>
          ))}
          <Button
            aria-label={`${t('ui.watch.remove')} ${link.text}`}
            onClick={() => onChange(links.toSpliced(i, 1))}
          >
            <X size={14} aria-hidden="true" />
          </Button>
        </div>
      ))}
      {links.length < MAX_LINKS && (
        <Button className="justify-self-start" onClick={() => onChange([...links, { text: '', url: '' }])}>
          {t('status.link-add')}
        </Button>
      )}
    </>
  );
};
