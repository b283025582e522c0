import { useState } from 'react';

import { useWidth } from '#components/charts/use-width.ts';
import { Button } from '#components/marks/button.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { hasNodes, useSnapshot } from '#components/shell/live.ts';
import { onDemand } from '#components/shell/on-demand.tsx';
import { PlaceChoice } from '#components/marks/place-choice.tsx';
import { useTranslations } from '#components/translations.tsx';
import { columnKinds, columnsOf, tellingKind, withDependents } from '#lib/model/clusters/fleet-grid.ts';
import type { Column, ColumnKind } from '#lib/model/clusters/fleet-grid.ts';
import { placeOf } from '#lib/model/clusters/place.ts';
import { nameLength } from '#lib/model/strings/short-names.ts';
import type { ClusterRowDto, NodeRowDto } from '#lib/status/schema.ts';
import { hasNews, worstFirst } from '#lib/status/summaries/clusters.ts';

import { DOWN, GridRow } from './grid-row.tsx';

const Loss = onDemand(async () => (await import('#components/maintenance/loss.tsx')).Loss);

/** In pixels: the names and margins take the first, and each place at least the second. */
const FIXED_WIDTH = 330;
const COLUMN_WIDTH = 90;
/** The columns of the leader and of writes, and the width from which there is room for them. */
const FACTS_WIDTH = 256;
const FACTS_FROM = 860;
const NAMES_WIDTH = 240;
const NAMES_SHARE = 0.34;
const TWO_LINES_BELOW = 160;
const MARK_PX = 32;
const CHARACTER_PX = 7.6;
const MIN_PLACE_CHARS = 10;
const MIN_COLUMNS = 3;
const MORE_ROWS = 50;

/**
 * The fleet map: a row for each cluster, worst first, and a column for each zone, rack or host.
 * @param rows how many clusters are shown at first
 * @param children stand beside its controls
 */
export const FleetGrid = ({
  clusters,
  rows,
  children,
}: {
  clusters: readonly ClusterRowDto[];
  rows: number;
  children?: React.ReactNode;
}) => {
  const t = useTranslations();
  const { isPast } = useInstant();
  const [box, width] = useWidth<HTMLDivElement>();
  const [more, setMore] = useState(0);
  const [chosenKind, setKind] = useState<ColumnKind | null>(null);
  const [chosen, setChosen] = useState<{ kind: ColumnKind; name: string } | null>(null);
  const snapshot = useSnapshot();
  const all = [...snapshot.nodes.values()];
  const sorted = worstFirst(clusters);
  const shown = withDependents(sorted.slice(0, rows + more));
  const hidden = sorted.slice(rows + more);
  const members = new Map(shown.map(({ cluster }): [string, NodeRowDto[]] => [cluster.id, []]));
  for (const node of all) for (const { id } of node.clusters) members.get(id)?.push(node);
  const nodes = [...members.values()].flat();
  const kinds = columnKinds(nodes);
  const kind = kinds.find((each) => each === chosenKind) ?? tellingKind(kinds, nodes, all) ?? 'zone';
  const hasFacts =
    width >= FACTS_FROM && shown.some(({ cluster }) => cluster.leader !== null || cluster.writes !== null);
  const placesPx = width - FIXED_WIDTH - (hasFacts ? FACTS_WIDTH : 0);
  const places = columnsOf(nodes, all, kind, Math.max(MIN_COLUMNS, Math.floor(placesPx / COLUMN_WIDTH)));
  const ids = shown.map(({ cluster }) => cluster.id);
  const longest = Math.max(0, ...shown.map(({ cluster }) => nameLength(cluster.title ?? cluster.name)));
  const namesPx = Math.min(width * NAMES_SHARE, Math.max(NAMES_WIDTH, longest * CHARACTER_PX + MARK_PX));
  const lines = namesPx < TWO_LINES_BELOW ? 2 : 1;
  const rowNames = useShortNames(
    ids,
    width === 0 ? Infinity : lines * Math.round((namesPx - MARK_PX) / CHARACTER_PX),
    'cluster',
  );
  const placeKind = kind === 'host' ? kind : undefined;
  const names = useShortNames(
    places.map(({ name }) => name),
    Math.max(MIN_PLACE_CHARS, Math.floor(placesPx / places.length / CHARACTER_PX)),
    placeKind,
  );
  const columnOf = (node: NodeRowDto): string =>
    places.find(({ name }) => name === placeOf(node)[kind])?.name ?? '';
  const columns = nodes.some((node) => columnOf(node) === '')
    ? [...places, { name: '', isDown: false }]
    : places;
  const selected = isPast || chosen?.kind !== kind ? null : chosen.name;
  const shadeOf = ({ name, isDown }: Column): string =>
    isDown ? DOWN : name === selected ? 'bg-(--st-ok)/10' : '';
  return (
    <div
      className="@container mb-5"
      data-testid="fleet-grid"
      data-pending={hasNodes(snapshot) ? undefined : ''}
    >
      <div className="mb-1 flex flex-wrap items-center justify-end gap-3">
        {children}
        <PlaceChoice kinds={kinds} chosen={kind} choose={setKind} />
      </div>
      <div className="items-start gap-6 @5xl:flex">
        {selected !== null && (
          <Loss
            open
            kind={kind}
            name={selected}
            onClose={() => setChosen(null)}
            className="mb-3 @5xl:order-last @5xl:w-[364px] @5xl:flex-none"
          />
        )}
        <div ref={box} className="min-w-0 flex-1">
          <table className="w-full table-fixed border-collapse" aria-label={t('grid.title')}>
            <thead className="text-12 text-ink-2 [&_th]:font-normal">
              <tr className="border-b border-line-2">
                <th
                  scope="col"
                  className="w-[34%] pl-1 text-left @xl:w-60"
                  style={width === 0 ? undefined : { width: namesPx }}
                >
                  {t('ui.cluster')}
                </th>
                {columns.map((column) => (
                  <th key={column.name} scope="col" className={`wrap-anywhere ${shadeOf(column)}`}>
                    {column.name === '' ? (
                      t(places.length === 0 ? 'ui.nodes' : 'grid.elsewhere')
                    ) : (
                      <button
                        type="button"
                        className={`relative min-h-8 w-full px-0.5 ${isPast ? '' : 'quiet'}`}
                        disabled={isPast}
                        title={t('grid.hint')}
                        aria-pressed={column.name === selected}
                        onClick={() =>
                          setChosen(column.name === selected ? null : { kind, name: column.name })
                        }
                      >
                        <ShortName kind={placeKind} name={column.name} among={names} />{' '}
                        {column.isDown && (
                          <>
                            <Glyph name="down" />
                            <span className="sr-only">{t('ui.state.down')}</span>
                          </>
                        )}
                      </button>
                    )}
                  </th>
                ))}
                <th scope="col" className="w-14 pr-1 text-right @xl:w-26">
                  {t('ui.survives')}
                </th>
                {hasFacts && (
                  <>
                    <th scope="col" className="w-34 pl-5 text-left">
                      {t('ui.leader')}
                    </th>
                    <th scope="col" className="w-30 pr-1 text-right">
                      {t('cluster.writes')}
                    </th>
                  </>
                )}
              </tr>
            </thead>
            <tbody>
              {shown.map(({ cluster, depth }) => {
                const placed = Map.groupBy(members.get(cluster.id) ?? [], columnOf);
                const cells = columns.map((column) => ({
                  name: column.name,
                  nodes: placed.get(column.name) ?? [],
                  className: shadeOf(column),
                }));
                return <GridRow key={cluster.id} names={rowNames} {...{ cluster, depth, cells, hasFacts }} />;
              })}
            </tbody>
          </table>
          {hidden.length > 0 && (
            <Button className="ghost" onClick={() => setMore(more + MORE_ROWS)}>
              {t('grid.more', { count: hidden.length, affected: hidden.filter(hasNews).length })}
            </Button>
          )}
        </div>
      </div>
    </div>
  );
};
