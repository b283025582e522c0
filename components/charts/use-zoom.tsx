import { usePathname } from 'next/navigation';
import { useRef, useState } from 'react';

import { zoomTo } from '#components/shell/travel.ts';

import type { TimeScale } from './time-scale.ts';

/** A shorter drag, in pixels, is a click. */
const MIN_DRAG = 8;
const AXIS_HEIGHT = 24;

type Pointer = React.PointerEvent<SVGSVGElement>;
const xOf = (event: Pointer): number => event.clientX - event.currentTarget.getBoundingClientRect().left;

/**
 * Lets a drag across a chart select the page's range. Spread `handlers` on the `<svg>`, and draw `selection` last.
 * The range of an embed is signed, so it stays.
 */
export const useZoom = (scale: TimeScale) => {
  const isEmbed = usePathname().startsWith('/embed/');
  const start = useRef<number | null>(null);
  const hasZoomed = useRef(false);
  const [dragged, setDragged] = useState<{
    readonly x: number;
    readonly width: number;
    readonly height: number;
  } | null>(null);
  const inPlot = (event: Pointer): number => scale.x(scale.at(xOf(event)));
  const stop = (): void => {
    start.current = null;
    setDragged(null);
  };
  const handlers = {
    style: { touchAction: 'pan-y', userSelect: 'none' } as const,
    onPointerDown: (event: Pointer): void => {
      hasZoomed.current = false;
      start.current = event.button === 0 && !isEmbed ? inPlot(event) : null;
    },
    onPointerMoveCapture: (event: Pointer): void => {
      if (event.buttons === 0) stop(); // released outside
      if (start.current === null) return;
      const width = Math.abs(inPlot(event) - start.current);
      if (width < MIN_DRAG && dragged === null) return;
      event.currentTarget.setPointerCapture(event.pointerId); // not sooner: links in the chart would get no clicks
      setDragged({
        x: Math.min(start.current, inPlot(event)),
        width,
        height: event.currentTarget.clientHeight - AXIS_HEIGHT,
      });
    },
    onPointerUp: (event: Pointer): void => {
      if (start.current !== null && Math.abs(inPlot(event) - start.current) >= MIN_DRAG) {
        hasZoomed.current = true;
        zoomTo(scale.at(start.current), scale.at(xOf(event)));
      }
      stop();
    },
    onPointerCancel: stop,
    onClickCapture: (event: React.MouseEvent): void => {
      if (hasZoomed.current) event.stopPropagation();
    },
  };
  const selection = dragged !== null && (
    <rect {...dragged} fill="var(--ink)" opacity="0.12" pointerEvents="none" />
  );
  return { handlers, selection };
};
