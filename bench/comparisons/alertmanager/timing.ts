/**
 * Streams run in real time, in slots. At the start of a slot, alerts and silences change; later, groups are due; near
 * its end, Quorate is asked for explanations. Many seconds lie between these, so no race decides what is sent.
 */

/** Longer slots spread the same work over more time, for a host that is slow or busy. */
export const SLOT_MINUTES = Number(process.env.QUORATE_SLOT_MINUTES ?? 1);
export const SLOT_MS = SLOT_MINUTES * 60_000;
export const SLOTS = 4;

const share = (percent: number): number => (SLOT_MS / 100) * percent;

/** If the changes of a slot take longer, the host is too slow, and the wave is played again. */
export const CHANGES_MS = share(30);
/** When a shift ends within a slot. */
export const HAND_OVER_MS = share(32);
/** When groups are due within a slot. Alertmanager's are as much later as their first alert was. */
export const FLUSH_MS = share(35);
export const EXPLAIN_MS = share(68);
/** When the explanations of a slot must have arrived. */
export const EXPLANATIONS_MS = share(98);
export const RESOLVE_TIMEOUT_SLOTS = 2;

/** The slot of a time, for a stream that starts at `origin`. */
export const slotOf = (at: number, origin: number): number => Math.floor((at - origin) / SLOT_MS);
