import { Plus } from 'lucide-react';
import { useState } from 'react';

import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { onDemand } from '#components/shell/on-demand.tsx';
import { useTranslations } from '#components/translations.tsx';

export const LazyAddDialog = onDemand(async () => (await import('./add-dialog.tsx')).AddDialog);

/** Only for editors, and not at a past time. */
export const AddButton = () => {
  const t = useTranslations();
  const [isOpen, setOpen] = useState(false);
  if (useIsReadOnly()) return null;
  return (
    <>
      <Button onClick={() => setOpen(true)}>
        <Plus size={14} strokeWidth={1.5} aria-hidden="true" />
        {t('ui.watch.add-short')}
      </Button>
      <LazyAddDialog open={isOpen} onClose={() => setOpen(false)} />
    </>
  );
};
