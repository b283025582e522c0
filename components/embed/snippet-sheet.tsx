import { Overlay } from '#components/shell/dialog.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';

import { SnippetForm } from './snippet-form.tsx';
import type { EmbedSubject } from '#components/actions/subject.ts';

/** The dialog that **Embed** opens. */
const SnippetSheet = ({ subject, onClose }: { subject: EmbedSubject; onClose: () => void }) => {
  const t = useTranslations();
  return (
    <Overlay open onClose={onClose} title={t('embed.title')} note={t('embed.note')} shape="sheet">
      <SnippetForm subject={subject} />
      <p className="mt-3 text-12 text-ink-2">
        <Link href="/embeds" className="quiet">
          {t('embed.manage')}
        </Link>
      </p>
    </Overlay>
  );
};
export default SnippetSheet;
