import type { UnreadStore } from './store-reader.ts';

/** What the other replicas have answered to one read. */
export interface ReplicaAnswers {
  readonly values: readonly unknown[];
  readonly unread: readonly UnreadStore[];
}

type Method = (...args: never[]) => unknown;

/** Reads the spans or log lines that other replicas took while they led. */
export interface ReplicaReader<Service extends Record<keyof Service, Method>> {
  /** Calls a method here, and then on the other replicas. @returns the answers, this replica's first */
  readAll<Name extends keyof Service & string>(
    method: Name,
    ...args: Parameters<Service[Name]>
  ): Promise<[Awaited<ReturnType<Service[Name]>>, ...Awaited<ReturnType<Service[Name]>>[]]>;
  /** The replicas that couldn't be read the last time. */
  unread(): readonly UnreadStore[];
}

export const createReplicaReader = <Service extends Record<keyof Service, Method>>(
  here: Service,
  ask: (method: string, args: readonly unknown[]) => Promise<ReplicaAnswers>,
): ReplicaReader<Service> => {
  let unread: readonly UnreadStore[] = [];
  return {
    readAll: async (method, ...args) => {
      type Answer = Awaited<ReturnType<Service[typeof method]>>;
      const own = await here[method](...args); // rejects invalid requests first
      const others = await ask(
        method,
        args.filter((each: unknown) => !(each instanceof AbortSignal)),
      );
      // Pages ask for `storage` after their query, whose failure must stay visible.
      if (method !== 'storage') unread = others.unread;
      return [own, ...others.values] as [Answer, ...Answer[]]; // all have run the same method
    },
    unread: () => unread,
  };
};
