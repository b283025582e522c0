import { Marked, STATUS_INK } from '#components/marks/glyphs.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { compareNaturally } from '#lib/model/strings/natural.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { address } from '#lib/view/api.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

import { Hears } from './hears.tsx';

const REFRESH_MS = 2000;

const ObserverRows = ({ cluster, ids }: { cluster: string; ids: readonly string[] }) => {
  const t = useTranslations();
  const { data, error } = useRead(address('/api/observer-reports', { cluster }), REFRESH_MS);
  const hearings = error === undefined ? (data?.hearings ?? []) : [];
  return [...new Set(hearings.map(({ observer }) => observer))].map((name) => (
    <tr key={name} data-observer={name}>
      <th scope="row">{t('observers.row', { name })}</th>
      {ids.map((id) => (
        <td key={id} className="num">
          <Hears
            hears={hearings.find(({ observer, node }) => observer === name && node === id)?.hears ?? null}
          />
        </td>
      ))}
    </tr>
  ));
};

/** Which members hear each other. Each row is a listener. */
export const Matrix = ({ cluster }: { cluster: ClusterDto }) => {
  const lang = useLang();
  const t = useTranslations();
  const { isPast } = useInstant();
  const ids = cluster.members.map((member) => member.node).toSorted(compareNaturally);
  const maintained = new Set(
    cluster.members.flatMap(({ node, isMaintained }) => (isMaintained === true ? node : [])),
  );
  const absenceOf = (node: string) => (maintained.has(node) ? 'maintenance' : 'down');
  const said = new Map(cluster.peers.map((peer) => [`${peer.from} ${peer.to}`, peer]));
  return (
    <div className="scroll-x" role="group" aria-label={t('ui.matrix')} tabIndex={0}>
      <table className="grid-table" style={{ width: 'auto' }}>
        <caption className="note pb-2 text-left">
          {t('ui.hears')}
          {isPast && ` · ${t('ui.pairs-unknown')}`}
        </caption>
        <thead>
          <tr>
            <th scope="col">
              <span className="sr-only">{t('ui.node')}</span>
            </th>
            {ids.map((id) => (
              <th key={id} scope="col" className="num">
                <Name kind="node" id={id} />
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {ids.map((from) => (
            <tr key={from}>
              <th scope="row" className="font-strong text-ink">
                <Name kind="node" id={from} />
              </th>
              {ids.map((to) => {
                const peer = said.get(`${from} ${to}`);
                return (
                  <td key={to} className="num min-w-20" data-pair={`${from} ${to}`}>
                    {from === to ? (
                      <span className="text-ink-3">–</span>
                    ) : peer === undefined || peer.up === null ? (
                      <span className="text-ink-3">{t('ui.not-asked')}</span>
                    ) : peer.up ? (
                      <span className="text-ink-2">
                        {peer.rttMs === null ? t('ui.heard') : spanOrUnknown(peer.rttMs, lang)}
                      </span>
                    ) : (
                      <Marked
                        glyph={absenceOf(to)}
                        ink={STATUS_INK[absenceOf(to)]}
                        word={
                          peer.lastHeardMs === null
                            ? t('ui.not-heard')
                            : spanOrUnknown(peer.lastHeardMs, lang)
                        }
                      />
                    )}
                  </td>
                );
              })}
            </tr>
          ))}
          {!isPast && <ObserverRows cluster={cluster.id} ids={ids} />}
        </tbody>
      </table>
    </div>
  );
};
