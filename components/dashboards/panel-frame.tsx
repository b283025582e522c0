import { ArrowLeft, ArrowRight, X } from 'lucide-react';

import { EmbedButton } from '#components/embed/snippet-dialog.tsx';
import { Button } from '#components/marks/button.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import { COLUMNS } from '#lib/dashboards/dashboard.ts';
import type { Panel } from '#lib/dashboards/dashboard.ts';
import { visible } from '#lib/messages/visible.ts';

import { filled, PanelContent } from './panel-content.tsx';
import type { PanelView } from './panel-content.tsx';
import { useSeen } from './use-seen.ts';

const WIDTHS = [3, 4, 6, 8, 12] as const;

/** Changes one panel. */
export interface PanelEdits {
  change(part: Partial<Panel>): void;
  move(by: -1 | 1): void;
  remove(): void;
}

const Tools = ({ panel, view, edits }: { panel: Panel; view: PanelView; edits: PanelEdits }) => {
  const t = useTranslations();
  return (
    <div className="mb-2 flex flex-wrap items-center gap-1.5">
      <input
        className="field min-w-0 flex-1"
        aria-label={t('dashboards.panel-title')}
        defaultValue={panel.title}
        onBlur={({ target }) => target.value !== panel.title && edits.change({ title: target.value })}
      />
      {panel.kind !== 'section' && (
        <select
          className="select"
          aria-label={t('dashboards.width')}
          value={panel.width}
          onChange={({ target }) => edits.change({ width: Number(target.value) })}
        >
          {[...new Set([...WIDTHS, panel.width])]
            .toSorted((a, b) => a - b)
            .map((width) => (
              <option key={width} value={width}>
                {width}/{COLUMNS}
              </option>
            ))}
        </select>
      )}
      <Button className="ghost" aria-label={t('dashboards.move-back')} onClick={() => edits.move(-1)}>
        <ArrowLeft size={14} aria-hidden="true" />
      </Button>
      <Button className="ghost" aria-label={t('dashboards.move-on')} onClick={() => edits.move(1)}>
        <ArrowRight size={14} aria-hidden="true" />
      </Button>
      <Button className="ghost" aria-label={t('dashboards.remove-panel')} onClick={edits.remove}>
        <X size={14} aria-hidden="true" />
      </Button>
      {panel.queries.length > 0 && <EmbedButton panel="chart" query={filled(panel, view)[0] ?? null} />}
    </div>
  );
};

/** A panel in its place on the dashboard. Its title leads to its expressions in Explore. */
export const PanelFrame = ({
  panel,
  view,
  edits,
}: {
  panel: Panel;
  view: PanelView;
  /** Null: the dashboard isn't being edited. */
  edits: PanelEdits | null;
}) => {
  const [element, isSeen] = useSeen<HTMLElement>();
  const query = new URLSearchParams(filled(panel, view).map((expr) => ['expr', expr]));
  if (panel.kind === 'stacked' || panel.kind === 'heat') query.set('draw', panel.kind);
  const isSection = panel.kind === 'section';
  const Title = isSection ? 'h2' : 'h3';
  return (
    <section
      ref={element}
      className={`panel min-w-0 ${isSection ? 'border-b border-line-2 pb-1' : 'pb-3'}`}
      style={{ '--columns': panel.width } as React.CSSProperties /* its types know no custom properties */}
      data-panel={panel.kind}
    >
      {edits === null ? (
        <Title className={`mb-1.5 truncate ${isSection ? 'text-14 font-head' : 'text-12 font-semibold'}`}>
          {panel.queries.length === 0 ? (
            visible(panel.title)
          ) : (
            <Link href={`/explore?${query.toString()}`}>{visible(panel.title) || '–'}</Link>
          )}
        </Title>
      ) : (
        <Tools panel={panel} view={view} edits={edits} />
      )}
      {!isSection && isSeen && <PanelContent panel={panel} view={view} />}
    </section>
  );
};
