import { ChevronDown, ChevronRight } from 'lucide-react';
import { memo } from 'react';

import { Glyph } from '#components/marks/glyphs.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { TraceRowDto } from '#lib/traces/api/schema.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';
import type { TraceWindow } from '#lib/view/traces/duration-scale.ts';

const INDENT = 11;
/** Deeper rows aren't indented further. */
const MAX_INDENTS = 16;

/** The place of a time range in the lane, in percent; null if it is outside. */
const placeOf = (fromMs: number, toMs: number, shown: TraceWindow): React.CSSProperties | null => {
  if (toMs < shown.fromMs || fromMs > shown.toMs) return null;
  const length = Math.max(shown.toMs - shown.fromMs, Number.MIN_VALUE);
  const left = Math.max(0, (fromMs - shown.fromMs) / length);
  const right = Math.min(1, (toMs - shown.fromMs) / length);
  return { left: `${100 * left}%`, width: `${100 * Math.max(0, right - left)}%` };
};

/** When a span ran, and when the request waited for it. */
const Lane = ({
  row: { fromMs, toMs, isFailed, waits },
  shown,
}: {
  row: TraceRowDto;
  shown: TraceWindow;
}) => {
  const bar = fromMs === null ? null : placeOf(fromMs, toMs ?? fromMs, shown);
  return (
    <span className="lane" aria-hidden="true">
      {bar !== null && <span className={isFailed ? 'bar failed' : 'bar'} style={bar} />}
      {waits.map(([from, to]) => {
        const wait = placeOf(from, to, shown);
        return wait === null ? null : <span key={from} className="bar wait" style={wait} />;
      })}
    </span>
  );
};

const Name = ({
  row,
  isFound,
  nodeName,
}: {
  row: TraceRowDto;
  isFound: boolean;
  nodeName: string | null;
}) => {
  const t = useTranslations();
  return (
    <span className={isFound ? 'truncate found' : 'truncate'}>
      {row.isMissing ? (
        <span className="text-ink-3">{t('traces.missing')}</span>
      ) : (
        <>
          <b className={row.isFailed ? 'text-down-ink' : ''}>{row.service || t('traces.unnamed')}</b>{' '}
          {row.name}
          {nodeName !== null && nodeName !== row.service && <span className="text-ink-3"> {nodeName}</span>}
        </>
      )}
    </span>
  );
};

/** A span: its place in the tree, its name, and when it ran. The tree around it handles clicks and keys. */
export const WaterfallRow = memo(
  ({
    row,
    id,
    shown,
    outdent,
    isCollapsed,
    isActive,
    isOpen,
    isFound,
    isNarrow,
    nodeName,
  }: {
    row: TraceRowDto;
    id: string;
    shown: TraceWindow;
    /** The indentation that all visible rows have in common. */
    outdent: number;
    isCollapsed: boolean;
    /** The keyboard acts on it. */
    isActive: boolean;
    isOpen: boolean;
    isFound: boolean;
    isNarrow: boolean;
    nodeName: string | null;
  }) => {
    const t = useTranslations();
    const lang = useLang();
    const { fromMs, toMs, descendants, depth } = row;
    const Chevron = isCollapsed ? ChevronRight : ChevronDown;
    return (
      <div
        id={id}
        data-row={row.row}
        role="treeitem"
        tabIndex={-1}
        aria-level={depth + 1}
        aria-selected={isOpen}
        {...(descendants > 0 ? { 'aria-expanded': !isCollapsed } : {})}
        className={`span-row ${isNarrow ? 'narrow' : ''} ${isActive ? 'active' : ''} ${isOpen ? 'open' : ''}`}
      >
        <span className="name" style={{ paddingLeft: INDENT * Math.min(MAX_INDENTS, depth - outdent) }}>
          <span className="fold" data-fold="">
            {descendants > 0 && <Chevron size={12} strokeWidth={2} aria-hidden="true" />}
          </span>
          {row.isFailed && <Glyph name="down" size={11} />}
          <Name row={row} isFound={isFound} nodeName={nodeName} />
          {isCollapsed && <span className="tag">{t('traces.hidden', { count: descendants })}</span>}
        </span>
        <Lane row={row} shown={shown} />
        <span className="took">
          {fromMs === null || toMs === null ? '' : preciseSpan(toMs - fromMs, lang)}
        </span>
      </div>
    );
  },
);
WaterfallRow.displayName = 'WaterfallRow';
