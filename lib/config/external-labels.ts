import type { Labels } from '#lib/model/series/labels.ts';

import { variable } from './environment.ts';
import type { Reading } from './reading.ts';

/** `$$`, `$NAME` and `${NAME}`, as Go's `os.Expand` reads them. */
const REFERENCE = /\$(?:\{([^}]*)\}|([A-Za-z_]\w*|[*#$@!?\-\d]))/g;

/**
 * Replaces references to environment variables in `external_labels`, as Prometheus does since version 3. `$$` is a
 * dollar sign, and an unknown variable is empty.
 */
export const externalLabels = (written: Labels, { warnings, places }: Reading): Labels =>
  Object.fromEntries(
    Object.entries(written).map(([label, text]) => {
      const value = text.replaceAll(REFERENCE, (_all, braced?: string, plain?: string) => {
        const name = braced ?? plain ?? '';
        if (name === '$') return '$';
        const found = variable(name);
        if (found === undefined || found === '')
          warnings.push(
            places(['global', 'external_labels', label], `the environment variable ${name} is empty`),
          );
        return found ?? '';
      });
      return [label, value];
    }),
  );
