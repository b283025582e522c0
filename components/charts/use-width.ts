import { useCallback, useEffect, useState } from 'react';

/**
 * The width of an element in CSS pixels, so that a chart can draw text at its true size; 0 before layout. The chart
 * can't widen the element, since the element would then not shrink with the window.
 */
export const useWidth = <E extends HTMLElement>(): [React.RefCallback<E>, number] => {
  const [element, setElement] = useState<E | null>(null);
  const [width, setWidth] = useState(0);
  useEffect(() => {
    if (element === null) return;
    const observer = new ResizeObserver(([entry]) => setWidth(Math.floor(entry?.contentRect.width ?? 0)));
    observer.observe(element);
    return () => observer.disconnect();
  }, [element]);
  const hold = useCallback((made: E | null) => {
    setElement(made);
    if (made === null) return;
    made.style.contain = 'inline-size';
    // The observer reports only after the first paint, which would move all that is below the chart.
    const { paddingLeft, paddingRight } = getComputedStyle(made);
    setWidth(
      Math.max(0, made.clientWidth - Math.ceil(parseFloat(paddingLeft) + parseFloat(paddingRight)) || 0),
    );
  }, []);
  return [hold, width];
};
