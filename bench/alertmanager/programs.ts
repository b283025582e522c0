import { ALERTMANAGER_URL } from '../harness/alertmanager.ts';
import { startProduct } from '../harness/product.ts';
import type { Product } from '../harness/product.ts';

import { FROM_SOURCE } from '../real/quorate.ts';

/**
 * Starts Quorate with an `alertmanager.yml` as its `notify` block.
 * @param isBuilt use the production build, which may be older than the source
 */
export const startQuorate = (notify: object, isBuilt: boolean): Promise<Product> =>
  startProduct({
    config: JSON.stringify({ self: { external_url: ALERTMANAGER_URL }, notify }),
    ...(isBuilt ? {} : { command: FROM_SOURCE }),
  });
