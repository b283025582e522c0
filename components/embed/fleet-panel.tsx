import { Glyph } from '#components/marks/glyphs.tsx';
import { ShortName, useShortNames } from '#components/marks/short-name.tsx';
import { Tolerance } from '#components/marks/tolerance.tsx';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { STATUS_WORD } from '#lib/model/status.ts';
import { nameLength, shortNames } from '#lib/model/strings/short-names.ts';
import { withFewerColumns } from '#lib/view/topology/fewer-columns.ts';

import { AllClustersFrame, ClusterLink } from './all-clusters.tsx';
import { Rows } from './rows.tsx';
import { useSize } from './use-fit.ts';

type Data = EmbedOf<'fleet'>;

const CHARACTER_PX = 7;
const MAX_MARKS = 3;
const MARGIN = 'panel-roomy w-24 flex-none truncate text-right';

/** Whether the heads of columns can be told apart in that width. */
const areLegible = (names: readonly string[], widthPx: number): boolean => {
  const maxChars = Math.floor(widthPx / names.length / CHARACTER_PX);
  // One character, as in "…2", names nothing.
  return [...shortNames(names, maxChars).values()].every(
    (name) => nameLength(name) <= maxChars && !/^….$/u.test(name),
  );
};

const Cell = ({
  marks,
  column,
}: {
  marks: Data['rows'][number]['cells'][number];
  column: Data['columns'][number];
}) => {
  const t = useTranslations();
  const counted = marks.map(
    ({ mark, count }) => `${count} ${t(mark === 'leader' ? 'ui.role.leader' : STATUS_WORD[mark])}`,
  );
  return (
    <span
      role="img"
      title={`${column.name || t('ui.nodes')}: ${counted.join(', ') || 0}`}
      className={`panel-cell ${column.isDown ? 'bg-(--st-down)/8' : ''}`}
    >
      {marks.slice(0, MAX_MARKS).map(({ mark, count }) => (
        <span key={mark}>
          <span className="flex items-center gap-0.5 text-12">
            <Glyph name={mark} />
            {count > 1 && count}
          </span>
        </span>
      ))}
    </span>
  );
};

/** The fleet map: a row for each cluster, worst first, and a column for each zone, rack or host. */
export const FleetPanel = ({ data }: { data: Data }) => {
  const t = useTranslations();
  const [size, measure] = useSize();
  const nameOf = useNameOf();
  const { columns, rows } = withFewerColumns(data, (names) =>
    areLegible(
      names.map((name) => nameOf('host', name)),
      size?.width ?? Infinity,
    ),
  );
  const places = useShortNames(
    columns.map(({ name }) => name),
    Math.floor((size?.width ?? Infinity) / columns.length / CHARACTER_PX),
    'host',
  );
  return (
    <AllClustersFrame title={t('embed.panel.fleet')} data={data}>
      <div className="flex gap-2.5 text-12 text-ink-2">
        <span className="w-[40%] flex-none">{t('ui.cluster')}</span>
        <span ref={measure} className="flex min-w-0 flex-1">
          {columns.map(({ name, isDown }) => (
            <span
              key={name}
              className={`flex-1 truncate text-center ${isDown ? 'font-head text-down-ink' : ''}`}
            >
              {name === '' ? (
                t(columns.length === 1 ? 'ui.nodes' : 'grid.elsewhere')
              ) : (
                <ShortName kind="host" name={name} among={places} />
              )}
            </span>
          ))}
        </span>
        <span className={MARGIN}>{t('grid.can-lose')}</span>
      </div>
      <Rows items={rows} total={data.total} nameOf={({ name }) => name} kind="cluster" nameShare={0.33}>
        {(row, name) => (
          <li key={row.id} data-cluster={row.id}>
            <ClusterLink row={row} data={data}>
              {name}
            </ClusterLink>
            <span className="flex h-full flex-1">
              {columns.map((column, i) => (
                <Cell key={column.name} marks={row.cells[i] ?? []} column={column} />
              ))}
            </span>
            <span className={MARGIN}>{row.quorum !== null && <Tolerance quorum={row.quorum} />}</span>
          </li>
        )}
      </Rows>
    </AllClustersFrame>
  );
};
