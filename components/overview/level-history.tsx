import { LaneStrip } from '#components/charts/lanes/lane.tsx';
import { useEventLog } from '#components/charts/use-event-log.ts';
import type { Log } from '#components/charts/use-event-log.ts';
import { useRange } from '#components/shell/time-range.ts';
import { bandOf } from '#lib/model/state-shapes.ts';
import type { ClusterRowDto } from '#lib/status/schema.ts';

/** Servers and proxies refuse much longer addresses. */
const MAX_LIST_CHARS = 2000;

/** The levels of clusters over the page's range; undefined while they load. */
export const useLevelLog = (shown: readonly ClusterRowDto[]): Log | undefined => {
  const list = shown
    .map(({ id }) => id)
    .toSorted()
    .join();
  const canName =
    encodeURIComponent(list).length <= MAX_LIST_CHARS && !shown.some(({ id }) => id.includes(','));
  return useEventLog(
    useRange().spanMs,
    {
      lanes: { kinds: ['level'], clusters: canName ? list : null },
      events: { kind: ['quorum.lost'], limit: 1 },
    },
    shown.map(({ verdict }) => verdict.level).join(),
  ).log;
};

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
  const segments = log?.timeline.lanes.find(({ subject }) => subject === cluster)?.segments ?? [];
  return (
    <LaneStrip
      bands={segments.map((segment) => bandOf(segment, segment.value))}
      to={log?.to ?? 0}
      label={text}
      {...{ spanMs, width }}
    />
  );
};
