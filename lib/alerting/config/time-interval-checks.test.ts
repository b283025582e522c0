import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

/** The warnings of a file that loads, with their lines. Those that fail `check-config` begin with `!`. */
const reported = (entries: readonly string[], route = 'active_time_intervals: [i]'): string => {
  const loaded = loadConfig(
    `notify:
  receivers: [{ name: a }]
  route: { receiver: a, routes: [{ ${route} }] }
  time_intervals:
    - name: i
      time_intervals: [
${entries.map((entry) => `        { ${entry} },`).join('\n')}
        ]
`,
    null,
  );
  assert.ok(loaded.ok, JSON.stringify(loaded));
  return loaded.warnings
    .map(({ line, message, failsCheck }) => `${failsCheck ? '!' : ''}${line} ${message}`)
    .join('\n');
};

for (const [entries, expected] of [
  [['', `days_of_month: ['5', '-2:2']`], /^!8 days_of_month '-2:2' never matches: .* \['-2:-1', '1:2'\]$/],
  [[`days_of_month: ['29:-5']`], /^!7 days_of_month '29:-5' never matches: it ends before it begins$/],
  [[`days_of_month: ['30:31'], months: [february]`], /^!7 this interval never matches/],
  [[`days_of_month: ['29'], months: [february], years: ['2997:2999']`], /^!7 this interval never matches/],
  [
    [`days_of_month: ['25'], months: [december], years: ['3000'], weekdays: [monday]`],
    /^!7 this interval never/,
  ],
  [[`years: ['25']`], /^!7 this interval never matches/],
  [[`years: ['2020:2021']`], /^5 time interval i no longer matches: all its years are over$/],
  [[], /^5 time interval i never matches: it has no time_intervals$/],
  [['weekdays: []'], /^7 an empty weekdays matches always here, but never in Alertmanager/],
] as const)
  test(`reported: ${entries.join(' and ')}`, () => assert.match(reported(entries), expected));

test('intervals that match at least once more aren’t reported', () => {
  for (const entries of [
    [`days_of_month: ['-2:-1', '1:2', '31', '27:-5', '-31:1']`],
    [`days_of_month: ['29'], months: [february], weekdays: [monday]`],
    [`years: ['2020']`, `years: ['2020:9999']`],
  ])
    assert.equal(reported(entries), '');
});

test('a route that is muted whenever it is active is reported', () => {
  assert.match(
    reported([''], 'active_time_intervals: [i], mute_time_intervals: [i]'),
    /^!3 this route never notifies/,
  );
});
