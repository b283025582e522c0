import { useLatest } from '#components/charts/use-latest.ts';
import { useValues } from '#components/explore/use-answers.ts';
import { Fact } from '#components/marks/fact.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useTimes } from '#components/shell/use-times.ts';
import { useTranslations } from '#components/translations.tsx';
import { DAY_MS } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';
import { getJson } from '#lib/view/client/http.ts';

import { useProfile } from './use-profile.ts';
import type { Subject } from './use-profile.ts';

const REFRESH_MS = 30_000;
const EXPIRES_SOON_MS = 14 * DAY_MS;
/** A restart of the monitor isn't worth a remark. */
const WHOLE = 0.999;

/** Facts for a `dl`. A period that a longer one would only repeat is left out. @param isBrief only the longest */
export const Uptime = ({
  of,
  changed,
  isBrief = false,
}: {
  of: Subject;
  changed: unknown;
  isBrief?: boolean;
}) => {
  const t = useTranslations();
  const { text: at } = useInstant();
  const asked =
    'node' in of
      ? address('/api/nodes/{node}/uptime', { ...of, at })
      : address('/api/clusters/{cluster}/uptime', { ...of, at });
  const { data, error, isLoading } = useLatest([asked], changed, () => getJson(asked), REFRESH_MS);
  if (data === undefined || isLoading || error !== undefined)
    return (
      <Fact label={t('profile.uptime', { days: 30 })}>
        {error === undefined ? <div className="skeleton h-6 w-24" /> : <Failure message={error.message} />}
      </Fact>
    );
  const periods = data.periods.filter(({ observedMs }, i) => observedMs !== data.periods[i + 1]?.observedMs);
  return periods.slice(isBrief ? -1 : 0).map(({ days, share, observedMs }) => (
    <Fact key={days} label={t('profile.uptime', { days })} className="flex flex-wrap items-baseline gap-x-2">
      {/* Rounded down: no outage reads as 100%. */}
      <b className="block text-18">
        {share === null ? '?' : t('embed.uptime.share', { percent: Math.floor(share * 10_000) / 100 })}
      </b>
      {observedMs < WHOLE * days * DAY_MS && (
        <span className="note">
          {share === null ? t('profile.unobserved') : t('profile.observed', { spanMs: observedMs })}
        </span>
      )}
    </Fact>
  ));
};

/** How long a certificate is still valid. */
export const Expiry = ({ at }: { at: Ms }) => {
  const t = useTranslations();
  const leftMs = at - useTimes().now;
  return (
    <span className={leftMs < 0 ? 'text-down-ink' : leftMs < EXPIRES_SOON_MS ? 'text-suspect-ink' : ''}>
      {t(leftMs < 0 ? 'profile.expired' : 'profile.expires', { spanMs: Math.abs(leftMs) })}
    </span>
  );
};

const Certificates = ({ expr }: { expr: string }) => {
  const t = useTranslations();
  const { now, clock } = useTimes();
  const { data: [answered] = [], error } = useValues([expr], now, useInstant().isPast);
  const failure = answered !== undefined && 'error' in answered ? answered.error : error;
  if (failure !== undefined)
    return (
      <Fact label={t('profile.certificate.server')}>
        <Failure message={failure.message} />
      </Fact>
    );
  const series = answered !== undefined && 'answer' in answered ? answered.answer.series : [];
  return (['server', 'client'] as const).map((kind) => {
    const seconds = series.find(({ labels }) => labels.certificate === kind)?.points[0]?.value;
    if (seconds === undefined) return null;
    return (
      <Fact key={kind} label={t(`profile.certificate.${kind}`)}>
        <b className="block text-18">
          <Expiry at={seconds * 1000} />
        </b>
        <span className="note">{clock(seconds * 1000)}</span>
      </Fact>
    );
  });
};

/** The uptime of a node or a cluster, read again when its `state` changes, and when its first certificates expire. */
export const Availability = ({ of, state }: { of: Subject; state: string }) => {
  const { data } = useProfile(of);
  return (
    <dl className="flex flex-wrap gap-x-8 gap-y-3 border-t border-line-2 py-2.5" data-testid="availability">
      <Uptime of={of} changed={state} />
      {data !== undefined && <Certificates expr={data.certificates} />}
    </dl>
  );
};
