import type { Topology } from '#lib/alerting/node-clusters.ts';
import { hostNamed } from '#lib/model/clusters/place.ts';

import type { NodesOf } from './placement.ts';
import type { LimitReading } from './readings.ts';

/** What two sources say about one disk differs by a watermark, and by the time between their readings. */
const SAME_SHARE = 0.11;

/** A member that only tells what is left has a watermark of a fixed size, which is much of a small disk. */
const SIZELESS_SHARE = 0.25;

const partOf = ({ labels }: LimitReading): string => labels.part ?? '';

const isWithin = (path: string, mountpoint: string): boolean =>
  `${path}/`.startsWith(mountpoint.endsWith('/') ? mountpoint : `${mountpoint}/`);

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

/** A device may be mounted in several places. */
const withoutBindMounts = (disks: readonly LimitReading[]): LimitReading[] =>
  [
    ...Map.groupBy(disks, ({ key, labels, series: { device = '' } }) =>
      device.startsWith('/') ? `${labels.instance} ${labels.resource} ${device}` : key,
    ).values(),
  ].map((same) => same.reduce((first, each) => (partOf(each) < partOf(first) ? each : first)));

/** Leaves out what another reading says as well, so that one cause makes one alert. A member knows best when its writes stop. */
export const withoutRepeats = (
  readings: readonly LimitReading[],
  nodesOf: NodesOf,
  { nodes }: Topology,
): LimitReading[] => {
  const {
    member = [],
    host = [],
    volume = [],
    exporter = [],
    connection = [],
  } = Object.groupBy(readings, ({ source }) => source.of);
  const ofMachines = [...withoutBindMounts(host), ...volume];
  const disksOf = Map.groupBy(
    ofMachines.flatMap((disk) =>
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

  const sizeOn = (address = '', { labels, allowed }: LimitReading): string =>
    `${hostNamed(address)} ${labels.resource} ${allowed}`;
  const sizes = new Set(
    (exporter.length === 0 ? [] : own).map((each) =>
      sizeOn(nodes.get(each.labels.node ?? '')?.address ?? each.labels.node, each),
    ),
  );
  return [
    ...own,
    ...ofMachines.filter((each) => !repeated.has(each)),
    ...exporter.filter((each) => !sizes.has(sizeOn(each.labels.instance, each))),
    ...connection,
  ];
};
