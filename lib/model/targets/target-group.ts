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
  readonly isUndiscovered?: true | undefined;
  /** What pages call it. Absent: its id. */
  readonly title?: string | undefined;
  /** Names and addresses by which the other members may know it. */
  readonly aliases?: readonly string[] | undefined;
  /** Its pod has no address, and another one may have the last. So nothing is sent there. */
  readonly isGone?: true | undefined;
}

/** Of a Kubernetes node: `true`, `false` or `unknown`. */
export const READY_LABEL = '__meta_kubernetes_node_condition_ready';
