import { useSearchParams } from 'next/navigation';

import type { Source } from '#lib/view/client/prometheus.ts';

export const SOURCES: readonly Source[] = ['default', 'local'];

/** How results are shown: a chart with a table, the values at the page's time, or the response itself. */
export const VIEWS = ['graph', 'table', 'json'] as const;
export type View = (typeof VIEWS)[number];
export const DRAWINGS = ['lines', 'stacked', 'heat'] as const;
export type Drawing = (typeof DRAWINGS)[number];

/** What the URL of the page says: the expressions that were run, and how to show their results. */
export const useExplore = () => {
  const options = useSearchParams();
  const view = VIEWS.find((each) => each === options.get('view')) ?? 'graph';
  const drawing = DRAWINGS.find((each) => each === options.get('draw')) ?? 'lines';
  /** Changes the URL, which the page reads again. */
  const write = (change: (params: URLSearchParams) => void): void => {
    const url = new URL(location.href);
    change(url.searchParams);
    history.replaceState(null, '', url);
  };
  return {
    expressions: options.getAll('expr').filter((expr) => expr.trim() !== ''),
    view,
    drawing,
    source: SOURCES.find((each) => each === options.get('source')) ?? 'default',
    readFrom: (next: Source): void => write((params) => params.set('source', next)),
    run: (expressions: readonly string[]): void =>
      write((params) => {
        params.delete('expr');
        for (const expr of expressions) params.append('expr', expr);
      }),
    show: (next: View): void => write((params) => params.set('view', next)),
    draw: (next: Drawing): void => write((params) => params.set('draw', next)),
  };
};
