import 'react-grid-layout/css/styles.css';
import './tiles.css';

import { GridLayout } from 'react-grid-layout';
import type { Layout } from 'react-grid-layout';

import { useWidth } from '#components/charts/use-width.ts';
import { COLUMNS, isReduced } from '#lib/dashboards/dashboard.ts';
import { entriesOf } from '#lib/dashboards/layout.ts';
import type { Entry, Tile } from '#lib/dashboards/layout.ts';

const ROW = 30;
const GAP = 8;
const GRID = { cols: COLUMNS, rowHeight: ROW, margin: [GAP, GAP], containerPadding: [0, 0] } as const;
/** Below this width, panels follow each other, small numbers in pairs. */
const NARROW = 700;

const heightOf = ({ h }: Tile): number => h * (ROW + GAP) - GAP;

/** Panels in their places. While they are edited, they can be dragged and resized. */
export const PanelGrid = ({
  tiles,
  isEditing = false,
  onChange,
  children,
}: {
  tiles: readonly Tile[];
  isEditing?: boolean;
  onChange?: (entries: Entry[]) => void;
  children: (tile: Tile, height: number) => React.ReactNode;
}) => {
  const [box, width] = useWidth<HTMLDivElement>();
  const onStop = (layout: Layout): void =>
    onChange?.(entriesOf(tiles.map((tile) => ({ ...tile, ...layout.find(({ i }) => i === tile.key) }))));
  return (
    <div ref={box} className="tiles" data-testid="panels" data-editing={isEditing}>
      {width > 0 && width < NARROW && (
        <div className="grid grid-cols-2 gap-2">
          {tiles.map((tile) => (
            <div
              key={tile.key}
              className={isReduced(tile.panel.kind) && tile.w <= 4 ? '' : 'col-span-2'}
              style={{ height: heightOf(tile) }}
            >
              {children(tile, heightOf(tile))}
            </div>
          ))}
        </div>
      )}
      {width >= NARROW && (
        <GridLayout
          width={width}
          gridConfig={GRID}
          layout={tiles.map(({ key, x, y, w, h, panel }) => ({
            i: key,
            x,
            y,
            w,
            h,
            ...(panel.kind === 'section' ? { isResizable: false } : { minH: 2 }),
          }))}
          dragConfig={{ enabled: isEditing, handle: '.tile-grip' }}
          resizeConfig={{ enabled: isEditing }}
          onDragStop={onStop}
          onResizeStop={onStop}
        >
          {tiles.map((tile) => (
            <div key={tile.key}>{children(tile, heightOf(tile))}</div>
          ))}
        </GridLayout>
      )}
    </div>
  );
};
