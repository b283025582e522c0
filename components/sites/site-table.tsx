import { useState } from 'react';

import { AlertCount } from '#components/alerts/marks.tsx';
import { Button } from '#components/marks/button.tsx';
import { StatusCountList, StatusMark } from '#components/marks/state.tsx';
import { Table } from '#components/marks/table.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import type { SiteRowDto } from '#lib/sites/api/schema.ts';
import { address } from '#lib/view/api.ts';
import { shownCounts } from '#lib/view/site-counts.ts';

import { Age, SiteLink, useSiteText } from './marks.tsx';
import { SiteItems } from './site-items.tsx';
import { REFRESH_MS } from './use-sites.ts';

const Details = ({ name }: { name: string }) => {
  const t = useTranslations();
  const textOf = useSiteText();
  const { data: site, error } = useRead(address('/api/sites/{name}', { name }), REFRESH_MS);
  if (site === undefined || error !== undefined) return <LoadingChart error={error} className="h-40" />;
  const known = site.state === 'current' ? '' : t('ui.last-known-state');
  return (
    <>
      <p className="wrap-anywhere">{textOf(site)}</p>
      <p className="mb-5 wrap-anywhere text-ink-2">
        {site.url !== null && <SiteLink url={site.url}>{site.url}</SiteLink>}
        {site.url === null && site.version !== null && t('sites.no-url')}
      </p>
      <SiteItems
        title={known + t('incidents.title')}
        items={site.incidents}
        omitted={site.omitted.incidents}
      />
      <SiteItems title={known + t('ui.clusters')} items={site.clusters} omitted={site.omitted.clusters} />
      <SiteItems title={known + t('alerts.title')} items={site.alerts} omitted={site.omitted.alerts} />
    </>
  );
};

const Counts = ({ children }: { children: React.ReactNode }) => (
  <td className="max-lg:hidden">
    <span className="flex gap-3">{children}</span>
  </td>
);

const Row = ({ site, onOpen }: { site: SiteRowDto; onOpen: () => void }) => {
  const t = useTranslations();
  const textOf = useSiteText();
  const { name, state, url, ageMs, counts } = site;
  const { clusters, nodes } = shownCounts(counts);
  return (
    <tr data-site={name}>
      <td className="wide">
        <StatusMark status={site.status} />
      </td>
      <td className="wrap lg:w-1/2 py-1.5!">
        <span className="phone text-ink-2">
          <span className="flex justify-between gap-3">
            <StatusMark status={site.status} /> <Age ms={ageMs} />
          </span>
        </span>
        <b className="mr-2 font-strong">
          <SiteLink url={url}>{name}</SiteLink>
        </b>{' '}
        <span className="text-ink-2">{textOf(site)}</span>
      </td>
      <Counts>
        <StatusCountList counts={clusters} />
      </Counts>
      <Counts>
        <StatusCountList counts={nodes} />
      </Counts>
      <Counts>
        {(['critical', 'warning'] as const).map((word) => (
          <AlertCount key={word} word={word} count={state === 'current' ? counts.alerts[word] : null} />
        ))}
      </Counts>
      <td className="num wide text-ink-2">
        <Age ms={ageMs} />
      </td>
      <td className="num w-px">
        <Button aria-label={`${t('sites.details')} ${name}`} onClick={onOpen}>
          {t('sites.details')}
        </Button>
      </td>
    </tr>
  );
};

/** A row for each site. A drawer has all that it reported. */
export const SiteTable = ({ sites }: { sites: readonly SiteRowDto[] }) => {
  const t = useTranslations();
  const [opened, setOpened] = useState<string | null>(null);
  return (
    <>
      <Table
        label={t('sites.title')}
        columns={[
          ['ui.state', 'wide'],
          'sites.site',
          ['ui.clusters', 'max-lg:hidden'],
          ['ui.nodes', 'max-lg:hidden'],
          ['alerts.title', 'max-lg:hidden'],
          ['sites.reported', 'num wide'],
        ]}
        action="sites.details"
      >
        {sites.map((site) => (
          <Row key={site.name} site={site} onOpen={() => setOpened(site.name)} />
        ))}
      </Table>
      <Overlay open={opened !== null} onClose={() => setOpened(null)} title={opened ?? ''} shape="drawer">
        {opened !== null && <Details name={opened} />}
      </Overlay>
    </>
  );
};
