/** What any address can be monitored as, whatever system runs there. */
export const GENERAL_KINDS = ['prometheus', 'exporter', 'heartbeat', 'tcp'] as const;
