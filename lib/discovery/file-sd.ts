import { glob, readFile } from 'node:fs/promises';
import path from 'node:path';
import { z } from 'zod';

import { decodeText } from '#lib/model/strings/decode-text.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { positive } from '#lib/model/yaml/duration-schema.ts';
import { IGNORED_DOCUMENT, readYamlDocuments } from '#lib/model/yaml/place.ts';
import type { Place } from '#lib/model/yaml/place.ts';
import { watchFiles } from '#lib/runtime/watch-files.ts';

import { discoveryKind } from './discovery.ts';
import type { DiscoveredGroup } from './discovery.ts';
import { readTargetGroups } from './target-groups.ts';

export interface FileRead {
  readonly groups: readonly DiscoveredGroup[];
  /** One message for each file that could not be read, and for each entry that is left out. */
  readonly errors: readonly string[];
}

type FileGroups = Pick<FileRead, 'errors'> & { readonly groups: FileRead['groups'] | null };

/** The groups of one file; null if it can't be read. @param areAddresses whether targets must be addresses */
const readGroups = async (file: string, areAddresses: boolean): Promise<FileGroups> => {
  const [yaml, second] = readYamlDocuments(decodeText(await readFile(file)), { hasNulls: true });
  const problem = ({ line }: Place, message: string): string => `${file}:${line}: ${message}`;
  const [syntaxError] = yaml.errors;
  if (syntaxError !== undefined) return { groups: null, errors: [problem(syntaxError, syntaxError.message)] };
  const list = yaml.value ?? [];
  if (!Array.isArray(list))
    return { groups: null, errors: [problem(yaml.placeOf([]), 'must be a list of target groups')] };
  const errors = second === undefined ? [] : [problem(second.placeOf([]), IGNORED_DOCUMENT)];
  const groups = readTargetGroups(list, areAddresses, (at, message) =>
    errors.push(problem(yaml.placeOf(at), message)),
  );
  return {
    groups: groups.map(({ targets, labels }) => ({ targets, labels: { ...labels, __meta_filepath: file } })),
    errors,
  };
};

/**
 * Reads target files, JSON or YAML, by glob patterns relative to the configuration's folder (Prometheus documentation,
 * `<file_sd_config>`). A file that cannot be read is an error of its own; the others count.
 * @param before the groups of the last read, which stay for such a file
 */
export const readTargetFiles = async (
  patterns: readonly string[],
  folder: string,
  areAddresses = true,
  before: readonly DiscoveredGroup[] = [],
): Promise<FileRead> => {
  const found = new Map<string, FileRead>();
  for (const pattern of patterns)
    try {
      for await (const name of glob(pattern, { cwd: folder })) {
        const file = path.resolve(folder, name);
        const { groups, errors } = await readGroups(file, areAddresses).catch((cause: unknown) => ({
          groups: null,
          errors: [`${file}: ${messageOf(cause)}`],
        }));
        found.set(file, {
          groups: groups ?? before.filter(({ labels }) => labels.__meta_filepath === file),
          errors,
        });
      }
    } catch (cause) {
      found.set(pattern, { groups: [], errors: [`${pattern}: ${messageOf(cause)}`] });
    }
  const all = [...found.values()];
  return { groups: all.flatMap(({ groups }) => groups), errors: all.flatMap(({ errors }) => errors) };
};

/** Targets from files, which are read again when they change (Prometheus documentation, `<file_sd_config>`). */
export const fileDiscovery = discoveryKind({
  key: 'file_sd_configs',
  shape: { files: z.array(z.string().min(1)).min(1), refresh_interval: positive.default(300_000) },
  hasAccess: false,
  isLocal: true,
  follow: ({ files, refresh_interval: refreshMs }, { folder, areAddresses, cached, found, signal }) => {
    let reading = Promise.resolve();
    let before = cached;
    const read = async (): Promise<void> => {
      const { groups, errors } = await readTargetFiles(files, folder, areAddresses, before);
      before = groups;
      if (!signal.aborted) found(groups, errors);
    };
    const readAgain = (): void => void (reading = reading.then(read));
    watchFiles(
      files.map((file) => path.resolve(folder, file)),
      refreshMs,
      readAgain,
      signal,
    );
    readAgain();
  },
});
