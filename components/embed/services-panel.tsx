import dynamic from 'next/dynamic';

import { Glyph } from '#components/marks/glyphs.tsx';
import { Replicas } from '#components/services/replicas.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedOf } from '#lib/embeds/api/schema.ts';
import { STATUS_WORD, statusRank } from '#lib/model/status.ts';

import { pastOf, servicesPage } from './addresses.ts';
import { PanelFrame, useSaid } from './frame.tsx';
import { Picture } from './picture.tsx';
import { Rows } from './rows.tsx';
import { useSize } from './use-fit.ts';

const CallMap = dynamic(async () => (await import('#components/services/call-map.tsx')).CallMap, {
  ssr: false,
});

/** Services and their calls as a map, or as a list where that would be too small to read. */
export const ServicesPanel = ({ data }: { data: EmbedOf<'services'> }) => {
  const t = useTranslations();
  const { workloads, calls, counts } = data;
  const [map, measure] = useSize();
  const sorted = workloads.toSorted((a, b) => statusRank(a.status) - statusRank(b.status));
  const list = (
    <Rows items={sorted} total={counts.workloads} nameOf={({ name }) => name} nameShare={0.55}>
      {(workload, name) => (
        <li key={workload.id}>
          <Glyph name={workload.status} />
          <b className="flex-1 truncate">{name}</b>
          <span className="panel-roomy text-ink-3">
            <Replicas workload={workload} />
          </span>
          {t(STATUS_WORD[workload.status])}
        </li>
      )}
    </Rows>
  );
  return (
    <PanelFrame
      title={t('embed.panel.services')}
      href={servicesPage(pastOf(data))}
      {...useSaid(data.headline)}
    >
      {calls.length === 0 ? (
        list
      ) : (
        <Picture minWidth={map?.width ?? 1} small={list}>
          <div ref={measure} className="mx-auto w-max min-w-px">
            <CallMap workloads={workloads} calls={calls} isPicture />
          </div>
        </Picture>
      )}
    </PanelFrame>
  );
};
