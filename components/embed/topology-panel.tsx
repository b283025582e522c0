import { useMemo } from 'react';

import { LargeMap } from '#components/fleet/large-map.tsx';
import { Glyph, Marked } from '#components/marks/glyphs.tsx';
import { TopologyMap } from '#components/topology/topology-map.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { shownState } from '#lib/model/clusters/shown.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { isFleet } from '#lib/view/topology/fleet.ts';
import { phiText } from '#lib/view/format/number.ts';

import { ClusterFrame } from './cluster-facts.tsx';
import { Value } from './frame.tsx';

const MAX_NAMED_LINKS = 2;

const brokenLinksText = (brokenLinks: ClusterDto['brokenLinks'], more: (count: number) => string): string => {
  const named = brokenLinks.slice(0, MAX_NAMED_LINKS).map((cut) => `${cut.from} → ${cut.to}`);
  return [
    ...named,
    ...(brokenLinks.length > MAX_NAMED_LINKS ? [more(brokenLinks.length - MAX_NAMED_LINKS)] : []),
  ].join(', ');
};

/** One cluster as a map with its broken links, and as rows for screen readers. */
export const TopologyPanel = ({ data }: { data: EmbedOf<'topology'> }) => {
  const t = useTranslations();
  const { cluster } = data;
  const nodes = useMemo(() => new Map(data.nodes.map((node) => [node.id, node])), [data.nodes]);
  return (
    <ClusterFrame
      data={data}
      values={
        cluster.protocol !== 'none' && (
          <Value label={t('embed.broken-links')}>
            {cluster.brokenLinks.length === 0 ? (
              <span className="text-ink-3">0</span>
            ) : (
              <Marked
                glyph="down"
                ink="text-down-ink"
                word={brokenLinksText(cluster.brokenLinks, (count) => t('embed.more', { count }))}
              />
            )}
          </Value>
        )
      }
    >
      <div className="mt-3">
        {isFleet(nodes.size) ? (
          <LargeMap name={cluster.name} members={nodes} />
        ) : (
          <TopologyMap cluster={cluster} nodes={nodes} compact />
        )}
      </div>
      <ul className="sr-only">
        {cluster.members.map((member) => (
          <li key={member.node}>
            <Glyph name={shownState(member)} />
            {member.node}, {t(`ui.state.${shownState(member)}`)}, {t(`ui.role.${member.role}`)}, φ{' '}
            {phiText(member.phi)}
          </li>
        ))}
      </ul>
    </ClusterFrame>
  );
};
