import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Segments } from '#components/marks/segments.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { Table } from '#components/marks/table.tsx';
import { PageFailure } from '#components/shell/failure.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useRead } from '#components/shell/read.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { ClusterDto, ReplicationGroupDto } from '#lib/status/schema.ts';
import { GROUP_STATES } from '#lib/model/clusters/replication-group.ts';

const PAGE = 20;
const FILTERS = ['all', ...GROUP_STATES] as const;

const MARKS: Readonly<Record<ReplicationGroupDto['state'], readonly [glyph: GlyphName, ink: string]>> = {
  'no-leader': ['down', 'text-down-ink'],
  'below-min': ['suspect', 'text-suspect-ink'],
  'under-replicated': ['degraded', 'text-suspect-ink'],
  healthy: ['up', 'text-ok-ink'],
};

/** The partitions, queues or streams of a cluster, worst first. */
export const ReplicationGroups = ({
  id,
  groups,
}: {
  id: string;
  groups: NonNullable<ClusterDto['groups']>;
}) => {
  const t = useTranslations();
  const { unit, total, withoutLeader, underReplicated, belowMinIsr } = groups;
  const [filter, setFilter] = useState<(typeof FILTERS)[number]>('all');
  const [word, setWord] = useState('');
  const [limit, setLimit] = useState(PAGE);
  const q = useDebounced(word) || null;
  const { data, error } = useRead(
    address('/api/clusters/{cluster}/groups', {
      cluster: id,
      filter: filter === 'all' ? null : filter,
      q,
      limit,
    }),
    5000,
  );
  const shown = data?.groups ?? [];
  // Some systems only count them.
  const areListed = filter !== 'all' || q !== null || data === undefined || data.found > 0;
  return (
    <section className="mt-5 border-t border-line-2 pt-3" data-testid="replication-groups">
      <SectionHead
        title={t(`groups.title.${unit}`)}
        note={t('groups.counts', { total, withoutLeader, underReplicated, belowMinIsr })}
      />
      {areListed && (
        <>
          <div className="my-3 flex flex-wrap items-center gap-3">
            <input
              className="select w-64"
              type="search"
              aria-label={t('groups.search')}
              placeholder={t('groups.search')}
              value={word}
              onChange={(event) => setWord(event.target.value)}
            />
            <Segments
              label={t('ui.state')}
              values={FILTERS}
              chosen={filter}
              choose={(next) => {
                setFilter(next);
                setLimit(PAGE);
              }}
              textOf={(each) => t(`groups.state.${each}`)}
            />
            {data !== undefined && (
              <span className="note">{t('ui.of-count', { shown: shown.length, count: data.found })}</span>
            )}
          </div>
          {error !== undefined && data === undefined && <PageFailure error={error} />}
          <Table
            label={t(`groups.title.${unit}`)}
            columns={[
              'ui.state',
              'groups.name',
              'ui.leader',
              ['groups.in-sync', 'num'],
              ['groups.min-in-sync', 'num max-sm:hidden'],
            ]}
          >
            {shown.map((group) => {
              const [glyph, ink] = MARKS[group.state];
              return (
                <tr key={group.id} data-group={group.id}>
                  <td>
                    <Marked glyph={glyph} ink={ink} word={t(`groups.state.${group.state}`)} />
                  </td>
                  <td className="font-strong">{group.id}</td>
                  <td>
                    {group.leader === null ? (
                      '–'
                    ) : (
                      <Link href={nodeHref(group.leader)}>
                        <Name kind="node" id={group.leader} />
                      </Link>
                    )}
                  </td>
                  <td className="num">
                    {group.inSync} / {group.replicas}
                  </td>
                  <td className="num max-sm:hidden">{group.minInSync ?? '?'}</td>
                </tr>
              );
            })}
          </Table>
          {data !== undefined && data.next !== null && (
            <Button className="mt-3" onClick={() => setLimit(limit + 5 * PAGE)}>
              {t('ui.show-more', { count: Math.min(5 * PAGE, data.found - shown.length) })}
            </Button>
          )}
        </>
      )}
    </section>
  );
};
