import { LoadingChart } from '#components/shell/failure.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { RuleGroupDto } from '#lib/alerting/rules/api/schema.ts';
import { request } from '#lib/view/client/http.ts';

import { useRestore } from './use-restore.ts';
import { VersionList } from './version-list.tsx';

/** All versions of a group's settings, newest first. Each can be restored as a new version. */
export const GroupHistory = ({
  group,
  onRestored,
}: {
  group: Pick<RuleGroupDto, 'folder' | 'name' | 'version'>;
  onRestored: () => void;
}) => {
  const t = useTranslations();
  const { name, version: current } = group;
  const folder = group.folder === '' ? null : group.folder;
  const { data, error } = useRead(
    address('/api/rules/groups/{group}/versions', { group: name, folder }),
    0,
    current,
  );
  const restore = useRestore(
    (version) =>
      request('post /api/rules/groups/{group}/restore', {
        group: name,
        folder,
        body: { version },
        version: current,
      }),
    onRestored,
  );
  if (data === undefined) return <LoadingChart error={error} className="h-24" />;
  if (data.versions.length === 0) return <p className="note">{t('ui.rules.group-never')}</p>;
  return (
    <VersionList versions={data.versions} textsOf={({ yaml }) => ({ yaml, tests: '' })} onRestore={restore} />
  );
};
