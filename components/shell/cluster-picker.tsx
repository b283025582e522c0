import { usePathname, useRouter, useSearchParams } from 'next/navigation';

import { useNameOf, useTranslations } from '#components/translations.tsx';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import { checkIn } from '#lib/model/titles.ts';

import { checkHref, clusterHref, topologyHref } from './hrefs.ts';
import { useHref } from './link.tsx';
import { useSnapshot } from './live.ts';
import { mayLeave } from './unsaved.ts';

/** Opens a cluster or a check, or the Overview. */
export const ClusterPicker = () => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const router = useRouter();
  const href = useHref();
  const path = usePathname();
  const named = useSearchParams().get('cluster') ?? '';
  const { clusters, naming } = useSnapshot();
  const ids = [...new Set([...clusters.map(({ id }) => id), ...Object.keys(naming.checks)])];
  if (ids.length === 0) return null;
  const [, page, shown = ''] = /^\/(clusters|checks)\/(.+)/.exec(path) ?? [];
  const isCheck = (id: string): boolean => checkIn(naming, id)?.url != null;
  const pageOf = (id: string): string =>
    id === '' ? '/' : (isCheck(id) ? checkHref : page === 'clusters' ? clusterHref : topologyHref)(id);
  const { 'ui.clusters': others = [], 'ui.checks': checks = [] } = Object.groupBy(
    ids.sort((a, b) => compareNaturally(nameOf('cluster', a), nameOf('cluster', b))),
    (id) => (checkIn(naming, id) === undefined ? 'ui.clusters' : 'ui.checks'),
  );
  const options = (own: readonly string[]): React.ReactNode =>
    own.map((id) => (
      <option key={id} value={id}>
        {nameOf('cluster', id)}
      </option>
    ));
  return (
    <select
      className="select truncate max-w-52 min-w-0 min-[1400px]:max-w-72"
      aria-label={t('ui.pick-cluster')}
      value={path === '/topology' ? named : decodeURIComponent(shown)}
      onChange={(event) => {
        if (mayLeave()) router.push(href(pageOf(event.target.value)));
      }}
    >
      <option value="">
        {t(checks.length === 0 ? 'ui.all-clusters' : 'ui.everything')} ({ids.length})
      </option>
      {checks.length === 0
        ? options(others)
        : others.length > 0 && <optgroup label={t('ui.clusters')}>{options(others)}</optgroup>}
      {checks.length > 0 && <optgroup label={t('ui.checks')}>{options(checks)}</optgroup>}
    </select>
  );
};
