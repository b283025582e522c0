import { Overlay } from '#components/shell/dialog.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

import { WatchAddress } from './add-address.tsx';

const Form = ({ onAdded }: { onAdded: () => void }) => {
  const targets = useRead(address('/api/targets')).data?.targets ?? [];
  return <WatchAddress onAdded={onAdded} names={targets.map(({ name }) => name)} />;
};

/** Adds a cluster, check or host without leaving the page. */
export const AddDialog = ({ open, onClose }: { open: boolean; onClose: () => void }) => {
  const t = useTranslations();
  return (
    <Overlay open={open} onClose={onClose} title={t('ui.watch.add')} note={t('ui.watch.text')} shape="drawer">
      <Form onAdded={onClose} />
    </Overlay>
  );
};
