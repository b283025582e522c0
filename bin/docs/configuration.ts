import { httpKeys } from '#lib/config/http-keys.ts';
import { discoveryKeys } from '#lib/discovery/config/keys.ts';
import { INERT } from '#lib/settings/inert.ts';

import type { Key, Schema } from './json-schema.ts';
import { code, codes, page, table } from './markdown.ts';
import { checkMeanings } from './meanings.ts';

/** Blocks that Prometheus or Alertmanager documents. Of their keys, only those with a description get a row. */
const FOREIGN = /^(?:global|scrape_configs|alerting|remote_write|remote_read|otlp|notify(?!\.rotations))\./;
/** Keys of a scrape job that other blocks have too. */
const SHARED: ReadonlySet<string> = new Set([
  ...Object.keys({ ...httpKeys, ...discoveryKeys }),
  'static_configs',
  'relabel_configs',
  'metric_relabel_configs',
  'fallback_scrape_protocol',
]);
const TYPES: Readonly<Record<string, string>> = { array: 'list', object: 'mapping', integer: 'number' };

const idOf = ({ path }: Key): string => path.join('.');
const shown = (id: string): string => code(id.replaceAll('.*', '[]'));
const isOwn = (key: Key): boolean => !FOREIGN.test(idOf(key)) && !key.path.some((name) => SHARED.has(name));

const typeOf = (schema: Schema): string => {
  if (schema.title !== undefined) return schema.title;
  if (schema.const !== undefined) return code(String(schema.const));
  if (schema.enum !== undefined) return codes(schema.enum.filter((value) => value !== null).map(String));
  const variants = (schema.anyOf ?? schema.oneOf ?? []).map(typeOf).filter((type) => type !== 'null');
  if (variants.length > 0) return [...new Set(variants)].join(' or ');
  const [type = 'object'] = [schema.type].flat();
  return TYPES[type] ?? type;
};

const defaultOf = ({ schema: { default: value = '' }, isRequired }: Key): string => {
  if (isRequired) return 'required';
  if (Array.isArray(value)) return codes(value.map(String));
  return value === '' || typeof value === 'object' ? '' : code(String(value));
};

/** A key of several variants, such as `kind`, has one row. */
const rows = (keys: readonly Key[]): string[][] =>
  [...Map.groupBy(keys, idOf)].map(([id, variants]) => {
    const all = (cell: (key: Key) => string): string[] => [...new Set(variants.map(cell))];
    const defaults = all(defaultOf);
    return [
      shown(id),
      all(({ schema }) => typeOf(schema)).join(', '),
      defaults.length === 1 ? defaults.join('') : '',
      variants[0]?.schema.description ?? '',
    ];
  });

const sharedKeys = (keys: readonly Key[]): string[] => {
  const shared = keys.filter(
    (key) =>
      !FOREIGN.test(idOf(key)) && key.path.findIndex((name) => SHARED.has(name)) === key.path.length - 1,
  );
  return [...Map.groupBy(shared, ({ path }) => path.slice(0, -1).join('.'))].map(
    ([id, all]) =>
      `${shown(id)} also takes these keys of a scrape job: ${codes(all.flatMap(({ path }) => path.slice(-1)))}.`,
  );
};

export const configurationPage = (keys: readonly Key[]): string => {
  const isDescribed = ({ schema }: Key): boolean => schema.description !== undefined;
  checkMeanings('keys', keys.map(idOf), keys.filter((key) => isOwn(key) && !isDescribed(key)).map(idOf));
  const inert = Map.groupBy(Object.entries(INERT), ([, names]) => codes(names));
  return page('Configuration', [
    '`quorate.yml` is a `prometheus.yml` with more blocks, all of them optional. For the keys that Quorate shares with them, see the documentation of [Prometheus](https://prometheus.io/docs/prometheus/latest/configuration/configuration/) and [Alertmanager](https://prometheus.io/docs/alerting/latest/configuration/).',
    'Quorate reloads the file when it changes, on `POST /-/reload` and on SIGHUP. If the new file is invalid, the previous configuration stays active, and the error names the file and line. An unknown key is an error. Names of files are relative to the configuration file.',
    'A duration looks like `500ms`, `1m30s` or `15d`, and a size like `64MB`, in powers of 1,024. You can also [type them as you would say them](../operations.md#values-in-the-file). `[]` stands for an entry of a list.',
    'Editors can complete keys from the [JSON Schema](quorate.schema.json). It checks the structure; `quorate check-config FILE` also checks values and the files that they name.',
    ...[...Map.groupBy(keys, ({ path }) => path[0])].flatMap(([block, all]) => [
      `## ${block}`,
      table(['Key', 'Type', 'Default', 'Meaning'], rows(all.filter(isDescribed))),
      ...sharedKeys(all),
    ]),
    '## Keys without effect',
    'These keys of Prometheus are accepted with a warning. [Receivers](../receivers.md#alertmanagers-keys) has those of Alertmanager.',
    table(
      ['Keys', 'In'],
      [...inert].map(([names, places]) => [
        names,
        places.map(([id]) => (id === '' ? 'the top level' : shown(id))).join(', '),
      ]),
    ),
  ]);
};
