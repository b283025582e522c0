import { useVirtualizer } from '@tanstack/react-virtual';
import { useLayoutEffect, useRef } from 'react';

import { useWidth } from '#components/charts/use-width.ts';
import { useSnapshot } from '#components/shell/live.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import type { LogLineDto } from '#lib/logs/api/schema.ts';

import { LevelMark } from './level-mark.tsx';

const ROW = 24;
/** On phones, a line has a row of its own below its time, level and node. */
const TALL_ROW = 52;
const PHONE = 640;
const MAX_HEIGHT = 620;
/** Rows that are drawn above and below the visible ones. */
const OVERSCAN = 12;

const Row = ({
  line,
  isTall,
  isOpen,
  onOpen,
  ...place
}: {
  line: LogLineDto;
  isTall: boolean;
  isOpen: boolean;
  onOpen: () => void;
  style: React.CSSProperties;
}) => {
  const { clock } = useTimes();
  const { nodes } = useSnapshot();
  const source = line.node === null ? line.service : (nodes.get(line.node)?.name ?? line.node);
  return (
    <button
      type="button"
      data-line={line.id}
      aria-pressed={isOpen}
      onClick={onOpen}
      className={`absolute inset-x-0 border-b border-line px-1.5 text-left text-12 hover:bg-hover ${
        isTall
          ? 'grid grid-cols-[auto_auto_1fr] content-center gap-x-3'
          : 'grid grid-cols-[88px_76px_minmax(60px,110px)_minmax(0,1fr)] items-center gap-x-3'
      } ${isOpen ? 'shadow-[inset_2px_0_0_var(--ink)]' : ''}`}
      {...place}
    >
      <span className="text-ink-3">{clock(line.at)}</span>
      <LevelMark level={line.level} />
      <span className="truncate font-strong">{source}</span>
      <span className={`truncate font-mono ${isTall ? 'col-span-3' : ''}`}>{line.line}</span>
    </button>
  );
};

/** Log lines, newest first. Only the visible ones are in the document. */
export const LineList = ({
  lines,
  open,
  onOpen,
}: {
  lines: readonly LogLineDto[];
  /** The id of the open line. */
  open: string | null;
  onOpen: (id: string | null) => void;
}) => {
  const t = useTranslations();
  const [box, width] = useWidth<HTMLDivElement>();
  const scroller = useRef<HTMLDivElement>(null);
  const isTall = width > 0 && width < PHONE;
  const row = isTall ? TALL_ROW : ROW;
  // oxlint-disable-next-line react/incompatible-library -- its functions are only called here, on each render
  const list = useVirtualizer({
    count: lines.length,
    getScrollElement: () => scroller.current,
    estimateSize: () => row,
    overscan: OVERSCAN,
    initialRect: { width, height: MAX_HEIGHT },
  });
  useLayoutEffect(() => list.measure(), [list, row]); // it caches the heights
  return (
    <div ref={box}>
      <div
        role="group"
        aria-label={t('logs.lines')}
        className="overflow-y-auto border-t border-line-2"
        style={{ maxHeight: MAX_HEIGHT }}
        ref={scroller}
        data-testid="log-lines"
      >
        <div className="relative" style={{ height: list.getTotalSize() }}>
          {list.getVirtualItems().map(({ index, start, size }) => {
            const line = lines[index];
            return line === undefined ? null : (
              <Row
                key={line.id}
                line={line}
                isTall={isTall}
                isOpen={line.id === open}
                onOpen={() => onOpen(line.id === open ? null : line.id)}
                style={{ top: start, height: size }}
              />
            );
          })}
        </div>
      </div>
    </div>
  );
};
