import { useState } from 'react';

import { useTranslations } from '#components/translations.tsx';
import type { PageDraft, StatusPage } from '#lib/status-pages/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { useStatusPages } from './use-status-pages.ts';

const save = ({ id, version }: StatusPage, body: PageDraft): Promise<StatusPage> =>
  request('put /api/status-pages/{page}', { page: id, version, body });

/** Takes a cluster or check off a page. A page can't be empty, so it is withdrawn instead of losing its last one. */
export const takeOff = (page: StatusPage, id: string): Promise<StatusPage> => {
  const components = page.components.filter(({ cluster }) => cluster !== id);
  return save(page, components.length === 0 ? { ...page, isPublished: false } : { ...page, components });
};

/**
 * Offers to take what is being removed off the status pages, which would otherwise show it as unknown.
 * @param id of the cluster or check; null: it stays
 */
export const useTakeOff = (id: string | null) => {
  const t = useTranslations();
  const { data, error, refresh } = useStatusPages();
  const [kept, setKept] = useState<ReadonlySet<string>>(new Set());
  const pages = (data?.pages ?? []).filter(
    ({ components, isPublished }) =>
      components.some(({ cluster }) => cluster === id) && (isPublished || components.length > 1),
  );
  return {
    isLoading: (data ?? error) === undefined,
    /** A checkbox for each page that has it. */
    fields: pages.map(({ id: page, title, components }) => (
      <label key={page} className="flex items-center gap-2 wrap-anywhere">
        <input
          type="checkbox"
          checked={!kept.has(page)}
          onChange={() => setKept(kept.symmetricDifference(new Set([page])))}
        />
        {t(components.length > 1 ? 'status.take-off-page' : 'status.withdraw-page', { title })}
      </label>
    )),
    /** Changes the chosen pages. Call it after the removal, so that nothing monitored is hidden. */
    apply: async (): Promise<void> => {
      await Promise.all(pages.filter((page) => !kept.has(page.id)).map((page) => takeOff(page, id ?? '')));
      await refresh();
    },
  };
};
