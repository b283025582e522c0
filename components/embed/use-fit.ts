import { useCallback, useLayoutEffect, useRef, useState } from 'react';

/** What a panel gives up when its frame is too low, the least important first. `panel.css` says what each means. */
const DETAILS = ['long-cause', 'minor', 'values', 'axis', 'cause', 'third-line', 'room', 'second-line'];

const fit = (panel: HTMLElement): void => {
  const fitsWithout = (details: readonly string[]): boolean => {
    panel.dataset.without = details.join(' ');
    return panel.scrollHeight <= panel.clientHeight;
  };
  let dropped: string[] = [];
  while (!fitsWithout(dropped) && dropped.length < DETAILS.length)
    dropped = DETAILS.slice(0, dropped.length + 1);
  if (dropped.includes('room')) return;
  // A large detail may have made room for a small one.
  for (const detail of dropped.toReversed().slice(1)) {
    const fewer = dropped.filter((each) => each !== detail);
    if (fitsWithout(fewer)) dropped = fewer;
  }
  fitsWithout(dropped);
};

/** Drops details of an element until it fits its height, after each render and whenever it is resized. */
export const useFit = (): React.RefObject<HTMLElement | null> => {
  const panel = useRef<HTMLElement>(null);
  useLayoutEffect(() => {
    const element = panel.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => fit(element));
    observer.observe(element);
    return () => observer.disconnect();
  });
  return panel;
};

/** The size of an element in pixels, before any scaling; null until it is measured. */
export const useSize = () => {
  const [size, setSize] = useState<{ width: number; height: number } | null>(null);
  const measure = useCallback((element: HTMLElement | null) => {
    if (element === null) return undefined;
    const observer = new ResizeObserver(() =>
      setSize({ width: element.clientWidth, height: element.clientHeight }),
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return [size, measure] as const;
};
