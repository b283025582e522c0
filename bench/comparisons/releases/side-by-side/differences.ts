/** What happens in a step: an operation that harms nothing, trouble on the monitor's path, the loss of one member, or an outage. */
export type Kind = 'harmless' | 'path' | 'member' | 'failure';

/** An alert that a receiver got during a step. */
export interface Sent {
  readonly name: string;
  readonly severity: string;
  /** Empty for an alert about Quorate itself. */
  readonly cluster: string;
  readonly node: string;
  readonly summary: string;
  /** Since the step began. */
  readonly afterSeconds: number;
  /** Whether its end was sent, too. */
  readonly isResolved: boolean;
}

export interface Differences {
  readonly onlyOurs: readonly Sent[];
  readonly onlyTheirs: readonly Sent[];
  /** What this build does worse than the other. */
  readonly regressions: readonly string[];
}

const keyOf = ({ name, severity, cluster, node }: Sent): string =>
  JSON.stringify([name, severity, cluster, node]);

/** An alert that fired twice needs two counterparts. */
const unmatched = (sent: readonly Sent[], others: readonly Sent[]): Sent[] => {
  const counterparts = Map.groupBy(others, keyOf);
  return sent.filter((each) => counterparts.get(keyOf(each))?.pop() === undefined);
};

const isPage = ({ severity }: Sent): boolean => severity === 'critical';

/** The pages about clusters for which the others have none, under whatever name. */
const onlyPaged = (sent: readonly Sent[], others: readonly Sent[]): Sent[] =>
  sent.filter(
    (each) => isPage(each) && !others.some((other) => isPage(other) && other.cluster === each.cluster),
  );

interface Circumstances {
  /** The clusters whose own client saw an outage, as when a lost member was a primary that nothing replaces. */
  readonly failed?: readonly string[];
  /** The receiver's route waits, so it may rightly hear nothing of a lost member. */
  readonly waits?: boolean;
}

/** Compares what this build and another have sent in one step. */
export const differencesOf = (
  kind: Kind,
  ours: readonly Sent[],
  theirs: readonly Sent[],
  { failed = [], waits = false }: Circumstances = {},
): Differences => {
  const isLeftFiring = ({ isResolved }: Sent): boolean => !isResolved;
  const named = (what: string, sent: readonly Sent[]): string[] =>
    sent.map(({ name, cluster }) => `${what}: ${name} ${cluster}`.trim());
  return {
    onlyOurs: unmatched(ours, theirs),
    onlyTheirs: unmatched(theirs, ours),
    regressions: [
      ...named(
        'lost page',
        onlyPaged(theirs, ours).filter(({ cluster }) => kind === 'failure' || failed.includes(cluster)),
      ),
      ...(kind === 'member' && !waits
        ? named(
            'lost alert',
            theirs.filter((each) => isPage(each) && !ours.some(({ cluster }) => cluster === each.cluster)),
          )
        : []),
      ...(kind === 'harmless' || kind === 'path' ? named('new false page', onlyPaged(ours, theirs)) : []),
      ...named('left firing', onlyPaged(ours.filter(isLeftFiring), theirs.filter(isLeftFiring))),
    ],
  };
};
