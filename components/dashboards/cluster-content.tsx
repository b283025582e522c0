// oxlint-disable-next-line no-restricted-imports -- a dashboard shows panels, and one of the panels is a dashboard
import { EmbedPanel } from '#components/embed/embed-panel.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useLang, useTimeZone } from '#components/translations.tsx';
import type { ClusterKind } from '#lib/dashboards/dashboard.ts';
import { embedPanelOf } from '#lib/dashboards/dashboard.ts';
import { clamp } from '#lib/dashboards/layout.ts';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import { DAY_MS, formatDuration } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';
import type { Address } from '#lib/view/api.ts';

/** One of Quorate's own panels, as other sites embed it. Its axis names its range, which is 31 days at most. */
const ClusterContent = ({
  kind,
  cluster,
  spanMs,
  given,
}: {
  kind: ClusterKind;
  cluster: string;
  spanMs: number;
  given: Address<EmbedDto> | undefined;
}) => {
  const lang = useLang();
  const { text: at } = useInstant();
  const timeZone = useTimeZone();
  const source =
    given ??
    address('/api/embeds/preview', {
      panel: embedPanelOf(kind),
      cluster: cluster || null,
      range: formatDuration(clamp(spanMs, 60_000, 31 * DAY_MS)),
      at,
      lang,
      brief: '1',
    });
  return (
    <EmbedPanel
      key={source}
      lang={lang}
      timeZone={timeZone}
      address={source}
      refreshMs={5000}
      first={null}
      problem={null}
    />
  );
};
export default ClusterContent;
