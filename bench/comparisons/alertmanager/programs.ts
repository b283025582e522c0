import { ALERTMANAGER_URL } from '#bench/harness/alertmanager.ts';
import { FROM_SOURCE } from '#bench/harness/cluster/quorate.ts';
import { startProduct } from '#bench/harness/product.ts';
import type { Product } from '#bench/harness/product.ts';

/**
 * Starts Quorate with an `alertmanager.yml`.
 * @param isBuilt use the production build, which may be older than the source
 */
export const startQuorate = (notify: object, isBuilt: boolean): Promise<Product> =>
  startProduct({
    config: JSON.stringify({ self: { external_url: ALERTMANAGER_URL } }),
    alertmanagerConfig: JSON.stringify(notify),
    ...(isBuilt ? {} : { command: FROM_SOURCE }),
  });
