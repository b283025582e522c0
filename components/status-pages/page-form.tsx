import { useState } from 'react';

import { Choice } from '#components/marks/choice.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { PageDraft, StatusPage } from '#lib/status-pages/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { ChangeForm, PublicText } from './change-form.tsx';
import { ComponentFields } from './component-fields.tsx';
import { LinkFields } from './link-fields.tsx';
import { LogoField } from './logo-field.tsx';

const DAYS = [7, 14, 30, 60, 90];
const EMPTY: PageDraft = {
  slug: '',
  title: '',
  description: '',
  isPublished: true,
  days: 14,
  components: [],
};

const slugOf = (title: string): string =>
  title
    .toLowerCase()
    .match(/[a-z\d]+/g)
    ?.join('-')
    .slice(0, 63) ?? '';

/** Creates a status page, or edits one. */
export const PageForm = ({ page, onDone }: { page?: StatusPage; onDone: () => void }) => {
  const t = useTranslations();
  const [before] = useState(page);
  const [body, setBody] = useState<PageDraft>(page ?? EMPTY);
  const change = (changes: Partial<PageDraft>): void => setBody({ ...body, ...changes });
  const isSlugDerived = before === undefined && body.slug === slugOf(body.title);
  const send = (): Promise<unknown> =>
    before === undefined
      ? request('post /api/status-pages', { body })
      : request('put /api/status-pages/{page}', { page: before.id, version: before.version, body });
  return (
    <ChangeForm action={t('ui.rules.save')} send={send} onDone={onDone}>
      <PublicText
        label={t('dashboards.panel-title')}
        value={body.title}
        onChange={(title) => change({ title, slug: isSlugDerived ? slugOf(title) : body.slug })}
      />
      <PublicText label={t('status.slug')} value={body.slug} onChange={(slug) => change({ slug })} />
      <PublicText
        label={t('status.description')}
        rows={2}
        value={body.description}
        onChange={(description) => change({ description })}
      />
      <LogoField logo={body.logo ?? null} onChange={(logo) => setBody((now) => ({ ...now, logo }))} />
      <LinkFields links={body.links ?? []} onChange={(links) => change({ links })} />
      <ComponentFields chosen={body.components} onChange={(components) => change({ components })} />
      <Choice
        label={t('status.days')}
        value={String(body.days)}
        options={[...new Set([...DAYS, body.days])].map((days) => [String(days), String(days)])}
        onChange={(days) => change({ days: Number(days) })}
      />
      <p className="note">{t('status.days-note')}</p>
      <label className="flex items-center gap-2">
        <input
          type="checkbox"
          checked={body.showsLostRedundancy ?? false}
          onChange={({ target }) => change({ showsLostRedundancy: target.checked })}
        />
        {t('status.redundancy')}
      </label>
      <p className="note -mt-2">{t('status.redundancy-note')}</p>
      <label className="flex items-center gap-2">
        <input
          type="checkbox"
          checked={body.isPublished}
          onChange={({ target }) => change({ isPublished: target.checked })}
        />
        {t('status.publish')}
      </label>
    </ChangeForm>
  );
};
