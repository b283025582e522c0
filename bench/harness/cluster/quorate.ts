import path from 'node:path';

import { startProduct } from '../product.ts';
import type { Product } from '../product.ts';

import type { RealCluster } from './cluster.ts';

/** A cluster in `quorate.yml`: the keys that real systems need. */
export interface ClusterConfig {
  readonly name: string;
  readonly system: string;
  readonly seeds?: readonly string[];
  readonly members?: readonly { readonly node: string; readonly address: string }[];
  readonly scheme?: 'https';
  readonly tls_config?: { readonly insecure_skip_verify: boolean };
  readonly basic_auth?: { readonly username: string; readonly password: string };
  readonly authorization?: { readonly type?: string; readonly credentials: string };
}

/** Runs Quorate without a build and without pages. */
export const FROM_SOURCE = ['--conditions=react-server', path.join(import.meta.dirname, 'serve.ts')];

/**
 * Starts Quorate, which monitors these clusters.
 * @param isBuilt use the production build, which may be older than the source
 */
export const startQuorate = (clusters: readonly RealCluster[], isBuilt: boolean): Promise<Product> => {
  const config = clusters.map(({ system, members }): ClusterConfig => ({
    name: system.id,
    system: system.id,
    ...system.cluster(members),
  }));
  return startProduct({
    config: JSON.stringify({ clusters: config }),
    ...(isBuilt ? {} : { command: FROM_SOURCE }),
  });
};
