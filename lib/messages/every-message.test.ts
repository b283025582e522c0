import assert from 'node:assert/strict';
import { test } from 'node:test';

import { QUORUM_RULES } from '#lib/model/clusters/node.ts';
import type { TextParam } from '#lib/model/text.ts';

import { paramsSource } from '../../lint/messages.ts';
import en from './en.json' with { type: 'json' };
import { LANGS } from './lang.ts';
import { renderText } from './render.ts';

/** Names and types of the parameters of each message. */
const PARAMS = new Map(
  Array.from(paramsSource(en).matchAll(/^ {2}'(.+?)': \{ (.*) \};$/gm), ([, code = '', params = '']) => [
    code,
    Array.from(params.matchAll(/(\w+): (string|number)( \| null)?/g), ([, name = '', type = '', or]) => ({
      name,
      isNumber: type === 'number',
      canBeUnknown: or !== undefined,
      format: new RegExp(`\\{${name}, (\\w+)`).exec(new Map(Object.entries(en)).get(code) ?? '')?.[1],
    })),
  ]),
);

/** Texts that stand for something else than themselves. */
const FORMATTED: Readonly<Record<string, string>> = {
  instant: '2026-03-01T12:00:00Z',
  term: 'term 7',
  place: 'rack r7',
  places: 'rack 3',
  level: 'healthy',
};

const CODES = Object.keys(en);

/** Every value by which some message selects its words. */
const CHOICES = ['other', 'servers', ...QUORUM_RULES];

/** The parameters of a message: names that can be found in its text, and numbers from `numberOf`. */
const paramsOf = (
  code: string,
  numberOf: (name: string) => number | null,
  choice = 'other',
): Record<string, TextParam> =>
  Object.fromEntries(
    (PARAMS.get(code) ?? []).map(({ name, isNumber, format = '' }) => [
      name,
      isNumber
        ? numberOf(name)
        : format === 'select'
          ? name === 'named'
            ? 'yes'
            : choice
          : (FORMATTED[format] ?? `its-${name}`),
    ]),
  );

for (const lang of LANGS)
  test(`every message in ${lang} is complete for none, one, some and many`, () => {
    for (const code of CODES)
      for (const [number, choice] of [0, 1, 2, 5, 1_234_567].flatMap((each) =>
        CHOICES.map((one) => [each, one] as const),
      )) {
        const params = paramsOf(code, () => number, choice);
        const text = renderText({ code, params }, lang);
        assert.doesNotMatch(
          text,
          /[{}]|# |undefined|null|NaN|\[object| {2}|^\s|[^:]\s$|^$/,
          `${code}: ${text}`,
        );
        for (const value of Object.values(params))
          if (typeof value === 'string' && value.startsWith('its-'))
            assert.ok(text.includes(value), `${code}: ${text} lacks ${value}`);
      }
  });

test('an unknown value is a question mark in every message', () => {
  for (const lang of LANGS)
    for (const code of CODES) {
      const params = Object.fromEntries(
        (PARAMS.get(code) ?? []).map(({ name, canBeUnknown }) => [name, canBeUnknown ? null : 3]),
      );
      const text = renderText({ code, params }, lang);
      assert.doesNotMatch(text, /null|undefined|NaN|Invalid Date/, `${code}: ${text}`);
      assert.equal(text.includes('?') || !Object.values(params).includes(null), true, `${code}: ${text}`);
    }
});

/** Their number is never one. */
const SEVERAL = new Set([
  'alerts.more',
  'cause.zone-outage',
  'incidents.cut',
  'incidents.events-cut',
  'incident.place',
  'notice.all-up',
  'notice.recovered',
  'past.address',
  'summary.address',
  'summary.storm',
  'ui.heading.all-agree',
  'verdict.place-gone',
]);

test('English nouns and verbs agree with the number one', () => {
  const wrong = CODES.filter((code) => !SEVERAL.has(code)).flatMap((code) =>
    (PARAMS.get(code) ?? [])
      .filter(({ isNumber }) => isNumber)
      .flatMap(({ name }) =>
        CHOICES.map((choice) =>
          renderText({ code, params: paramsOf(code, (other) => (other === name ? 1 : 3), choice) }, 'en'),
        ),
      )
      .filter((text) =>
        /(?<!of |of its |[\d.,–:] ?)\b1 (?:more |other )?(?!series|is\b|was\b|has\b)[a-z]+s\b|\b1 of 3 [^.:,]*\b(?:are|have)\b/.test(
          text,
        ),
      )
      .map((text) => `${code}: ${text}`),
  );
  assert.deepEqual(wrong, []);
});
