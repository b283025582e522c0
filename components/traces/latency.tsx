import { Button } from '#components/marks/button.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { Table } from '#components/marks/table.tsx';
import { LoadingChart } from '#components/shell/failure.tsx';
import { useRead } from '#components/shell/read.ts';
import { zoomTo } from '#components/shell/travel.ts';
import { useTimes } from '#components/shell/use-times.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { percentText } from '#lib/view/format/number.ts';
import { preciseSpan } from '#lib/view/traces/duration-scale.ts';

import type { LatencyArea } from './latency-area.ts';
import { LatencyMap } from './latency-map.tsx';

const REFRESH_MS = 15_000;

/** What the spans in an area have in common, unlike the others of the service. */
const Differences = ({
  service,
  operation,
  spanMs,
  area,
  onClear,
}: {
  service: string;
  operation: string | null;
  spanMs: number;
  area: LatencyArea;
  onClear: () => void;
}) => {
  const t = useTranslations();
  const lang = useLang();
  const { clock } = useTimes();
  const { data, error } = useRead(
    address('/api/traces/latency/{service}/differences', {
      service,
      operation,
      spanMs,
      selectedFrom: new Date(area.from).toISOString(),
      selectedTo: new Date(area.to).toISOString(),
      minMs: area.minMs,
      maxMs: area.maxMs,
    }),
  );
  return (
    <section className="mt-4" data-testid="differences">
      <SectionHead title={t('traces.differs')}>
        <Button className="ml-auto" onClick={() => zoomTo(area.from, area.to, { area: null })}>
          {t('ui.time.zoom')}
        </Button>
        <Button onClick={onClear}>{t('traces.clear')}</Button>
      </SectionHead>
      {data === undefined ? (
        <LoadingChart error={error} className="h-24" />
      ) : (
        <>
          <p className="note mb-2">
            {t('traces.area', {
              count: data.inside,
              from: clock(area.from),
              to: clock(area.to),
              low: preciseSpan(area.minMs, lang),
              high: preciseSpan(area.maxMs, lang),
            })}
          </p>
          {data.differences.length === 0 ? (
            <p className="text-ink-2">{t('traces.differs-not')}</p>
          ) : (
            <Table
              label={t('traces.differs')}
              columns={[
                'traces.attribute',
                'traces.value',
                ['traces.inside', 'num'],
                ['traces.outside-area', 'num'],
              ]}
            >
              {data.differences.slice(0, 8).map(({ key, value, inside, outside }) => (
                <tr key={`${key} ${value}`}>
                  <td className="text-ink-2">{key}</td>
                  <td className="font-strong">{value}</td>
                  <td className="num font-strong">{percentText(inside)}</td>
                  <td className="num text-ink-2">{percentText(outside)}</td>
                </tr>
              ))}
            </Table>
          )}
        </>
      )}
    </section>
  );
};

/** The latency of a service over time, and what is special about a selected area. */
export const Latency = ({
  service,
  operation,
  spanMs,
  area,
  onSelect,
}: {
  service: string;
  operation: string | null;
  spanMs: number;
  area: LatencyArea | null;
  onSelect: (area: LatencyArea | null) => void;
}) => {
  const t = useTranslations();
  const { data, error } = useRead(
    address('/api/traces/latency/{service}', { service, operation, spanMs }),
    REFRESH_MS,
  );
  const title = t('traces.latency', { service });
  return (
    <section className="mb-6">
      <SectionHead title={title} note={t('traces.latency-note')} />
      {data === undefined ? (
        <LoadingChart error={error} className="h-[150px]" />
      ) : data.cells.length === 0 ? (
        <p className="text-ink-3">{t('traces.latency-empty', { service })}</p>
      ) : (
        <LatencyMap data={data} label={title} area={area} onSelect={onSelect} />
      )}
      {area !== null && (
        <Differences
          service={service}
          operation={operation}
          spanMs={spanMs}
          area={area}
          onClear={() => onSelect(null)}
        />
      )}
    </section>
  );
};
