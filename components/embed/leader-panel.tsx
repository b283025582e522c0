import { LaneStrip } from '#components/charts/lanes/lane.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import type { Band } from '#lib/model/state-shapes.ts';
import { bandOf } from '#lib/model/state-shapes.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';

import { consensusPage, pastOf } from './addresses.ts';
import { Leader } from './cluster-facts.tsx';
import { PanelFrame, useSaid, Value, Values } from './frame.tsx';
import { RangeAxis } from './range-axis.tsx';
import { Rows } from './rows.tsx';

type Lane = EmbedOf<'leader'>['lanes'][number];

/** A member that couldn't be read leaves a gap. */
const bandsOf = ({ segments }: Lane): Band[] =>
  segments.flatMap((segment) => (segment.value === 'unknown' ? [] : bandOf(segment, segment.value)));

/** Who leads, since when and with whose support, and the roles of all members over the range. */
export const LeaderPanel = ({ data }: { data: EmbedOf<'leader'> }) => {
  const t = useTranslations();
  const { cluster, lanes, at, rangeMs, past } = data;
  const { leader } = cluster;
  const agreeing = cluster.members.filter((member) => member.agrees === true).length;
  const nodeOf = (lane: Lane): string => lane.subject.slice(cluster.id.length + 1);
  const leads = (lane: Lane): number => Number(nodeOf(lane) === leader?.node);
  const sorted = lanes.toSorted((a, b) => leads(b) - leads(a) || compareNaturally(a.subject, b.subject));
  return (
    <PanelFrame
      title={cluster.title ?? cluster.name}
      note={cluster.system}
      href={consensusPage(cluster.id, pastOf(data))}
      {...useSaid(data.headline)}
    >
      <Values>
        <Value label={t('ui.leader')}>
          <Leader cluster={cluster} />
        </Value>
        {/* With a leader, the headline has this. */}
        {leader !== null && leader.state !== 'one' && (
          <Value isMinor label={t('embed.agree')}>
            <b>{t('embed.of', { count: agreeing, total: cluster.members.length })}</b>
          </Value>
        )}
        {leader !== null && (
          <Value isMinor label={t('embed.changes')}>
            <b>{data.leaderChanges}</b>
          </Value>
        )}
      </Values>
      {sorted.length > 0 && (
        <>
          <Rows items={sorted} nameOf={nodeOf} kind="node" nameShare={0.3} label={t('embed.roles')}>
            {(lane, name) => {
              const role = cluster.members.find(({ node }) => node === nodeOf(lane))?.role ?? 'unknown';
              return (
                <li key={lane.subject}>
                  <span className="flex w-[36%] flex-none items-center gap-1">
                    <span className="truncate">{name}</span>
                    {role === 'leader' && <Glyph name="leader" size={10} />}
                  </span>
                  <span className="min-w-0 flex-1">
                    <LaneStrip
                      bands={bandsOf(lane)}
                      to={Date.parse(at)}
                      spanMs={rangeMs}
                      label={`${nodeOf(lane)}: ${t(`ui.role.${role}`)}`}
                    />
                  </span>
                </li>
              );
            }}
          </Rows>
          <div className="@md:ml-[calc(36%+10px)]">
            <RangeAxis at={at} rangeMs={rangeMs} past={past} />
          </div>
        </>
      )}
    </PanelFrame>
  );
};
