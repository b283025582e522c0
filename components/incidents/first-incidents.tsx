'use client';

import { FirstIncidentsProvider } from './use-incidents.ts';

/** Lets the first HTML of a page say what its incidents say, so that its headline doesn't change as it loads. */
export const FirstIncidents = ({ value, children }: React.ComponentProps<typeof FirstIncidentsProvider>) => (
  <FirstIncidentsProvider value={value}>{children}</FirstIncidentsProvider>
);
