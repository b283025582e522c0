import { Ellipsis, GripVertical } from 'lucide-react';
import { Popover } from 'radix-ui';

import { ForEditors } from '#components/accounts/rights.tsx';
import { EmbedButton } from '#components/actions/snippet-dialog.tsx';
import { CreateAlert } from '#components/actions/create-alert.tsx';
import { Link } from '#components/shell/link.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useTranslations } from '#components/translations.tsx';
import { alertableIn } from '#lib/dashboards/alertable.ts';
import { csvOf } from '#lib/dashboards/csv.ts';
import type { Panel, Variable } from '#lib/dashboards/dashboard.ts';
import type { Tile } from '#lib/dashboards/layout.ts';
import type { PanelData } from '#lib/dashboards/panel-data.ts';
import type { RuleScope } from '#lib/dashboards/rule-query.ts';
import { basicUnitOf, unitIdOf } from '#lib/dashboards/units.ts';
import { visible } from '#lib/messages/visible.ts';

import { download } from './download.ts';
import { PanelContent } from './panel-content.tsx';
import { FRAME_HEIGHT, TileFrame, useTileTitle } from './tile-frame.tsx';
import { useNear } from './use-near.ts';
import { usePanelData, useValueReader } from './use-panel-data.ts';
import type { PanelView } from './use-panel-data.ts';

const ARROWS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** What can be done with one panel. */
export interface PanelActions {
  edit(): void;
  remove(): void;
  toggle(): void;
  step(by: readonly [number, number], isResize: boolean): void;
}

const Tools = ({
  panel,
  title,
  data,
  scope,
  actions,
}: {
  panel: Panel;
  title: string;
  data: PanelData | undefined;
  scope: RuleScope;
  actions: PanelActions;
}) => {
  const t = useTranslations();
  const reader = useValueReader();
  const hasStore = typeof useSnapshot().status?.metricStore === 'string';
  const label = t('dashboards.actions', { title });
  const expressions = panel.queries.some(({ language }) => language === 'logql')
    ? []
    : (data?.answers.map(({ expr }) => expr) ?? []);
  const query = new URLSearchParams(expressions.map((expr) => ['expr', expr]));
  if (panel.kind === 'stacked' || panel.kind === 'heat') query.set('draw', panel.kind);
  return (
    <Popover.Root>
      <Popover.Trigger className="tile-tools" aria-label={label}>
        <Ellipsis size={14} aria-hidden="true" />
      </Popover.Trigger>
      <Popover.Portal>
        <Popover.Content className="tile-pop" align="end" collisionPadding={12} aria-label={label}>
          <p className="px-2 py-1 text-12 whitespace-pre-line text-ink-2">
            {visible(panel.description ?? title)}
          </p>
          {data !== undefined && data.frames.length > 0 && (
            <Popover.Close
              className="btn ghost"
              onClick={() => download(`${title}.csv`, 'text/csv', csvOf(panel, data, reader))}
            >
              {t('dashboards.csv')}
            </Popover.Close>
          )}
          {expressions.length > 0 && (
            <Link className="btn ghost" href={`/explore?${query.toString()}`}>
              {t('explore.title')}
            </Link>
          )}
          {(data === undefined ? [] : alertableIn(panel, data, scope)).map(
            ({ ref, expr, unit }, _, { length }) => (
              <CreateAlert
                key={ref}
                chart={{
                  query: expr,
                  unit,
                  title: length > 1 ? `${title} (${ref})` : title,
                  source: hasStore ? 'remote' : undefined,
                }}
                of={length > 1 ? ref : undefined}
                className="btn ghost"
              />
            ),
          )}
          <ForEditors>
            {expressions.length > 0 && (
              <EmbedButton
                panel="chart"
                query={expressions[0] ?? null}
                title={title}
                unit={basicUnitOf(unitIdOf(panel))}
              />
            )}
            <Popover.Close className="btn ghost" onClick={actions.edit}>
              {t('dashboards.edit-panel')}
            </Popover.Close>
            <Popover.Close className="btn ghost" onClick={actions.remove}>
              {t('dashboards.remove-panel')}
            </Popover.Close>
          </ForEditors>
        </Popover.Content>
      </Popover.Portal>
    </Popover.Root>
  );
};

/** A panel or the head of a section. While the dashboard is edited, its title moves it. */
export const PanelFrame = ({
  tile,
  view,
  variables,
  height,
  isEditing,
  isOpen,
  actions,
}: {
  tile: Tile;
  view: PanelView;
  variables: readonly Variable[];
  height: number;
  isEditing: boolean;
  isOpen: boolean;
  actions: PanelActions;
}) => {
  const t = useTranslations();
  const { panel } = tile;
  const [element, isNear] = useNear<HTMLElement>();
  const loaded = usePanelData(panel, view, isNear);
  const isSection = panel.kind === 'section';
  const { title } = useTileTitle(tile);
  const onKeyDown = (event: React.KeyboardEvent): void => {
    const by = ARROWS[event.key];
    if (by === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    actions.step(by, event.shiftKey);
  };
  const grip = (name: React.ReactNode) => (
    <button
      type="button"
      className="tile-grip"
      aria-label={t('dashboards.move', { title })}
      onKeyDown={onKeyDown}
    >
      <GripVertical size={12} aria-hidden="true" />
      {name}
    </button>
  );
  return (
    <TileFrame
      ref={element}
      tile={tile}
      isOpen={isOpen}
      onToggle={actions.toggle}
      grip={isEditing ? grip : undefined}
      tools={
        (isEditing || !isSection) && (
          <Tools
            panel={panel}
            title={title}
            data={loaded.data}
            scope={{ ...view, variables }}
            actions={actions}
          />
        )
      }
    >
      {isNear && <PanelContent panel={panel} view={view} loaded={loaded} height={height - FRAME_HEIGHT} />}
    </TileFrame>
  );
};
