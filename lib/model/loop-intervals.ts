/** How often the other threads advance their event-loop heartbeat. */
export const LOOP_HEARTBEAT_MS = 250;
/** Both intervals while there is nothing to monitor. */
export const IDLE_MS = 3000;
