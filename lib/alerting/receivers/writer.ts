import { messageOf } from '#lib/model/message-of.ts';
import type { Ms } from '#lib/model/time.ts';

import type { WebhookPayload } from '../notify/payload.ts';
import { expand, expandOrThrow } from './template.ts';

/** A setting that a message can't do without has no usable value for it. Another attempt would end the same way. */
export class SettingError extends Error {
  constructor(setting: string, reason: string) {
    super(`${setting}: ${reason}`);
    this.name = 'SettingError';
  }
}

/** Expands the templates in the settings of a receiver with one message. */
export interface Writer {
  /** Undefined if the setting is empty or its template fails: the message then has its default text. */
  (text: string): string | undefined;
  /** The same, with the values escaped for HTML. */
  html(text: string): string | undefined;
  /** Expands the texts at any depth of a setting, and leaves out those that come out empty. */
  all(value: unknown): unknown;
  /** @throws SettingError if the template fails */
  strict(setting: string, text: string): string;
  /**
   * For a setting that decides who gets the message.
   * @throws SettingError if the template fails or gives nothing
   */
  required(setting: string, text: string): string;
}

/** Replaces the texts at any depth of a value, and with `writeKey` its keys. */
export const mapTexts = (
  value: unknown,
  write: (text: string) => unknown,
  writeKey = (key: string): string => key,
): unknown => {
  if (typeof value === 'string') return write(value);
  if (Array.isArray(value)) return value.map((item) => mapTexts(item, write, writeKey));
  if (typeof value !== 'object' || value === null) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, item]) => [writeKey(key), mapTexts(item, write, writeKey)]),
  );
};

/** The value that a text stands for if it is JSON, as from `toJson` or `len`; otherwise the text. */
export const jsonOrText = (text: string): unknown => {
  try {
    const value: unknown = JSON.parse(text);
    // A version or a long id would lose digits.
    return typeof value === 'number' && String(value) !== text.trim() ? text : value;
  } catch {
    return text;
  }
};

/** @param files the content of the template files */
export const createWriter = (message: WebhookPayload, at: Ms, files: readonly string[]): Writer => {
  const write = (text: string): string | undefined => expand(text, message, at, { files }) ?? undefined;
  const strict: Writer['strict'] = (setting, text) => {
    try {
      return expandOrThrow(text, message, at, { files });
    } catch (cause) {
      throw new SettingError(setting, `its template failed: ${messageOf(cause)}`);
    }
  };
  return Object.assign(write, {
    html: (text: string) => expand(text, message, at, { files, isHtml: true }) ?? undefined,
    all: (value: unknown) => mapTexts(value, (text) => write(text) || undefined),
    strict,
    required: (setting: string, text: string) => {
      const written = strict(setting, text).trim();
      if (written === '') throw new SettingError(setting, 'its template gives nothing for these alerts');
      return written;
    },
  });
};
