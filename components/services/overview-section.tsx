import dynamic from 'next/dynamic';

import { SectionHead } from '#components/marks/section-head.tsx';
import { SERVICES_HREF } from '#components/shell/hrefs.ts';
import { useInstant } from '#components/shell/instant.tsx';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';

import { useInfrastructure } from './use-infrastructure.ts';

// Many installations have neither.
const CallTable = dynamic(async () => (await import('./call-table.tsx')).CallTable);
const HostTable = dynamic(async () => (await import('./host-table.tsx')).HostTable);

/** What the server has read for the first view of the page, and for which time; null: now. */
export interface FirstServices {
  readonly at: string | null;
  readonly read: InfrastructureDto | null;
}

/** The worst calls and the busiest hosts; undefined while they load. */
export const useWorst = ({ at, read }: FirstServices): InfrastructureDto | undefined => {
  const { data } = useInfrastructure({ limit: 5 });
  const { text } = useInstant();
  return data ?? (text === at ? (read ?? undefined) : undefined);
};

/** The calls that need a look, and the busiest hosts. Nothing without such metrics. */
export const InfrastructureSection = ({ data }: { data: InfrastructureDto | undefined }) => {
  const t = useTranslations();
  if (data === undefined || data.counts.hosts + data.counts.workloads === 0) return null;
  const { hosts, counts } = data;
  const calls = data.calls.filter(
    ({ isFailing, hasFailed, requestsPerSecond }) => isFailing || hasFailed || requestsPerSecond === null,
  );
  // Counters arrive seconds after their requests.
  const untilAt =
    data.calls
      .flatMap(({ counted }) => counted?.until ?? [])
      .toSorted()
      .at(-1) ?? data.at;
  return (
    <section className="mb-6 grid gap-y-4">
      {counts.calls > 0 && (
        <div className="min-w-0">
          <SectionHead
            title={t('services.between')}
            note={calls.length === 0 ? t('services.none-failing', { untilAt }) : t('ui.last-5min')}
          >
            <Link href={SERVICES_HREF} className="quiet ml-auto text-12">
              {calls.length === 0
                ? t('services.all')
                : t('services.some-calls', { shown: calls.length, count: counts.calls })}
            </Link>
          </SectionHead>
          {calls.length > 0 && <CallTable calls={calls} />}
        </div>
      )}
      {hosts.length > 0 && (
        <div className="min-w-0">
          <SectionHead title={t('hosts.title')} note={t('services.latest')}>
            <span className="note ml-auto">
              {t('ui.of-count', { shown: hosts.length, count: counts.hosts })}
            </span>
          </SectionHead>
          <HostTable hosts={hosts} />
        </div>
      )}
    </section>
  );
};
