import type { Topology } from '#lib/alerting/node-clusters.ts';
import { hostNamed } from '#lib/model/clusters/place.ts';

import type { NodesOf } from './placement.ts';
import type { LimitReading } from './readings.ts';
import { isWithin, joinMounts, SAME_SHARE, storagesOf, wasBeside } from './storages.ts';

/** A member that only tells what is left has a watermark of a fixed size, which is much of a small disk. */
const SIZELESS_SHARE = 0.25;

const partOf = ({ labels }: LimitReading): string => labels.part ?? '';

/** Of the file systems of a member's machine, the one that the member reports itself. A path in a container names none. */
const sameDiskAmong = (own: LimitReading, disks: readonly LimitReading[]): LimitReading | undefined => {
  const tolerance = own.allowed === null ? SIZELESS_SHARE : SAME_SHARE;
  const rank = (disk: LimitReading): number =>
    partOf(own) !== '' && isWithin(partOf(own), partOf(disk)) ? partOf(disk).length : 0;
  return disks
    .filter(({ free, allowed }) =>
      [own.free - free, (own.allowed ?? allowed ?? 0) - (allowed ?? 0)].every(
        (difference) => Math.abs(difference) < tolerance * (allowed ?? 0),
      ),
    )
    .sort((a, b) => rank(b) - rank(a) || Math.abs(own.free - a.free) - Math.abs(own.free - b.free))[0];
};

/** What is known of earlier turns, so that a storage keeps its labels. */
export interface Named {
  readonly hasAlert: (key: string) => boolean;
  readonly isTracked: (key: string) => boolean;
  /** The last readings of the mounts that have an alert, and are no longer read. */
  readonly gone: readonly LimitReading[];
}

/** One reading for each storage. It keeps the labels of its alert, even if that mount has gone, or else those that it had. */
const oneForEach = (
  storages: readonly LimitReading[][],
  { hasAlert, isTracked, gone }: Named,
): LimitReading[] => {
  const rank = ({ key }: LimitReading): number => (hasAlert(key) ? 0 : isTracked(key) ? 1 : 2);
  const unclaimed = new Set(gone);
  return storages.flatMap((mounts) => {
    const [lead] = mounts.sort(
      (a, b) => rank(a) - rank(b) || partOf(a).length - partOf(b).length || (a.key < b.key ? -1 : 1),
    );
    if (lead === undefined) return [];
    const named = hasAlert(lead.key)
      ? undefined
      : unclaimed
          .values()
          .find((last) =>
            (last.mounts ?? [last]).some((was) =>
              mounts.some((each) => was.key === each.key || wasBeside(was, each)),
            ),
          );
    if (named !== undefined) unclaimed.delete(named);
    return joinMounts(mounts, lead, named);
  });
};

/** Leaves out what another reading says as well, so that one cause makes one alert. A member knows best when its writes stop. */
export const withoutRepeats = (
  readings: readonly LimitReading[],
  nodesOf: NodesOf,
  { nodes }: Topology,
  named: Named,
): LimitReading[] => {
  const {
    member = [],
    host = [],
    volume = [],
    exporter = [],
    connection = [],
  } = Object.groupBy(readings, ({ source }) => source.of);
  const disksOf = Map.groupBy(
    [...host, ...volume].flatMap((disk) =>
      disk.labels.resource === 'disk' ? nodesOf(disk).map((node) => ({ node, disk })) : [],
    ),
    ({ node }) => node,
  );
  const repeated = new Set<LimitReading | undefined>();
  const own = member.map((reading) => {
    const disks = reading.labels.resource === 'disk' ? disksOf.get(reading.labels.node ?? '') : undefined;
    const same =
      disks &&
      sameDiskAmong(
        reading,
        disks.map(({ disk }) => disk),
      );
    repeated.add(same);
    return reading.allowed === null && same !== undefined ? { ...reading, allowed: same.allowed } : reading;
  });

  const storages = [...Map.groupBy(host, ({ source }) => source).values()]
    .flatMap(storagesOf)
    .filter((mounts) => !mounts.some((each) => repeated.has(each)));

  const sizeOn = (address = '', { labels, allowed }: LimitReading): string =>
    `${hostNamed(address)} ${labels.resource} ${allowed}`;
  const sizes = new Set(
    (exporter.length === 0 ? [] : own).map((each) =>
      sizeOn(nodes.get(each.labels.node ?? '')?.address ?? each.labels.node, each),
    ),
  );
  return [
    ...own,
    ...oneForEach(storages, named),
    ...volume.filter((each) => !repeated.has(each)),
    ...exporter.filter((each) => !sizes.has(sizeOn(each.labels.instance, each))),
    ...connection,
  ];
};
