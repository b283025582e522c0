/** CPU time of the whole process, in seconds. Others may use the machine at the same time. */
const cpuSeconds = (): number => {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6;
};

/** Runs work. @returns its result, and the CPU time that it took */
export const timed = async <T>(
  work: () => Promise<T> | T,
): Promise<{ result: T; cpu: number; ms: number }> => {
  const [before, since] = [cpuSeconds(), performance.now()];
  const result = await work();
  return { result, cpu: cpuSeconds() - before, ms: performance.now() - since };
};

export const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.min(values.length - 1, Math.floor(share * values.length))] ??
  Number.NaN;

export interface Finding {
  readonly subject: string;
  readonly wanted: string;
  readonly measured: string;
  readonly isReached: boolean;
}

/** Within a table, a pipe would end the cell. */
const cell = (text: string): string => text.replaceAll('|', String.raw`\|`);

export const table = (findings: readonly Finding[]): string =>
  [
    '| | goal | measured | |',
    '| --- | --- | --- | --- |',
    ...findings.map(
      ({ subject, wanted, measured, isReached }) =>
        `| ${subject} | ${wanted} | ${cell(measured)} | ${isReached ? '✓' : '✗'} |`,
    ),
  ].join('\n');
