import { LineCounter, stringify } from 'yaml';

import { isPublicParameter, maskUrl, SECRET } from '#lib/model/rights/secret.ts';
import { ALL_ALIASES, limitedDocuments } from '#lib/model/yaml/limits.ts';

import { CONFIG_LIMITS } from './reading.ts';

/** Keys with a secret as value. The names of files with secrets aren't secret. */
const SECRET_KEY = /^(?:password|credentials|secrets|key|body|.*(?:secret|token)|.*_key)$/;
/** Mappings of names that users choose, whose values may be tokens. */
const FREE_KEYS = /^(?:headers|endpoint_params|proxy_connect_header)$/;
/** What a receiver may show: all its other settings could be secret in one of the many services. */
const PLAIN_RECEIVER_KEY = /^(?:name|max_alerts|to|from|.*_file)$/;
/** The same for the defaults of all receivers. */
const PLAIN_GLOBAL_KEY =
  /^(?:resolve_timeout|smtp_(?:from|smarthost|hello|auth_username|auth_identity)|.*_file)$/;

const entriesOf = (value: object): [string, unknown][] => Object.entries(value);

/** Masks every value except switches and those of some keys. A password may be a number. */
const maskAll = (value: unknown, isPlain: (key: string) => boolean): unknown => {
  if (Array.isArray(value)) return value.map((each) => maskAll(each, isPlain));
  if (typeof value === 'string' || typeof value === 'number') return SECRET;
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    entriesOf(value).map(([key, each]) => [key, isPlain(key) ? each : maskAll(each, isPlain)]),
  );
};

const maskParameters = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    entriesOf(value).map(([name, values]) => [
      name,
      Array.isArray(values)
        ? values.map((each) => (isPublicParameter(name, String(each)) ? each : SECRET))
        : SECRET,
    ]),
  );
};

const maskNotify = (value: unknown): unknown => {
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    entriesOf(value).map(([key, each]) => {
      if (key === 'global') return [key, maskAll(each, (name) => PLAIN_GLOBAL_KEY.test(name))];
      if (key === 'event_recorder' || key === 'tracing') return [key, maskAll(each, () => false)];
      if (key === 'receivers') return [key, maskAll(each, (name) => PLAIN_RECEIVER_KEY.test(name))];
      return [key, masked(each)];
    }),
  );
};

const maskEntry = (key: string, value: unknown): unknown => {
  if (key === 'notify') return maskNotify(value);
  if (key === 'heartbeat') return maskAll(value, (name) => name === 'interval'); // anybody could send it with the URL
  if (key === 'params') return maskParameters(value);
  if (SECRET_KEY.test(key) || FREE_KEYS.test(key)) return maskAll(value, () => false);
  return masked(value);
};

const masked = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(masked);
  if (typeof value === 'string') return maskUrl(value);
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(entriesOf(value).map(([key, each]) => [key, maskEntry(key, each)]));
};

/**
 * The settings of a configuration file as YAML, with `<secret>` in place of passwords, tokens and keys. Without its
 * comments, which may contain former settings.
 */
export const maskedText = (text: string): string => {
  const [document] = limitedDocuments(text, new LineCounter(), {}, CONFIG_LIMITS);
  const settings: unknown = document?.toJS(ALL_ALIASES) ?? null;
  return settings === null ? '' : stringify(masked(settings), { aliasDuplicateObjects: false, lineWidth: 0 });
};
