import { Code } from 'lucide-react';
import dynamic from 'next/dynamic';
import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';
import { withAllMessages } from '#lib/messages/in-browser.ts';

import type { EmbedSubject } from './subject.ts';

// oxlint-disable-next-line no-restricted-imports -- the dialog previews panels, which are made of most other parts
const SnippetSheet = dynamic(() => withAllMessages(import('#components/embed/snippet-sheet.tsx')), {
  ssr: false,
});

/** Opens the dialog that creates the HTML for embedding this panel in another page. */
export const EmbedButton = (subject: EmbedSubject) => {
  const t = useTranslations();
  const [isOpen, setIsOpen] = useState(false);
  return (
    <>
      <Button className="ghost" onClick={() => setIsOpen(true)}>
        <Code size={14} strokeWidth={1.5} aria-hidden="true" />
        {t('embed.button')}
      </Button>
      {isOpen && <SnippetSheet subject={subject} onClose={() => setIsOpen(false)} />}
    </>
  );
};
