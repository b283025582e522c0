import { mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { Ajv2020 } from 'ajv/dist/2020.js';
import { parseAllDocuments, stringify } from 'yaml';

import { checkExpr } from '#lib/alerting/rules/expr.ts';
import { readRuleFile } from '#lib/alerting/rules/file.ts';
import { httpKeys } from '#lib/config/http-keys.ts';
import { webKeys } from '#lib/config/web-config.ts';
import { loadConfig } from '#lib/settings/load.ts';
import { rootKeys } from '#lib/settings/schema.ts';

type Mapping = Readonly<Record<string, unknown>>;

const isMapping = (value: unknown): value is Mapping =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const SCHEMA = new URL('../docs/reference/quorate.schema.json', import.meta.url);
const validate = new Ajv2020({ allowUnionTypes: true, validateFormats: false }).compile(
  JSON.parse(readFileSync(SCHEMA, 'utf8')),
);

/** What the published JSON Schema finds wrong with a configuration. */
export const schemaProblems = (config: unknown): string[] =>
  validate(config)
    ? []
    : (validate.errors ?? []).map(({ instancePath, message }) => `schema: ${instancePath} ${message}`);

/** An example may leave out the route, and the receivers that it names. */
const wholeNotify = (notify: Mapping): Mapping => {
  const route = { receiver: 'example', ...(isMapping(notify.route) ? notify.route : {}) };
  const listed = (list: unknown): Mapping[] => (Array.isArray(list) ? list.filter(isMapping) : []);
  const namesIn = (each: Mapping): unknown[] =>
    [each.receiver ?? [], ...listed(each.routes).map(namesIn)].flat();
  const named = new Set([...namesIn(route), ...listed(notify.rotations).flatMap((each) => each.receivers)]);
  const receivers = listed(notify.receivers);
  for (const { name } of receivers) named.delete(name);
  return { ...notify, route, receivers: [...receivers, ...[...named].map((name) => ({ name }))] };
};

/** Loads a configuration in a folder that has a secret for each key `…_file`. */
const configProblems = (example: Mapping): string[] => {
  using folder = mkdtempDisposableSync(path.join(tmpdir(), 'quorate-example-'));
  const config = isMapping(example.notify) ? { ...example, notify: wholeNotify(example.notify) } : example;
  let count = 0;
  const text = stringify(config, (key: unknown, value: unknown) => {
    if (!String(key).endsWith('_file')) return value;
    const name = `secret-of-the-example-${(count += 1)}`;
    writeFileSync(
      path.join(folder.path, name),
      String(key).endsWith('url_file') ? `https://hooks.example/${name}` : name,
    );
    return name;
  });
  const loaded = loadConfig(text, path.join(folder.path, 'quorate.yml'));
  return loaded.ok ? schemaProblems(config) : loaded.problems.map(({ message }) => message);
};

const ruleProblems = (rules: unknown): string[] => {
  const read = readRuleFile(stringify(rules), 'rules.yml', { source: 'file', intervalMs: 60_000, checkExpr });
  return read.ok ? [] : read.problems.map((problem) => JSON.stringify(problem));
};

/** Tells the kind of file, or of a part of one, by its keys. @returns null for a file of another kind */
const problemsOf = (value: unknown): string[] | null => {
  if (Array.isArray(value))
    return value.some((entry) => isMapping(entry) && 'expr' in entry)
      ? ruleProblems({ groups: [{ name: 'example', rules: value }] })
      : null;
  if (!isMapping(value) || 'tests' in value) return null;
  const keys = Object.keys(value);
  if ('apiVersion' in value) return value.kind === 'PrometheusRule' ? ruleProblems(value.spec) : null;
  if ('groups' in value) return ruleProblems(value);
  if ('route' in value || Array.isArray(value.receivers)) return configProblems({ notify: value });
  if (isMapping(value.config)) return configProblems(value.config); // values of the Helm chart
  if (keys.some((key) => key in rootKeys.shape)) return configProblems(value);
  if (keys.some((key) => key in webKeys.shape))
    return webKeys.safeParse(value).error?.issues.map(({ message }) => message) ?? [];
  if ('members' in value) return configProblems({ clusters: [{ name: 'example', ...value }] });
  if (keys.some((key) => key in httpKeys || /(?:_sd|static|relabel)_configs$/.test(key)))
    return configProblems({ scrape_configs: [{ job_name: 'example', ...value }] });
  if (keys.some((key) => key.endsWith('_configs')))
    return configProblems({ notify: { receivers: [{ name: 'example', ...value }] } });
  return null;
};

/** Gives each `!env NAME` a value that suits its key. */
const withVariables = (text: string): string =>
  text.replaceAll('url: !env ', 'url: https://hooks.example/').replaceAll('!env ', 'secret-of-the-example-');

/**
 * Loads a YAML example of the manual as the product would.
 * @returns its problems; null if it is valid YAML, but neither configuration nor rules
 */
export const exampleProblems = (text: string): string[] | null => {
  const results = parseAllDocuments(withVariables(text), { merge: true })
    .map((document) =>
      document.errors.length > 0 ? document.errors.map(String) : problemsOf(document.toJS()),
    )
    .filter((problems) => problems !== null);
  return results.length === 0 ? null : results.flat();
};
