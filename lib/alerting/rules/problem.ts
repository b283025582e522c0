import type { Report } from './rule-keys.ts';
import type { Place, PlacedYaml } from '#lib/model/yaml/place.ts';

/** An error in a rule file or test file, with its position and a fix. */
export interface RuleProblem extends Place {
  readonly file: string;
  readonly message: string;
}

export const ruleProblemText = ({ file, line, column, message }: RuleProblem): string =>
  `${file}:${line}:${column}: ${message}`;

/** Further errors are dropped: locating each one takes time, and users don't read that many. */
export const MAX_PROBLEMS = 100;

const MAX_CHARACTERS = 1000;

const shorten = (message: string): string =>
  message.length > MAX_CHARACTERS ? `${message.slice(0, MAX_CHARACTERS)}…` : message;

/** Collects the first errors of a file. */
export const createProblems = (file: string, yaml: PlacedYaml) => {
  const problems: RuleProblem[] = yaml.errors.slice(0, MAX_PROBLEMS).map(({ line, column, message }) => ({
    file,
    line,
    column,
    message: shorten(`invalid YAML: ${message}`),
  }));
  const add = (placeOf: () => Place, message: string): void => {
    if (problems.length < MAX_PROBLEMS) problems.push({ file, ...placeOf(), message: shorten(message) });
  };
  const report: Report = (path, message) => add(() => yaml.placeOf(path), message);
  return {
    problems,
    report,
    /** Reports an error at an offset within a value. */
    reportInText: (path: Parameters<Report>[0], offset: number, message: string): void =>
      add(() => yaml.placeInText(path, offset), message),
  };
};
