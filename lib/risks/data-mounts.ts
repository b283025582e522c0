import type { LimitReading } from './readings.ts';

const OF_DATA = /^\/var\/lib\/|data|wal\b|\b(?:db|pg)|postgres|mysql/;
const OF_COPIES = /backup|archive|dump|snapshot|^\/boot/;
const REMOTE = /^(?:nfs|cifs|smb|fuse)/;

/**
 * Whether a limit of a host is likely to be one of a member's own. No exporter tells where a member keeps its data, so this goes by
 * the names of the file systems: those that are named after data or the member's system, or else the one that holds `/var/lib`, or
 * else the only one.
 * @param all the limits of the same resource on that host
 * @param systems those of the member's clusters
 */
export const holdsData = (
  limit: LimitReading,
  all: readonly LimitReading[],
  systems: readonly string[],
): boolean => {
  const pathOf = ({ labels }: LimitReading): string => (labels.part ?? '').toLowerCase();
  // The kernel's limits are those of every process.
  if (pathOf(limit) === '') return true;
  const possible = all.filter((each) => !OF_COPIES.test(pathOf(each)));
  const local = possible.filter(({ series }) => !REMOTE.test(series.fstype ?? ''));
  const choices = [
    possible.filter((each) => systems.some((system) => pathOf(each).includes(system.replace(/-.*/, '')))),
    local.filter((each) => OF_DATA.test(pathOf(each))),
    ...['/var/lib', '/var', '/'].map((path) => local.filter((each) => pathOf(each) === path)),
    local.length === 1 ? local : [],
  ];
  return choices.find(({ length }) => length > 0)?.some(({ key }) => key === limit.key) === true;
};
