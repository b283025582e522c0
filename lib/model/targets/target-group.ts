import type { HostPort } from './host-port.ts';
import type { Labels } from '../series/labels.ts';

export interface TargetGroup {
  readonly targets: readonly HostPort[];
  readonly labels: Labels;
}

export interface MemberConfig {
  readonly node: string;
  readonly address: HostPort;
  readonly zone: string | null;
  readonly host: string | null;
  readonly rack?: string | undefined;
  /** Service discovery has listed it, but no longer does. */
  readonly isUndiscovered?: true;
}

/** Of a Kubernetes node: `true`, `false` or `unknown`. */
export const READY_LABEL = '__meta_kubernetes_node_condition_ready';
