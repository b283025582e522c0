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
