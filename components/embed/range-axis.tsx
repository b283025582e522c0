import { LaneStrip } from '#components/charts/lanes/lane.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { EmbedDto } from '#lib/embeds/api/schema.ts';
import { levelBands } from '#lib/model/state-shapes.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

import { usePanelClock } from './frame.tsx';

const hourAndMinute = (text: string): string => text.slice(0, -3);

/** The levels of a cluster over the panel's range. */
export const LevelStrip = ({
  strip,
  data: { at, rangeMs },
  label,
}: {
  strip: ClusterRowDto['summary']['strip'];
  data: Pick<EmbedDto, 'at' | 'rangeMs'>;
  label: string;
}) => <LaneStrip bands={levelBands(strip)} to={Date.parse(at)} spanMs={rangeMs} label={label} />;

/** The start and end of the range, shown below strips and lanes. */
export const RangeAxis = ({ at, rangeMs, past }: { at: string; rangeMs: number; past: boolean }) => {
  const t = useTranslations();
  const clock = usePanelClock();
  return (
    <p className="panel-axis">
      <span>{hourAndMinute(clock(Date.parse(at) - rangeMs))}</span>
      <span>{t(past ? 'embed.range-past' : 'embed.range', { rangeMs })}</span>
      <span>{hourAndMinute(clock(at))}</span>
    </p>
  );
};
