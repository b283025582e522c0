/** A problem in the configuration: what is wrong, where, and how to fix it. */
export interface ConfigProblem {
  readonly file: string;
  readonly line: number;
  readonly column: number;
  readonly message: string;
  /** Marks a warning that fails `check-config`, although the server starts. */
  readonly failsCheck?: true;
}

export const problemText = (problem: ConfigProblem): string =>
  `${problem.file}:${problem.line}:${problem.column}: ${problem.message}`;
