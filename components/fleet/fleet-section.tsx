import { useRouter, useSearchParams } from 'next/navigation';
import { useState } from 'react';

import { Segments } from '#components/marks/segments.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { clusterHref, nodeHref } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link, useHref } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { ColourChoice, colouringIn } from './colour-choice.tsx';
import { FleetLegend } from './fleet-legend.tsx';
import { FleetMap } from './fleet-map.tsx';
import type { FleetMapProps } from './fleet-map.tsx';
import { FleetTable } from './fleet-table.tsx';
import { useFleetMap, useMembers } from './use-fleet.ts';
import { WorstList } from './worst-list.tsx';

const VIEWS = ['map', 'table'] as const;

/** Updates the URL without a request to the server. */
const note = (name: string, value: string): void => {
  const next = new URLSearchParams(location.search);
  next.set(name, value);
  history.replaceState(null, '', `?${next.toString()}`);
};

/** One large group: all nodes as a map or a table, with a list of the worst ones. */
export const FleetSection = ({
  cluster,
  isAlone,
  selection,
  children,
}: {
  cluster: Pick<ClusterRowDto, 'id' | 'name'>;
  isAlone: boolean;
  /** Absent: it keeps its own. */
  selection?: Pick<FleetMapProps, 'selected' | 'onSelect' | 'picked' | 'onPick'>;
  /** Stand in place of the list. */
  children?: React.ReactNode;
}) => {
  const t = useTranslations();
  const router = useRouter();
  const toHref = useHref();
  const params = useSearchParams();
  const { isPast } = useInstant();
  const { nodes, at } = useSnapshot();
  const members = useMembers(nodes, cluster.id);
  const colouring = colouringIn(params);
  const { fleet, counts } = useFleetMap(members, colouring);
  const view = VIEWS.find((each) => each === params.get('view')) ?? 'map';
  const [selected, select] = useState<string | null>(null);
  const [pointed, point] = useState<string | null>(null);
  const isKnown = members.size > 0;
  return (
    <section className="mb-6" aria-label={cluster.name} data-testid="fleet">
      {!isAlone && (
        <div className="head">
          <h2>
            <Link href={clusterHref(cluster.id)}>
              <Name kind="cluster" id={cluster.id} />
            </Link>
          </h2>
        </div>
      )}
      <div className="mb-4 flex flex-wrap items-center gap-3 border-b border-line-2 pb-3.5">
        <ColourChoice kind={fleet.kind} colouring={colouring} onChoose={(chosen) => note('colour', chosen)} />
        <Segments
          label={t('fleet.view')}
          values={VIEWS}
          chosen={view}
          choose={(chosen) => note('view', chosen)}
          textOf={(each) => t(`ui.${each}`)}
          className="max-[720px]:min-h-11"
        />
        <div className={`min-[1180px]:ml-auto ${isKnown ? '' : 'invisible'}`}>
          <FleetLegend counts={counts} colouring={colouring} />
        </div>
      </div>
      <div className="grid gap-x-6 gap-y-6 min-[1180px]:grid-cols-[minmax(0,1fr)_384px]">
        <div className="min-h-[640px] min-w-0">
          {!isKnown ? (
            <div className="skeleton h-[640px]" aria-label={t('ui.loading')} />
          ) : view === 'map' ? (
            <FleetMap
              name={cluster.name}
              fleet={fleet}
              members={members}
              colouring={colouring}
              selected={selected}
              pointed={pointed}
              onSelect={select}
              {...selection}
              onOpen={(node) => router.push(toHref(nodeHref(node)))}
            />
          ) : (
            <FleetTable fleet={fleet} members={members} />
          )}
        </div>
        <aside
          className={`min-w-0 max-[720px]:order-first ${children === undefined ? 'max-[720px]:min-h-[960px] min-[1180px]:border-l min-[1180px]:border-line min-[1180px]:pl-6' : ''}`}
        >
          {children ?? (
            <WorstList
              subject={`${cluster.id} ${isPast ? at : ''}`}
              members={members}
              fleet={fleet}
              selected={selection?.selected ?? selected}
              onPoint={point}
            />
          )}
        </aside>
      </div>
    </section>
  );
};
