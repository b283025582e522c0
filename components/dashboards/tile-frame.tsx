import { ChevronDown } from 'lucide-react';

import { useTranslations } from '#components/translations.tsx';
import { isClusterKind } from '#lib/dashboards/dashboard.ts';
import type { Tile } from '#lib/dashboards/layout.ts';
import { fixedNameOf } from '#lib/dashboards/readings.ts';
import { fillText } from '#lib/dashboards/variables.ts';
import { visible } from '#lib/messages/visible.ts';

/** What the title and the edges of a panel take, in pixels. */
export const FRAME_HEIGHT = 38;

/** The title of a panel. One without a title has a name only for screen readers, menus and files. */
export const useTileTitle = ({ panel, choices }: Tile): { title: string; isShown: boolean } => {
  const t = useTranslations();
  const own = visible(fillText(panel.title, choices, t('dashboards.all'))).trim();
  return {
    title: own || fixedNameOf(panel) || t(`dashboards.kind.${panel.kind}`),
    isShown: own !== '' || isClusterKind(panel.kind), // their kind says what they show
  };
};

/** The title and the edges of a panel, or the head of a section. */
export const TileFrame = ({
  ref,
  tile,
  isOpen,
  onToggle,
  grip,
  tools,
  children,
}: {
  ref: React.Ref<HTMLElement>;
  tile: Tile;
  /** Of a section. */
  isOpen: boolean;
  onToggle: () => void;
  /** Turns the title into what moves the panel. */
  grip?: ((name: React.ReactNode) => React.ReactNode) | undefined;
  tools?: React.ReactNode;
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const { title, isShown } = useTileTitle(tile);
  const isSection = tile.panel.kind === 'section';
  const name = (
    <span className={isShown ? 'truncate' : 'sr-only'} title={title}>
      {title}
    </span>
  );
  const toggle = (
    <button type="button" aria-expanded={isOpen} onClick={onToggle}>
      <ChevronDown size={14} className={isOpen ? '' : '-rotate-90'} aria-hidden="true" />
      {name}
    </button>
  );
  return (
    <section ref={ref} className="tile" data-panel={tile.panel.kind} data-untitled={!isShown && !isSection}>
      <h2>
        {grip?.(name) ?? (isSection ? toggle : name)}
        {grip === undefined && tile.omitted > 0 && (
          <span className="note">{t('dashboards.omitted', { count: tile.omitted })}</span>
        )}
      </h2>
      {tools}
      {!isSection && (
        <div className="tile-body" role="group" aria-label={title} tabIndex={0}>
          {children}
        </div>
      )}
    </section>
  );
};
