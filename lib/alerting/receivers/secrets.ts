import { refusal } from '#lib/model/refusal.ts';
import { maskWebhookUrl, SECRET, unmaskWebhookUrl } from '#lib/model/rights/secret.ts';

import { receiverTypeOf } from './registry.ts';

/** The settings of a receiver, with any other properties. Only the fields of its type are used. */
type Settings = Readonly<Record<string, unknown>>;

const textOf = (settings: Settings | null, name: string): string => String(settings?.[name] ?? '');

/** The settings in the form of a receiver, as users may see them: with secrets masked. */
export const shownSettings = (kind: string, settings: Settings): Record<string, string> =>
  Object.fromEntries(
    receiverTypeOf(kind).fields.map(({ name, input }) => {
      const text = textOf(settings, name);
      if (text === '' || input === 'text' || input === 'host') return [name, text];
      return [name, input === 'url' ? maskWebhookUrl(text) : SECRET];
    }),
  );

/**
 * Replaces the masked secrets of edited settings with the stored ones.
 * @param stored the settings that they replace; null: there are none
 * @throws if a secret would be sent to another host than the one it was entered for
 */
export const storedSecrets = (
  kind: string,
  given: Settings,
  stored: Settings | null,
): Record<string, string> => {
  const { fields } = receiverTypeOf(kind);
  const urls = fields
    .filter(({ input }) => input === 'url')
    .map(({ name }) => {
      const before = textOf(stored, name);
      const url = unmaskWebhookUrl(textOf(given, name), before === '' ? null : before);
      if (url === null)
        throw refusal(
          'bad-request',
          `${name}: <secret> stands only for the stored part of ${before === '' ? 'a receiver' : maskWebhookUrl(before)}; enter the whole URL`,
        );
      return { name, url, isSameHost: URL.parse(url)?.origin === URL.parse(before)?.origin };
    });
  const hosts = fields.filter(({ input }) => input === 'host');
  const isSameHost =
    stored !== null &&
    urls.every((url) => url.isSameHost) &&
    hosts.every(({ name }) => textOf(given, name) === textOf(stored, name));
  const secrets = fields
    .filter(({ name, input }) => input === 'secret' && textOf(given, name) === SECRET)
    .map(({ name }) => {
      if (!isSameHost)
        throw refusal(
          'bad-request',
          `${name}: <secret> stands only for the stored one and its host; enter it again`,
        );
      return [name, textOf(stored, name)];
    });
  return { ...Object.fromEntries(urls.map(({ name, url }) => [name, url])), ...Object.fromEntries(secrets) };
};
