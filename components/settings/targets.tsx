'use client';

import { Fragment, useState } from 'react';

import { ForEditors } from '#components/accounts/rights.tsx';
import { FoundClusters } from '#components/kubernetes/found-clusters.tsx';
import { Button } from '#components/marks/button.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { StatusMark } from '#components/marks/state.tsx';
import { TableHead } from '#components/marks/table-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { Failure, showFailure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useRead } from '#components/shell/read.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { usePaged } from '#components/shell/use-paged.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { UnusedTitles } from './unused-titles.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import { matchesAll } from '#lib/model/strings/word-filter.ts';
import { address } from '#lib/view/api.ts';
import type { HeartbeatTargetsDto } from '#lib/status/schema.ts';
import type { TargetsDto } from '#lib/metrics/api/schema.ts';
import { request } from '#lib/view/client/http.ts';
import { bytesText } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { ConfigCheck } from './config-check.tsx';
import { DroppedTargets } from './dropped-targets.tsx';
import { OwnTargets } from './own-targets.tsx';
import { RelabelSteps } from './relabel-steps.tsx';
import { RemoteWrites } from './remote-writes.tsx';

const REFRESH_MS = 2000;
const HEALTH = { up: 'up', down: 'down', unknown: 'unknown' } as const;
const NEVER = '0001-01-01T00:00:00Z';

/** The original error, in a row below its target. For past times, only the first error of a failure is stored. */
const ErrorLine = ({ error, columns }: { error: string; columns: number }) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  return error === '' ? null : (
    <tr className="why">
      <td colSpan={columns}>
        {isPast && <span className="note mr-2">{t('ui.targets-first-error')}</span>}
        <span className="font-mono wrap-anywhere text-down-ink">{error}</span>
      </td>
    </tr>
  );
};

/** Hides `http://` on phones. Other schemes stay visible. */
const Address = ({ url }: { url: string }) =>
  url.startsWith('http://') ? (
    <>
      <span className="wide">http://</span>
      {url.slice('http://'.length)}
    </>
  ) : (
    url
  );

/** The target's URL, or its `instance` label if the URL isn't known for a past time. */
const addressOf = ({ scrapeUrl, labels }: TargetsDto['data']['activeTargets'][number]): string =>
  scrapeUrl === '' ? (labels.instance ?? '?') : scrapeUrl;

const ScrapeTargets = ({ targets }: { targets: TargetsDto['data']['activeTargets'] }) => {
  const t = useTranslations();
  const lang = useLang();
  const { now, since } = useTimes();
  const { isPast } = useInstant();
  const { limit, moreOf } = usePaged();
  return (
    <div className="mb-6">
      <Table
        columns={[
          'ui.state',
          'ui.job',
          'ui.address',
          ['ui.every', 'wide num'],
          ['ui.last', 'num'],
          ['ui.took', 'wide num'],
          ...(isPast ? ([['ui.samples', 'wide num']] as const) : []),
        ]}
      >
        {targets.slice(0, limit).map((target) => (
          <Fragment key={`${target.scrapePool} ${target.scrapeUrl} ${JSON.stringify(target.labels)}`}>
            <tr className={target.lastError === '' ? '' : 'has-why'} data-target={addressOf(target)}>
              <td>
                <StatusMark status={HEALTH[target.health]} />
              </td>
              <td>{target.scrapePool}</td>
              <td className="wrap font-mono text-12">
                <Address url={addressOf(target)} />
                {!isPast && (
                  <RelabelSteps
                    pool={target.scrapePool}
                    labels={target.discoveredLabels}
                    title={t('ui.labels-and-rules')}
                  />
                )}
              </td>
              <td className="wide num">{target.scrapeInterval === '' ? '?' : target.scrapeInterval}</td>
              <td className="num text-ink-2">
                {target.lastScrape === NEVER || now === 0 ? '–' : since(target.lastScrape)}
              </td>
              <td className="wide num">
                {target.lastScrape === NEVER ? '–' : spanOrUnknown(target.lastScrapeDuration * 1000, lang)}
              </td>
              {isPast && (
                <td className="wide num">{target.lastScrapeSamples?.toLocaleString('en') ?? '?'}</td>
              )}
            </tr>
            <ErrorLine error={target.lastError} columns={isPast ? 7 : 6} />
          </Fragment>
        ))}
      </Table>
      {moreOf(targets.length)}
    </div>
  );
};

const HeartbeatTargets = ({
  targets,
  more,
}: {
  targets: HeartbeatTargetsDto['targets'];
  more: React.ReactNode;
}) => {
  const lang = useLang();
  const { now, since } = useTimes();
  const { isPast } = useInstant();
  return (
    <div className="mb-6">
      <Table
        columns={[
          'ui.state',
          'ui.node',
          ['ui.job', 'wide'],
          ...(isPast ? [] : (['ui.address', ['ui.every', 'wide num'], ['ui.last', 'num']] as const)),
          ['ui.took', 'wide num'],
        ]}
      >
        {targets.map((target) => (
          <Fragment key={`${target.job} ${target.node} ${target.url}`}>
            <tr className={target.lastError === null ? '' : 'has-why'}>
              <td>
                <StatusMark status={target.state} />
              </td>
              <td className="wrap">
                <Name kind="node" id={target.node} />
              </td>
              <td className="wide">
                <Name kind="cluster" id={target.job} />
              </td>
              {!isPast && (
                <>
                  <td className="wrap font-mono text-12">
                    <Address url={target.url ?? '?'} />
                  </td>
                  <td className="wide num">{spanOrUnknown(target.intervalMs, lang)}</td>
                  <td className="num text-ink-2">
                    {target.lastAt === null || now === 0 ? '–' : since(target.lastAt)}
                  </td>
                </>
              )}
              <td className="wide num">{target.rttMs === null ? '–' : spanOrUnknown(target.rttMs, lang)}</td>
            </tr>
            <ErrorLine error={target.lastError ?? ''} columns={isPast ? 4 : 7} />
          </Fragment>
        ))}
      </Table>
      {more}
    </div>
  );
};

/** The monitor's own status: configuration, threads and disk. */
const OurselvesSection = () => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { status } = useSnapshot();
  const { isPast } = useInstant();
  if (status === null) return null;
  if (isPast)
    return (
      <section className="border-t border-line-2 pt-3">
        <SectionHead title={t('ui.configuration')} />
        {status.config.error !== null && (
          <pre role="alert" className="well my-2 text-down-ink">
            {status.config.error.text}
          </pre>
        )}
        <p className="text-ink-2">{t('ui.machinery-unknown')}</p>
      </section>
    );
  const reload = (): void => {
    request('post /-/reload').catch(showFailure);
  };
  return (
    <section className="grid gap-6 border-t border-line-2 pt-3 lg:grid-cols-2">
      <div>
        <SectionHead title={t('ui.configuration')}>
          <ForEditors>
            <span className="ml-auto flex gap-2">
              <DialogButton
                label={t('config.check')}
                title={t('config.check')}
                note={t('config.note')}
                shape="drawer"
              >
                {() => <ConfigCheck />}
              </DialogButton>
              <Button onClick={reload}>{t('ui.reload')}</Button>
            </span>
          </ForEditors>
        </SectionHead>
        <p className="text-ink-2">
          {status.config.file === null
            ? t('ui.config-none')
            : t('ui.config-file', {
                file: status.config.file,
                loadedAt: clock(status.config.loadedAt),
              })}
        </p>
        {status.config.error !== null && (
          <pre role="alert" className="well mt-2 text-down-ink">
            {status.config.error.text}
          </pre>
        )}
        {status.config.warnings.length > 0 && (
          <pre className="well mt-2">{status.config.warnings.join('\n')}</pre>
        )}
        <p className="mt-3 text-ink-2">
          {t('ui.disk')}: {t('ui.disk-free', { free: bytesText(status.disk.freeBytes) })}
          {status.disk.error !== null && (
            <span className="text-down-ink">
              {' '}
              {t('ui.disk-behind', { behindMs: status.disk.behindMs, error: status.disk.error })}
            </span>
          )}
        </p>
      </div>
      <div>
        <SectionHead title={t('ui.threads')} />
        <table className="grid-table">
          <TableHead columns={['ui.thread', ['ui.loop-delay', 'num'], ['ui.restarts', 'num']]} />
          <tbody>
            {status.threads.map((thread) => (
              <tr key={thread.name}>
                <td>
                  <span className="st">
                    <Glyph name={thread.alive ? 'up' : 'down'} />
                    {thread.name}
                  </span>
                </td>
                <td className="num">{spanOrUnknown(thread.loopDelayP99Ms, lang)}</td>
                <td className="num">{thread.restarts}</td>
              </tr>
            ))}
          </tbody>
        </table>
      </div>
    </section>
  );
};

export const Targets = () => {
  const t = useTranslations();
  const [search, setSearch] = useState('');
  const { limit, moreOf } = usePaged();
  const { isPast } = useInstant();
  const { data: scraped, error, refresh: rescrape } = useRead(address('/api/v1/targets'), REFRESH_MS);
  const {
    data: probed,
    error: probeError,
    refresh: reprobe,
  } = useRead(address('/api/heartbeat-targets', { limit, q: useDebounced(search) }), REFRESH_MS);
  const targets = (scraped?.data.activeTargets ?? []).toSorted(
    (a, b) =>
      Number(a.health === 'up') - Number(b.health === 'up') || addressOf(a).localeCompare(addressOf(b)),
  );
  const count = targets.length + (probed?.total ?? 0);
  const up = targets.filter((target) => target.health === 'up').length + (probed?.up ?? 0);
  return (
    <>
      <h1 className="verdict">
        {scraped === undefined || probed === undefined
          ? t('ui.targets')
          : count === 0
            ? t('ui.targets-none')
            : t('ui.targets-verdict', { up, count })}
      </h1>
      <p className="lede mb-5 mt-1">{t('ui.targets-lede')}</p>
      <Failure message={(error ?? probeError)?.message} className="mb-4" />
      {!isPast && <UnusedTitles />}
      <FoundClusters />
      <OwnTargets
        onChange={() => {
          rescrape();
          reprobe();
        }}
      />
      <input
        type="search"
        className="field mb-3 w-64"
        aria-label={t('ui.targets-search')}
        placeholder={t('ui.targets-search')}
        value={search}
        onChange={({ target }) => setSearch(target.value)}
      />
      <SectionHead title={t('ui.scrape-targets')} />
      {scraped === undefined ? (
        <div className="skeleton mb-6 h-24" />
      ) : (
        <ScrapeTargets
          targets={targets.filter((each) =>
            matchesAll(search, [each.scrapePool, addressOf(each), each.lastError]),
          )}
        />
      )}
      {scraped !== undefined && (
        <DroppedTargets
          targets={scraped.data.droppedTargets}
          counts={scraped.data.droppedTargetCounts ?? {}}
        />
      )}
      <SectionHead title={t('ui.heartbeat-targets')}>
        {isPast && <span className="note">{t('ui.heartbeats-unknown')}</span>}
      </SectionHead>
      {probed === undefined ? (
        <div className="skeleton mb-6 h-24" />
      ) : (
        <HeartbeatTargets targets={probed.targets} more={moreOf(probed.found)} />
      )}
      <RemoteWrites />
      <OurselvesSection />
    </>
  );
};
