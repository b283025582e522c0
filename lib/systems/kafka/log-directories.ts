import type { LimitSeen } from '#lib/model/risks/limit.ts';

import type { Call, Library } from './partitions.ts';

const STORAGE_ERROR = 56;

/**
 * The field `offlineLogs`.
 * @param suspects brokers with offline replicas, which those that are out of service have, too
 * @param serving the brokers in service, by id
 */
export const offlineLogsOf = async (
  library: Library,
  suspects: readonly number[],
  serving: () => Promise<ReadonlyMap<number, Call>>,
): Promise<string[]> => {
  if (suspects.length === 0) return [];
  const brokers = await serving();
  const found = suspects.map(async (id) => {
    const response = await brokers
      .get(id)?.(library.describeLogDirsV4.api, [])
      .catch(() => null);
    return (response?.results ?? []).flatMap(({ errorCode, logDir }) =>
      errorCode === STORAGE_ERROR ? `${id} ${logDir}` : [],
    );
  });
  return (await Promise.all(found)).flat();
};

type LogDirs = Awaited<ReturnType<Library['describeLogDirsV4']['api']['async']>>;

/** The sizes of all partitions are a long response, which is only worth it for a disk that is this full. */
const EXPLAINED_SHARE = 0.5;

/** Asks for the sizes of all partitions. The library can only ask for a list of them. */
const describeAll = (library: Library) =>
  library.createAPI(
    library.describeLogDirsV4.api.key,
    4,
    () =>
      library.Writer.create()
        .appendArray(null, () => undefined)
        .appendTaggedFields(),
    library.describeLogDirsV4.parseResponse,
  );

const largestTopicOf = ({ results }: LogDirs, logDir: string | undefined): LimitSeen[] =>
  (results.find((each) => each.logDir === logDir)?.topics ?? [])
    .map(({ name, partitions }) => ({
      resource: 'disk' as const,
      part: name,
      holder: 'topic' as const,
      held: partitions.reduce((sum, { partitionSize }) => sum + Number(partitionSize), 0),
    }))
    .sort((a, b) => b.held - a.held)
    .slice(0, 1);

const isWorthExplaining = (limit: LimitSeen): boolean =>
  'free' in limit && limit.free <= (1 - EXPLAINED_SHARE) * (limit.allowed ?? 0);

/**
 * The disks of a broker, and the largest topic on the fullest one.
 * @param before what it reported last
 * @throws if the broker doesn't tell
 */
export const diskLimitsOf = async (
  library: Library,
  call: Call,
  before: readonly LimitSeen[],
): Promise<LimitSeen[]> => {
  const response = await (before.some(isWorthExplaining)
    ? call(describeAll(library))
    : call(library.describeLogDirsV4.api, []));
  const { errorCode, results } = response;
  if (errorCode !== 0) throw new Error(`DescribeLogDirs: error ${errorCode}`);
  // A directory that has failed has the size -1.
  const disks = results
    .filter(({ totalBytes }) => totalBytes > 0n)
    .map(({ logDir, totalBytes, usableBytes }) => ({
      resource: 'disk' as const,
      part: logDir,
      free: Number(usableBytes),
      allowed: Number(totalBytes),
    }))
    .sort((a, b) => a.free / a.allowed - b.free / b.allowed);
  return [...disks, ...largestTopicOf(response, disks[0]?.part)];
};
