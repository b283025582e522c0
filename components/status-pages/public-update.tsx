import dynamic from 'next/dynamic';
import { useState } from 'react';

import { ForEditors } from '#components/accounts/rights.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';

import { useStatusPages } from './use-status-pages.ts';

const NoticeForm = dynamic(async () => (await import('./notice-form.tsx')).NoticeForm);
const UpdateForm = dynamic(async () => (await import('./notice-form.tsx')).UpdateForm);

/** Tells the readers of a status page about an incident. Nothing is shown while there is no such page. */
export const PublicUpdate = ({ incident }: { incident: Pick<IncidentDto, 'id' | 'clusters'> }) => {
  const t = useTranslations();
  const { pages = [], notices = [] } = useStatusPages().data ?? {};
  const [chosen, choose] = useState('');
  const page =
    pages.find(({ id }) => id === chosen) ??
    pages.find(({ components }) =>
      components.some(({ cluster }) => incident.clusters.some(({ id }) => id === cluster)),
    ) ??
    pages[0];
  if (page === undefined) return null;
  const notice = notices.find((each) => each.page === page.id && each.incident === incident.id);
  return (
    <ForEditors>
      <DialogButton
        label={t('status.public-update')}
        title={t('status.public-update')}
        note={t('status.public-note')}
        shape="drawer"
      >
        {(close) => (
          <>
            <Choice
              label={t('status.page')}
              value={page.id}
              options={pages.map(({ id, title }) => [id, title])}
              onChange={choose}
            />
            {notice === undefined ? (
              <NoticeForm key={page.id} page={page} incident={incident} onDone={close} />
            ) : (
              <UpdateForm key={notice.id} notice={notice} onDone={close} />
            )}
          </>
        )}
      </DialogButton>
    </ForEditors>
  );
};
