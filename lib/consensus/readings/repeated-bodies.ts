/**
 * What the last responses contained, by their bytes. Thousands of partitions or queues rarely change between two polls, and
 * reading them again takes far longer than comparing the bytes.
 */
export interface RepeatedBodies<T> {
  /** The value for a body: the same object as before if an endpoint has returned these bytes lately. */
  of(endpoint: string, body: Uint8Array, read: () => T): T;
}

/** @param size how many bodies are kept: each member may return another one */
export const createRepeatedBodies = <T>(size: number): RepeatedBodies<T> => {
  let latest: readonly { readonly endpoint: string; readonly body: Uint8Array; readonly value: T }[] = [];
  return {
    of: (endpoint, body, read) => {
      const known = latest.find(
        (each) =>
          each.endpoint === endpoint &&
          each.body.length === body.length &&
          Buffer.compare(each.body, body) === 0,
      );
      const current = known ?? { endpoint, body, value: read() };
      latest = [current, ...latest.filter((each) => each !== known)].slice(0, size);
      return current.value;
    },
  };
};
