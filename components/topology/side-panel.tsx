import { X } from 'lucide-react';

import { Button } from '#components/marks/button.tsx';
import { TableHead } from '#components/marks/table-head.tsx';
import { Glyph, Marked, STATE_INK } from '#components/marks/glyphs.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useNameOf, useTranslations } from '#components/translations.tsx';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ClusterDto, NodeRowDto } from '#lib/status/schema.ts';
import { phiText } from '#lib/view/format/number.ts';
import { spanOrUnknown } from '#lib/view/format/time.ts';

type Peer = ClusterDto['peers'][number];

const Heard = ({ peer }: { peer: Peer | undefined }) => {
  const lang = useLang();
  const t = useTranslations();
  if (peer === undefined || peer.up === null) return <span className="text-ink-3">{t('ui.not-asked')}</span>;
  return peer.up ? (
    <Marked
      glyph="up"
      ink="text-ok-ink"
      word={peer.rttMs === null ? t('ui.heard') : spanOrUnknown(peer.rttMs, lang)}
    />
  ) : (
    <Marked glyph="down" ink="text-down-ink" word={t('ui.not-heard')} />
  );
};

/** One member next to the map: its suspicion, which peers hear it, and the status that it reports. */
export const SidePanel = ({
  cluster,
  node,
  onClose,
}: {
  cluster: ClusterDto;
  node: NodeRowDto;
  onClose: () => void;
}) => {
  const t = useTranslations();
  const { now, since } = useTimes();
  const nameOf = useNameOf();
  const member = cluster.members.find((each) => each.node === node.id);
  const others = cluster.members.filter((each) => each.node !== node.id);
  const find = (from: string, to: string): Peer | undefined =>
    cluster.peers.find((peer) => peer.from === from && peer.to === to);
  return (
    <aside
      aria-label={node.name}
      className="border-line-2 pt-1 xl:w-[364px] xl:flex-none xl:border-l xl:pl-6"
      data-testid="side-panel"
    >
      <div className="flex items-center gap-2">
        <Glyph name={shownState(node)} size={16} />
        <h2 className="text-18 font-head">{node.title ?? node.name}</h2>
        {member !== undefined && cluster.quorum !== null && (
          <span className="tag">{t(`ui.membership.${member.membership}`)}</span>
        )}
        <Button className="ghost ml-auto" aria-label={t('ui.close')} onClick={onClose}>
          <X size={14} aria-hidden="true" />
        </Button>
      </div>
      <p className="note">
        {[cluster.title ?? cluster.name, node.labels.zone, nameOf('host', node.labels.host ?? '')]
          .filter(Boolean)
          .join(', ')}
      </p>
      <p className="my-3 flex items-center gap-3">
        <span className={`text-40 font-head ${node.state === 'up' ? '' : STATE_INK[shownState(node)]}`}>
          {phiText(node.phi)}
        </span>
        <span className="text-ink-2">
          {t('ui.phi-limit', { downLimit: node.downLimit ?? 0 })}
          <br />
          <span className="text-ink-3">
            {t(`ui.state.${node.state}`)}
            {now !== 0 && `, ${since(node.since)}`}
          </span>
        </span>
      </p>
      {node.flags.includes('withheld') && (
        <p className="st mb-3 whitespace-normal text-suspect-ink">
          <Glyph name="suspect" />
          {t('ui.node.withheld', { node: node.name })}
        </p>
      )}
      {cluster.protocol !== 'none' && (
        <>
          <section className="border-t border-line pt-3">
            <h3 className="mb-1 font-head">{t('ui.who-hears')}</h3>
            <table className="grid-table">
              <TableHead columns={['ui.peer', 'ui.it-hears', 'ui.peer-hears']} />
              <tbody>
                {others.map((peer) => (
                  <tr key={peer.node}>
                    <td>
                      <b>
                        <Name kind="node" id={peer.node} />
                      </b>
                    </td>
                    <td>
                      <Heard peer={find(node.id, peer.node)} />
                    </td>
                    <td>
                      <Heard peer={find(peer.node, node.id)} />
                    </td>
                  </tr>
                ))}
              </tbody>
            </table>
          </section>
          {cluster.leader !== null && (
            <section className="mt-4 border-t border-line pt-3">
              <h3 className="mb-1 font-head">{t('ui.statement')}</h3>
              <p className="text-ink-2">
                {member?.term == null
                  ? t('ui.statement-none')
                  : `${t('ui.statement-text', { leader: member.leader ?? '–', term: `${member.term.kind} ${member.term.text}` })} ${member.agrees === null ? '' : t(member.agrees ? 'ui.agrees' : 'ui.disagrees')}`}
              </p>
            </section>
          )}
        </>
      )}
      <Link href={nodeHref(node.id)} className="btn primary mt-4">
        {t('ui.open-node')}
      </Link>
    </aside>
  );
};
