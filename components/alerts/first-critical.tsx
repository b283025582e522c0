'use client';

import { FirstCriticalProvider } from '#components/summary/use-critical.ts';

/** Keeps the first HTML of a page from saying that all is well while something is critical. */
export const FirstCritical = ({ value, children }: React.ComponentProps<typeof FirstCriticalProvider>) => (
  <FirstCriticalProvider value={value}>{children}</FirstCriticalProvider>
);
