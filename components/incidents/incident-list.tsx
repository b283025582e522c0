'use client';

import { useRef } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Table } from '#components/marks/table.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { Loading } from '#components/shell/failure.tsx';
import { Lead } from '#components/shell/headline.tsx';
import { incidentHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { SearchBox } from '#components/shell/search-box.tsx';
import { useNow } from '#components/shell/use-now.ts';
import { useOptions } from '#components/shell/use-options.ts';
import { useRowKeys } from '#components/shell/use-row-keys.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useNameOf, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { IncidentDto, IncidentsDto } from '#lib/incidents/api/schema.ts';
import { writeSpan } from '#lib/messages/duration.ts';
import { listed } from '#lib/model/strings/listed.ts';
import { wholeSeconds } from '#lib/view/format/time.ts';

import { News, OwnerName } from './news.tsx';
import { useIncidentNews } from './use-incidents.ts';

const REFRESH_MS = 5000;
const PAGE = 50;
const MAX_LISTED = 1000;

const glyphOf = ({ state, severity }: IncidentDto): GlyphName => (state === 'open' ? severity : 'up');

const IncidentState = ({ incident }: { incident: IncidentDto }) => {
  const t = useTranslations();
  if (incident.isUnmonitored)
    return <Marked glyph="unknown" ink="text-unknown-ink" word={t('incidents.state.unmonitored')} />;
  const ink =
    incident.state !== 'open'
      ? 'text-ok-ink'
      : incident.severity === 'critical'
        ? 'text-down-ink'
        : 'text-suspect-ink';
  return <Marked glyph={glyphOf(incident)} ink={ink} word={t(`incidents.state.${incident.state}`)} />;
};

const Lasted = ({ incident: { since, endedAt } }: { incident: IncidentDto }) => {
  const lang = useLang();
  const now = useNow();
  if (now === 0) return null;
  return writeSpan(wholeSeconds((endedAt === null ? now : Date.parse(endedAt)) - Date.parse(since)), lang);
};

const Row = ({ incident }: { incident: IncidentDto }) => {
  const { clock } = useTimes();
  const nameOf = useNameOf();
  const { id, clusters, since, state } = incident;
  return (
    <tr className={`pick ${state === 'closed' ? 'text-ink-2' : ''}`} data-incident={id}>
      <td>
        <IncidentState incident={incident} />
      </td>
      <td className="num text-ink-3">{id}</td>
      <td className="wrap py-1!">
        <Link href={incidentHref(id)} className={state === 'closed' ? '' : 'font-strong'}>
          <News incident={incident} />
        </Link>
      </td>
      <td className="wrap">{listed(clusters.map(({ id: each }) => nameOf('cluster', each)))}</td>
      <td>{clock(since)}</td>
      <td className="num">
        <Lasted incident={incident} />
      </td>
      <td className="pl-4">
        <OwnerName incident={incident} />
      </td>
    </tr>
  );
};

const Phone = ({ incident }: { incident: IncidentDto }) => {
  const { clock } = useTimes();
  return (
    <li className="relative grid min-h-13 gap-y-1 border-t border-line py-2.5" data-incident={incident.id}>
      <span className="flex items-center justify-between gap-2 text-12 text-ink-3">
        <IncidentState incident={incident} />
        <span>
          {clock(incident.since)} · <Lasted incident={incident} />
        </span>
      </span>
      <Link href={incidentHref(incident.id)} className="font-strong after:absolute after:inset-0">
        <News incident={incident} />
      </Link>
      <span className="text-12 text-ink-2">
        #{incident.id} · <OwnerName incident={incident} />
      </span>
    </li>
  );
};

const Verdict = ({ data: { counts, incidents }, isSearch }: { data: IncidentsDto; isSearch: boolean }) => {
  const t = useTranslations();
  const { open, critical, unowned } = counts;
  return (
    <Lead
      glyph={open === 0 ? 'up' : critical > 0 ? 'critical' : 'warning'}
      headline={open === 0 ? t('incidents.none-open') : t('incidents.open-count', { count: open })}
      className="mb-4"
    >
      <p className="lede col-start-2 mt-1 min-h-5.5">
        {open > 0
          ? unowned > 0
            ? t('incidents.unowned', { count: unowned })
            : t('incidents.all-owned')
          : incidents.length === 0 && !isSearch && t('incidents.fill')}
      </p>
    </Lead>
  );
};

/** All incidents: open ones first, then the latest. */
export const IncidentList = () => {
  const t = useTranslations();
  const { options, setOptions } = useOptions();
  const query = options.get('q') ?? '';
  const shown = Math.min(MAX_LISTED, Math.max(PAGE, Number(options.get('show')) || PAGE));
  const field = useRef<HTMLInputElement>(null);
  useRowKeys('[data-incident] a', field);
  const { data, error } = useRead(
    address('/api/incidents', { limit: shown, q: query === '' ? null : query }),
    REFRESH_MS,
    useIncidentNews(),
  );
  if (data === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-14 max-w-2xl" />
        <div className="skeleton h-96" />
      </Loading>
    );
  const { incidents } = data;
  return (
    <>
      <Verdict data={data} isSearch={query !== ''} />
      {(incidents.length > 0 || query !== '') && (
        <div className="mb-3">
          <SearchBox
            box={field}
            value={query}
            onChange={(q) => setOptions({ q })}
            label={t('incidents.search')}
            hint={t('incidents.search-hint')}
          />
        </div>
      )}
      {incidents.length === 0 ? (
        query !== '' && <p className="text-ink-3">{t('incidents.no-match')}</p>
      ) : (
        <>
          <div className="wide">
            <Table
              label={t('incidents.title')}
              columns={[
                ['ui.state', 'w-[118px]'],
                ['incidents.incident', 'num'],
                'incidents.what',
                'ui.cluster',
                'incidents.started',
                ['incidents.lasted', 'num'],
                ['incidents.owner', 'pl-4'],
              ]}
              className="dense"
              testId="incidents"
            >
              {incidents.map((incident) => (
                <Row key={incident.id} incident={incident} />
              ))}
            </Table>
          </div>
          <ul className="phone">
            {incidents.map((incident) => (
              <Phone key={incident.id} incident={incident} />
            ))}
          </ul>
          {data.next !== null && shown < MAX_LISTED && (
            <Button className="mt-3" onClick={() => setOptions({ show: String(shown + PAGE) })}>
              {t('ui.show-more', { count: PAGE })}
            </Button>
          )}
        </>
      )}
    </>
  );
};
