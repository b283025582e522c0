import { useEventLog } from '#components/charts/use-event-log.ts';
import type { Log } from '#components/charts/use-event-log.ts';
import { LevelStrip } from '#components/marks/strip.tsx';
import { useRange } from '#components/shell/time-range.ts';
import { LEVELS } from '#lib/model/clusters/node.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

/** The levels of all clusters over the page's range; undefined while they load. */
export const useLevelLog = (clusters: readonly ClusterRowDto[]): Log | undefined =>
  useEventLog(
    useRange().spanMs,
    { lanes: { kinds: ['level'] }, events: { kind: ['quorum.lost'], limit: 1 } },
    clusters.map(({ verdict }) => verdict.level).join(),
  ).log;

export const LevelHistory = ({
  log,
  cluster,
  width,
}: {
  log: Log | undefined;
  cluster: string;
  width: number;
}) => {
  const { spanMs, text } = useRange();
  const segments = log?.timeline.lanes
    .find(({ subject }) => subject === cluster)
    ?.segments.flatMap(({ from, to, value }) =>
      LEVELS.filter((level) => level === value).map((level) => ({ from, to, level })),
    );
  return (
    <LevelStrip segments={segments ?? []} until={log?.to ?? 0} spanMs={spanMs} label={text} width={width} />
  );
};
