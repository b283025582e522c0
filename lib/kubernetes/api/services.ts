import { runningServices } from '#lib/http/services.ts';
import type { ServerServices } from '#lib/http/services.ts';

import type { KubernetesDiscovery } from '../service/discovery.ts';

/** What the routes of discovery on Kubernetes need of the running engine. */
export interface KubernetesServices extends ServerServices {
  readonly kubernetes: Pick<KubernetesDiscovery, 'session'>;
}

export const live = runningServices<KubernetesServices>;
