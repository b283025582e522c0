import { hash, randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';

import { within } from '#lib/http/prompt.ts';
import { messageOf } from '#lib/model/message-of.ts';
import type { Clock, Ms } from '#lib/model/time.ts';
import type { Connector } from '#lib/runtime/network/connector.ts';
import { reportTrouble } from '#lib/runtime/troubles.ts';

import type { UplinkDto } from '../api/schema.ts';
import type { HubConfig } from '../config/keys.ts';
import { baseUrlOf, REPORT_MS } from '../report.ts';
import { createHubClient } from './hub-client.ts';
import type { OwnSummary } from './own-summary.ts';

/** A site that takes longer to read its state reports that it doesn't know it. */
const READ_MS: Ms = 3000;
/** Longer than a restart of the hub. */
const TROUBLE_MS: Ms = 30_000;
const DIGEST_LENGTH = 16;

export interface ReporterOptions {
  readonly config: () => HubConfig | null;
  readonly read: () => Promise<OwnSummary | null>;
  readonly connector: Connector;
  readonly clock: Clock;
  /** False on a standby: its leader reports. */
  readonly isActive: () => boolean;
}

interface Link {
  readonly config: HubConfig;
  readonly url: string;
  readonly client: ReturnType<typeof createHubClient>;
  accepted: { readonly site: string; readonly digest: string | null; readonly at: Ms } | null;
  failure: { readonly reason: string; readonly since: Ms } | null;
}

/** Reports to the configured hub. Nothing is queued: each report is about the present. */
export const createReporter = ({ config, read, connector, clock, isActive }: ReporterOptions) => {
  const instance = randomUUID().slice(0, 8);
  let sequence = 0;
  let link: Link | null = null;

  const follow = (next: HubConfig | null): void => {
    if (isDeepStrictEqual(next, link?.config ?? null)) return;
    link?.client.close();
    link = next && {
      config: next,
      url: baseUrlOf(next.url) ?? '',
      client: createHubClient(next, connector),
      accepted: null,
      failure: null,
    };
  };
  const deliver = async ({ client, accepted, failure }: Link): Promise<Link['accepted']> => {
    const own = await within(READ_MS, read(), () => null).catch(() => null);
    const digest =
      own && hash('sha256', JSON.stringify(own((since) => since)), 'base64url').slice(0, DIGEST_LENGTH);
    const send = (isWhole: boolean) =>
      client.send({
        instance,
        sequence: (sequence += 1),
        digest,
        summary: isWhole ? own?.((since) => Math.max(0, clock.wall() - since)) : undefined,
      });
    const { site, needsSummary } = await send(failure === null && digest !== accepted?.digest);
    if (needsSummary) await send(true);
    return { site, digest, at: clock.mono() };
  };
  /** Sends one report, if this is a site. A failure shows in `status`, and becomes a trouble if it lasts. */
  const report = async (): Promise<void> => {
    follow(isActive() ? config() : null);
    const to = link;
    if (to === null) return;
    const since = to.failure?.since ?? clock.mono();
    try {
      to.accepted = await deliver(to);
      to.failure = null;
    } catch (cause) {
      to.failure = { reason: messageOf(cause), since };
      const lastsMs = REPORT_MS + READ_MS + 2 * to.config.timeoutMs;
      if (clock.mono() - since >= TROUBLE_MS)
        reportTrouble({ kind: 'hub', subject: to.url, reason: to.failure.reason, lastsMs });
    }
  };
  return {
    report,
    /** Null: this instance doesn't report. */
    status: (): UplinkDto | null =>
      link && {
        url: link.url,
        site: link.accepted?.site ?? null,
        ageMs: link.accepted && Math.round(clock.mono() - link.accepted.at),
        error: link.failure?.reason ?? null,
      },
    run: async (signal: AbortSignal): Promise<void> => {
      signal.addEventListener('abort', () => follow(null), { once: true });
      // Not `repeat`, which ends its pauses at whole seconds: all sites would report at once.
      while (!signal.aborted)
        await Promise.all([report(), sleep(REPORT_MS, undefined, { signal }).catch(() => undefined)]);
      follow(null);
    },
  };
};
