import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Field } from '#components/marks/field.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { followsTitle, publicName } from '#lib/model/clusters/public-name.ts';
import { titleIn } from '#lib/model/titles.ts';
import type { Titles } from '#lib/model/titles.ts';
import type { PageDraft, StatusPage } from '#lib/status-pages/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { ChangeForm, PublicText } from './change-form.tsx';

type Components = PageDraft['components'];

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

/** An id with an address or a port in it isn't proposed as a public name. */
const proposedName = (id: string, titles: Titles): string =>
  titleIn(titles, 'cluster', id) ?? (/\.|\d\d/.test(id) ? '' : id);

const ComponentFields = ({
  chosen,
  onChange,
}: {
  chosen: Components;
  onChange: (chosen: Components) => void;
}) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const {
    clusters,
    naming: { titles },
  } = useSnapshot();
  const named = (cluster: string, name: string): Components[number] => ({
    cluster,
    name,
    followsTitle: name === nameOf('cluster', cluster),
  });
  const others = clusters
    .filter(({ id }) => !chosen.some(({ cluster }) => cluster === id))
    .toSorted((a, b) => nameOf('cluster', a.id).localeCompare(nameOf('cluster', b.id)));
  return (
    <>
      {chosen.map((component, i) => (
        <div
          key={component.cluster}
          className="grid grid-cols-[minmax(0,1fr)_auto] items-end gap-2 wrap-anywhere"
        >
          <Field label={t('status.public-name', { name: component.cluster })}>
            <input
              className="field"
              required
              maxLength={200}
              value={publicName(component, titles)}
              onChange={({ target }) => onChange(chosen.with(i, named(component.cluster, target.value)))}
            />
          </Field>
          <Button
            aria-label={`${t('ui.watch.remove')} ${nameOf('cluster', component.cluster)}`}
            onClick={() => onChange(chosen.toSpliced(i, 1))}
          >
            {t('ui.watch.remove')}
          </Button>
          {followsTitle(component) && <p className="note col-span-2 -mt-1">{t('status.follows-title')}</p>}
        </div>
      ))}
      <Choice
        label={t('status.add')}
        value=""
        options={[['', '…'], ...others.map(({ id }) => [id, nameOf('cluster', id)] as const)]}
        onChange={(cluster) => onChange([...chosen, named(cluster, proposedName(cluster, titles))])}
      />
    </>
  );
};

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
          checked={body.isPublished}
          onChange={({ target }) => change({ isPublished: target.checked })}
        />
        {t('status.publish')}
      </label>
    </ChangeForm>
  );
};
