import { useMemo } from 'react';

import { LargeMap } from '#components/fleet/large-map.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { useShortNames } from '#components/marks/short-name.tsx';
import { TopologyMap } from '#components/topology/topology-map.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { isFleet } from '#lib/model/clusters/size.ts';
import { STATUS_WORD } from '#lib/model/status.ts';
import type { ClusterDto } from '#lib/status/schema.ts';
import { phiText } from '#lib/view/format/number.ts';

import { ClusterFrame } from './cluster-facts.tsx';
import { Value } from './frame.tsx';
import { Picture } from './picture.tsx';
import { SmallMap } from './small-map.tsx';

const MAX_NAMED_LINKS = 2;

const NAME_CHARACTERS = 16;

const BrokenLinks = ({ cluster: { brokenLinks, members } }: { cluster: ClusterDto }) => {
  const t = useTranslations();
  const names = useShortNames(
    members.map(({ node }) => node),
    NAME_CHARACTERS,
    'node',
  );
  if (brokenLinks.length === 0) return <span className="text-ink-3">0</span>;
  const named = brokenLinks
    .slice(0, MAX_NAMED_LINKS)
    .map(({ from, to }) => `${names.get(from) ?? from} → ${names.get(to) ?? to}`);
  const count = brokenLinks.length - named.length;
  return (
    <b className="text-down-ink">
      {[...named, ...(count > 0 ? [t('embed.more', { count })] : [])].join(', ')}
    </b>
  );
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
          <Value isMinor label={t('embed.broken-links')}>
            <BrokenLinks cluster={cluster} />
          </Value>
        )
      }
    >
      <Picture minWidth={260} small={<SmallMap cluster={cluster} nodes={nodes} />}>
        {isFleet(nodes.size) ? (
          <LargeMap name={cluster.name} members={nodes} />
        ) : (
          <TopologyMap cluster={cluster} nodes={nodes} compact />
        )}
      </Picture>
      <ul className="sr-only top-0">
        {cluster.members.map((member) => (
          <li key={member.node}>
            <Glyph name={member.status} />
            {member.node}, {t(STATUS_WORD[member.status])}, {t(`ui.role.${member.role}`)}, φ{' '}
            {phiText(member.phi)}
          </li>
        ))}
      </ul>
    </ClusterFrame>
  );
};
