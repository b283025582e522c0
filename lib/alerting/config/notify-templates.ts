import { globSync } from 'node:fs';

import type { Path } from '#lib/config/access.ts';

import { syntaxProblem } from '../receivers/template.ts';
import type { NotifyReading } from './notify-reading.ts';

/** The texts at any depth of a setting, each with its path. */
export const textsIn = (value: unknown, path: Path): (readonly [Path, string])[] => {
  if (typeof value === 'string') return [[path, value]];
  if (typeof value !== 'object' || value === null) return [];
  return Object.entries(value).flatMap(([name, item]) =>
    textsIn(item, [...path, Array.isArray(value) ? Number(name) : name]),
  );
};

/**
 * The content of template files, which the texts of receivers can call (Alertmanager documentation, "Configuration",
 * `templates`).
 * @param patterns file names, with wildcards
 */
export const templateFiles = (patterns: readonly string[], { access, fault }: NotifyReading): string[] =>
  patterns.flatMap((pattern, i) => {
    const at = ['notify', 'templates', i];
    return globSync(pattern, { cwd: access.folder })
      .toSorted()
      .flatMap((name) => {
        const text = access.file(name, at) ?? '';
        const problem = syntaxProblem(text);
        if (problem !== null) fault(at, `${name} is left out: ${problem}`);
        return problem === null ? [text] : [];
      });
  });
