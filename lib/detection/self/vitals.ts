import type { SelfReport } from '#lib/model/clusters/self-report.ts';
import type { Ms } from '#lib/model/time.ts';

/** Shorter gaps don't count as silence. */
const SILENCE_MS = 3000;
const NEWS_MS = 600_000;

/**
 * What a node reports about its machine and its process, beyond its heartbeats. Times are monotonic; null: unknown.
 *
 * Whether a process kept running while it was silent follows from the pauses that it measures itself. Its log and
 * its CPU time don't prove it: a thawed member catches up within a heartbeat, and uses more CPU for that than an
 * isolated one in ten seconds.
 */
export class Vitals {
  #firstHeardAt: Ms | null = null;
  #bootedAt: Ms | null = null;
  #silence: { readonly endedAt: Ms; readonly ms: Ms; didWork: boolean | null } | null = null;

  /** A heartbeat arrived after a silence of `silentMs`; null: the first one. */
  heard(at: Ms, silentMs: Ms | null): void {
    this.#firstHeardAt ??= at;
    if (silentMs !== null && silentMs >= SILENCE_MS)
      this.#silence = { endedAt: at, ms: silentMs, didWork: null };
  }

  reported({ at, machineUptimeMs, longestPauseMs }: SelfReport): void {
    const silence = this.#silence;
    if (machineUptimeMs !== null) this.#bootedAt = at - machineUptimeMs;
    if (silence !== null && at >= silence.endedAt && longestPauseMs !== null)
      silence.didWork ??= longestPauseMs < silence.ms / 2;
  }

  /** When its machine booted. */
  booted(at: Ms): void {
    this.#bootedAt = at;
  }

  /**
   * Whether its machine rebooted in the last ten minutes, after the node was first heard.
   * @param silentSince leaves out a reboot before the current silence; null: the node isn't silent
   */
  isRebooted(at: Ms, silentSince: Ms | null): boolean | null {
    const [bootedAt, firstHeardAt] = [this.#bootedAt, this.#firstHeardAt];
    return bootedAt === null || firstHeardAt === null
      ? null
      : bootedAt > (silentSince ?? firstHeardAt) && at - bootedAt < NEWS_MS;
  }

  /** Whether the process ran during the node's last silence, if that ended in the last ten minutes. */
  workedWhileSilent(at: Ms): boolean | null {
    const silence = this.#silence;
    return silence !== null && at - silence.endedAt < NEWS_MS ? silence.didWork : null;
  }
}
