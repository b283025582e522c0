import { Marked } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { Table } from '#components/marks/table.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { ClusterDto } from '#lib/status/schema.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

/** The links on which messages don't arrive, and who says so. */
export const BrokenLinks = ({ cluster }: { cluster: ClusterDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const { nodes } = useSnapshot();
  const names = useShortNames(
    cluster.members.map(({ node }) => node),
    32,
    'node',
  );
  const running = cluster.members.filter(({ node }) => nodes.get(node)?.state !== 'down').length;
  if (cluster.protocol === 'none' || running < 2) return null;
  const isReported = cluster.peers.some(({ up }) => up !== null);
  return (
    <section className="my-5">
      <SectionHead title={t('ui.abnormal-links')}>
        {(isReported || cluster.brokenLinks.length > 0) && (
          <span className="note">
            {t('ui.of-count', {
              shown: cluster.brokenLinks.length,
              count: running * (running - 1),
            })}
          </span>
        )}
      </SectionHead>
      {cluster.brokenLinks.length === 0 ? (
        <p className="text-ink-2">{t(isReported ? 'ui.no-abnormal' : 'ui.not-asked')}</p>
      ) : (
        <Table
          label={t('ui.abnormal-links')}
          columns={['ui.state', 'ui.link', 'ui.other-direction', 'ui.seen-by']}
          testId="abnormal-links"
        >
          {cluster.brokenLinks.map((cut) => {
            const back = cluster.peers.find((peer) => peer.from === cut.from && peer.to === cut.to);
            return (
              <tr key={`${cut.from} ${cut.to}`}>
                <td>
                  <Marked glyph="down" ink="text-down-ink" word={t('ui.cut')} />
                </td>
                <td className="wrap">
                  <b>
                    <ShortName kind="node" name={cut.from} among={names} />
                  </b>{' '}
                  →{' '}
                  <b>
                    {cut.to === 'monitor' ? (
                      t('ui.monitor')
                    ) : (
                      <ShortName kind="node" name={cut.to} among={names} />
                    )}
                  </b>
                </td>
                <td>
                  {back?.up === true ? (
                    <span className="text-ok-ink">
                      {back.rttMs === null ? t('ui.heard') : spanOrUnknown(back.rttMs, lang)}
                    </span>
                  ) : (
                    <span className="text-ink-3">
                      {t(back === undefined ? 'ui.not-asked' : 'ui.not-heard')}
                    </span>
                  )}
                </td>
                <td className="text-ink-2">{t(cut.by === 'monitor' ? 'ui.by-monitor' : 'ui.by-member')}</td>
              </tr>
            );
          })}
        </Table>
      )}
    </section>
  );
};
