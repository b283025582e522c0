/** A test or measurement that takes too long for CI. `npm run prove` lists and runs them. */
export interface Proof {
  /** Node's arguments. */
  readonly run: readonly string[];
  /** What it shows, for the list. */
  readonly does: string;
  /** Programs and rights beyond those of `npm ci`. */
  readonly needs?: string;
  /** Its arguments, as a usage line. */
  readonly takes?: string;
  /** Its arguments if the user gives none. */
  readonly defaults?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** Runs without a build. */
  readonly isUnbuilt?: true;
  /** Downloads Kafka first, unless `KAFKA_JARS` names its jars. */
  readonly needsKafka?: true;
  /** Prints Markdown. */
  readonly isMarkdown?: true;
}

export type Proofs = Readonly<Record<string, Proof>>;

/** @param file its path in `bench` */
export const script = (file: string, ...args: readonly string[]): string[] => [
  '--conditions=react-server',
  `bench/${file}`,
  ...args,
];

/** A browser test in `e2e`, which a variable makes longer. */
export const inBrowser = (
  name: string,
  env: Readonly<Record<string, string>>,
): Pick<Proof, 'run' | 'env'> => ({
  run: ['node_modules/@playwright/test/cli.js', 'test', `e2e/${name}.spec.ts`],
  env,
});
