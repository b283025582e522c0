import type { Ms } from '#lib/model/time.ts';

/** What became of the end of an alert in one of its groups. */
export interface Resolution {
  readonly receiver: string;
  readonly webhook: number;
  /**
   * `muted`: the alert was silenced or inhibited. `interval`: its route was muted. `unwanted`: the integration has no
   * `send_resolved`. `unheard`: no message reported the alert as firing.
   */
  readonly reason: 'waits' | 'sending' | 'sent' | 'muted' | 'interval' | 'unwanted' | 'unheard';
  /** When the group was due, or will be. */
  readonly at: Ms;
  /** The message that reports it. */
  readonly key?: string;
}

const MAX_ALERTS = 20_000;

/** Remembers why receivers were or weren't notified of the ends of the most recent alerts. It isn't stored. */
export const createResolutions = () => {
  const byAlert = new Map<string, Map<string, Resolution>>();
  return {
    /** A resolution that was sent stays so, and one that is in flight is only replaced by a newer message. */
    note: (alertId: string, groupId: string, resolution: Resolution): void => {
      const groups = byAlert.get(alertId) ?? new Map<string, Resolution>();
      const before = groups.get(groupId)?.reason;
      if (before === 'sent' || (before === 'sending' && resolution.reason !== 'sending')) return;
      byAlert.set(alertId, groups.set(groupId, resolution));
      // Half of them at once, because finding the first key of a map gets slower with each one that is deleted.
      if (byAlert.size > 2 * MAX_ALERTS) for (const id of byAlert.keys().take(MAX_ALERTS)) byAlert.delete(id);
    },
    /** @param againAt null: the message was accepted; otherwise when the group is due again */
    settle: (alertId: string, groupId: string, key: string, againAt: Ms | null): void => {
      const groups = byAlert.get(alertId);
      const known = groups?.get(groupId);
      if (known?.key !== key) return;
      groups?.set(groupId, {
        ...known,
        reason: againAt === null ? 'sent' : 'waits',
        at: againAt ?? known.at,
      });
    },
    /** The alert fires again. */
    forget: (alertId: string): void => void byAlert.delete(alertId),
    of: (alertId: string): Resolution[] => [...(byAlert.get(alertId)?.values() ?? [])],
  };
};

export type Resolutions = ReturnType<typeof createResolutions>;
