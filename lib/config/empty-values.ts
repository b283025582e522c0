import type { z } from 'zod';

import { parseSpan } from '#lib/model/units/parse-quantity.ts';

import type { Path } from './access.ts';

/** The blocks that Prometheus or Alertmanager have. */
const SHARED_BLOCK =
  /^(?:global|scrape_configs|scrape_config_files|rule_files|alerting|remote_write|remote_read|otlp|notify|route|receivers|templates|inhibit_rules)$/;
const DEFAULT_AT_ZERO = /^(?:scrape_interval|scrape_timeout|evaluation_interval|resolve_timeout)$/;
/** An empty text is an error for these there, too. */
const NEVER_EMPTY = /(?:^action|^role|_interval|_wait|timeout|_limit|_configs)$/;
const LIST_OF_TEXTS = /^(?:templates|scrape_config_files)$/;

/** Whether a setting is one that Prometheus or Alertmanager have. */
export const isShared = ([block]: Path): boolean => SHARED_BLOCK.test(String(block));

export const valueAt = (settings: unknown, path: Path): unknown =>
  path.reduce(
    (value: unknown, step) => Object.getOwnPropertyDescriptor(Object(value), step)?.value,
    settings,
  );

/**
 * Removes the refused values that Prometheus and Alertmanager take for absent, such as the `password: ""` and
 * `scrape_timeout: 0s` of generated files.
 * @returns whether there were any
 */
export const removeEmptyValues = (settings: unknown, issues: readonly z.core.$ZodIssue[]): boolean => {
  let hasRemoved = false;
  for (const { path } of issues.filter((issue) => isShared(issue.path)).toReversed()) {
    const [parent, key, value] = [
      valueAt(settings, path.slice(0, -1)),
      String(path.at(-1)),
      valueAt(settings, path),
    ];
    if (Array.isArray(parent)) {
      if ((value !== null && value !== '') || !LIST_OF_TEXTS.test(String(path.at(-2)))) continue;
      parent.splice(Number(key), 1);
    } else {
      const isZero = DEFAULT_AT_ZERO.test(key) && typeof value === 'string' && parseSpan(value) === 0;
      if (!isZero && (value !== '' || NEVER_EMPTY.test(key))) continue;
      Reflect.deleteProperty(Object(parent), key);
    }
    hasRemoved = true;
  }
  return hasRemoved;
};
