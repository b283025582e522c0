import { useMemo, useState } from 'react';
import useSWR from 'swr';

import { CursorProvider } from '#components/charts/cursor.tsx';
import { PanelContent } from '#components/dashboards/panel-content.tsx';
import { PanelGrid } from '#components/dashboards/panel-grid.tsx';
import { FRAME_HEIGHT, TileFrame } from '#components/dashboards/tile-frame.tsx';
import { useNear } from '#components/dashboards/use-near.ts';
import { unitIdIn } from '#components/dashboards/use-panel-data.ts';
import { UnitsProvider, useUnits } from '#components/explore/use-units.ts';
import { useTranslations } from '#components/translations.tsx';
import type { Entry, Tile } from '#lib/dashboards/layout.ts';
import { arrange, entriesIn } from '#lib/dashboards/layout.ts';
import type { PanelData } from '#lib/dashboards/panel-data.ts';
import { answerPanel, isQueried } from '#lib/dashboards/panel-data.ts';
import type { Question } from '#lib/dashboards/source.ts';
import type { EmbedDto, EmbedOf } from '#lib/embeds/api/schema.ts';
import { visible } from '#lib/messages/visible.ts';
import type { Ms } from '#lib/model/time.ts';
import type { DeclaredUnits } from '#lib/model/units/unit-of.ts';
import type { Address } from '#lib/view/api.ts';
import { extend } from '#lib/view/api.ts';
import type { LogWire } from '#lib/view/client/loki.ts';
import { logAnswerOf } from '#lib/view/client/loki.ts';
import type { QueryAnswer } from '#lib/view/client/prometheus.ts';

import { PanelFrame } from './frame.tsx';
import { pollingOf, readSnapshot } from './polling.ts';

type Data = EmbedOf<'dashboard'>;

interface Reading {
  /** Of the dashboard's data. */
  readonly address: Address<EmbedDto>;
  readonly refreshMs: Ms;
}

/** Shapes what the server has evaluated, as the dashboard's own page does. */
const readTile = async (
  address: Address<EmbedDto>,
  units: DeclaredUnits,
): Promise<PanelData<QueryAnswer>> => {
  const { data } = await readSnapshot(address);
  if (data.panel !== 'tile') throw new Error(`the panel is ${data.panel}`); // the dashboard was just edited
  const { shown, choices, questions, results, at } = data;
  const ask = async (_question: Question, index: number): Promise<QueryAnswer> => {
    const result = results[index] ?? { error: '' };
    if ('error' in result) throw new Error(result.error);
    return logAnswerOf({ status: 'success', data: result.data as LogWire, warnings: result.warnings }); // same build on both ends
  };
  return answerPanel(shown, questions, { at: Date.parse(at), choices }, ask, (expr) => unitIdIn(expr, units));
};

const EmbeddedTile = ({
  tile,
  height,
  data: { rangeMs, past },
  address: ofDashboard,
  refreshMs,
  ...section
}: Reading & { tile: Tile; height: number; data: Data; isOpen: boolean; onToggle: () => void }) => {
  const t = useTranslations();
  const units = useUnits();
  const [element, isNear] = useNear<HTMLElement>();
  const address = extend(ofDashboard, { tile: tile.key });
  const { data, error } = useSWR<PanelData<QueryAnswer>, Error>(
    isNear && isQueried(tile.panel) ? [address, tile.panel] : null,
    () => readTile(address, units),
    pollingOf(refreshMs, past),
  );
  const isUnreachable = error instanceof TypeError || error instanceof DOMException;
  return (
    <TileFrame ref={element} tile={tile} {...section}>
      {isNear && (
        <PanelContent
          panel={tile.panel}
          view={{ spanMs: rangeMs, choices: tile.choices, events: [] }}
          loaded={{
            data: error === undefined ? data : undefined,
            error: isUnreachable ? new Error(t('embed.unreachable')) : error,
          }}
          height={height - FRAME_HEIGHT}
          address={address}
        />
      )}
    </TileFrame>
  );
};

/** A whole dashboard, without its controls. It scrolls within its frame. */
const DashboardPanel = ({ data, ...reading }: Reading & { data: Data }) => {
  const t = useTranslations();
  const [opened, setOpened] = useState<Readonly<Record<string, boolean>>>({});
  const units = useMemo(() => new Map(Object.entries(data.units)), [data.units]);
  const isOpen = ({ key, panel }: Entry): boolean => opened[key] ?? panel.isCollapsed !== true;
  return (
    // Its tiles have a size of their own, so it isn't enlarged on a wall screen.
    <div className="panel-dashboard">
      <PanelFrame
        title={t('embed.panel.dashboard')}
        note={t(data.past ? 'embed.range-past' : 'embed.range', data)}
        href={null}
        sentence={visible(data.name)}
        cause={data.warnings.join(' ')}
      >
        <div className="panel-tiles" role="group" aria-label={visible(data.name)} tabIndex={0}>
          {data.panels.length === 0 && <p className="note">{t('dashboards.no-data')}</p>}
          <UnitsProvider value={units}>
            <CursorProvider>
              <PanelGrid tiles={arrange(entriesIn(data.panels), data.choices, isOpen)}>
                {(tile, height) => (
                  <EmbeddedTile
                    {...{ tile, height, data, ...reading }}
                    isOpen={isOpen(tile)}
                    onToggle={() => setOpened({ ...opened, [tile.key]: !isOpen(tile) })}
                  />
                )}
              </PanelGrid>
            </CursorProvider>
          </UnitsProvider>
        </div>
      </PanelFrame>
    </div>
  );
};
export default DashboardPanel;
