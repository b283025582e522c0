/** The kinds that become heartbeat jobs. `heartbeat` is the HTTP check. */
export const CHECK_KINDS = ['heartbeat', 'tcp', 'grpc', 'dns'] as const;

/** What any address can be monitored as, whatever system runs there. */
export const GENERAL_KINDS = ['prometheus', 'exporter', ...CHECK_KINDS] as const;

export const isCheck = (kind: string): boolean => CHECK_KINDS.some((each) => each === kind);

/** Whether targets of a kind are scraped for metrics. All others are probed. */
export const isScraped = (kind: string): boolean => kind === 'prometheus' || kind === 'exporter';

export const takesCredentials = (kind: string): boolean => kind !== 'dns';

/** The error for any attempt to configure a ping. */
export const NO_ICMP =
  'Quorate sends no ICMP pings; check a TCP port, or use the blackbox exporter as in docs/heartbeats.md#ping-a-host';
