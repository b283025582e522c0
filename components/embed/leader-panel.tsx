import { Glyph } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { compareNaturally } from '#lib/model/strings/natural.ts';

import { consensusPage, pastOf } from './addresses.ts';
import { Leader } from './cluster-facts.tsx';
import { PanelFrame, Value, Values } from './frame.tsx';
import { RangeAxis, RangeStrip } from './range-strip.tsx';
import type { Band } from './range-strip.tsx';
import { Rows } from './rows.tsx';

type Lane = EmbedOf<'leader'>['lanes'][number];

const useSentence = (cluster: ClusterDto): string => {
  const t = useTranslations();
  const { leader, name } = cluster;
  if (leader === null) return t('embed.no-leaders', { name });
  if (leader.state === 'contested') return t('embed.contested', { count: leader.claims.length, name });
  if (leader.state === 'none') return t('embed.leaderless', { name });
  if (leader.state === 'unknown' || leader.node === null) return t('embed.leader-unknown', { name });
  const term = leader.term === null ? null : `${leader.term.kind} ${leader.term.text}`;
  const voters = new Set(cluster.summary.voters.filter(({ isCutOff }) => !isCutOff).map(({ node }) => node));
  return t('embed.leads', {
    rule: cluster.quorum?.rule ?? 'majority',
    node: leader.node,
    term,
    backers: leader.statements.filter(
      (statement) => statement.leader === leader.node && voters.has(statement.node),
    ).length,
    voters: cluster.quorum?.voters ?? cluster.members.length,
  });
};

/** Leaders are full bars, followers thin lines, candidates outlines. */
const ROLE_SHAPES: Readonly<Record<string, Omit<Band, 'from' | 'to'>>> = {
  leader: { height: 14, fill: 'var(--role-leader)' },
  follower: { height: 3, fill: 'var(--role-follower)' },
  learner: { height: 3, fill: 'var(--role-learner)' },
  observer: { height: 3, fill: 'var(--role-learner)' },
  sentinel: { height: 3, fill: 'var(--role-learner)' },
  candidate: { height: 8, fill: 'var(--ink-2)', hollow: true },
};

const bandsOf = (lane: Lane): Band[] =>
  lane.segments.flatMap(({ from, to, value }) => {
    const shape = ROLE_SHAPES[value];
    return shape === undefined ? [] : [{ from, to, ...shape }];
  });

/** Counts the changes of leader. A member that already led at the start of the range doesn't count. */
const changesIn = (lanes: readonly Lane[], from: number): number =>
  lanes
    .flatMap((lane) => lane.segments)
    .filter((segment) => segment.value === 'leader' && Date.parse(segment.from) > from).length;

const GLYPH: Readonly<Record<string, GlyphName>> = { one: 'leader', none: 'down', contested: 'claim' };

/** Who leads, since when and with whose support, and the roles of all members over the range. */
export const LeaderPanel = ({ data }: { data: EmbedOf<'leader'> }) => {
  const t = useTranslations();
  const { cluster, lanes, at, rangeMs, past } = data;
  const { leader } = cluster;
  const sentence = useSentence(cluster);
  const agreeing = cluster.members.filter((member) => member.agrees === true).length;
  const nodeOf = (lane: Lane): string => lane.subject.slice(cluster.id.length + 1);
  const leads = (lane: Lane): number => Number(nodeOf(lane) === leader?.node);
  const sorted = lanes.toSorted((a, b) => leads(b) - leads(a) || compareNaturally(a.subject, b.subject));
  return (
    <PanelFrame
      title={cluster.title ?? cluster.name}
      note={cluster.system}
      href={consensusPage(cluster.id, pastOf(data))}
      glyph={GLYPH[leader?.state ?? ''] ?? 'unknown'}
      sentence={sentence}
      names={[cluster.name, ...cluster.members.map(({ node }) => node)]}
    >
      <Values>
        <Value label={t('ui.leader')}>
          <Leader cluster={cluster} />
        </Value>
        {leader !== null && (
          <Value isMinor label={t('embed.agree')}>
            <b>{t('embed.of', { count: agreeing, total: cluster.members.length })}</b>
          </Value>
        )}
        {leader !== null && (
          <Value isMinor label={t('embed.changes')}>
            <b>{changesIn(lanes, Date.parse(at) - rangeMs)}</b>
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
                    <RangeStrip
                      bands={bandsOf(lane)}
                      at={at}
                      rangeMs={rangeMs}
                      height={14}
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
