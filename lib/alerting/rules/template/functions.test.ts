import assert from 'node:assert/strict';
import { test } from 'node:test';

import { done, runSync } from '#lib/model/task.ts';

import { createTemplates } from './alert-template.ts';

/**
 * The results that the documentation of Prometheus ("Template reference") and Go (packages text/template, fmt and time)
 * give. `alert-template.real.test.ts` compares many more with an installed promtool.
 */

const templates = createTemplates({
  externalLabels: {},
  externalUrl: 'https://monitor.example/quorate',
  query: () =>
    done([
      { labels: { __name__: 'up', instance: 'b:1', zone: 'x' }, at: 0, value: 1 },
      { labels: { __name__: 'up', instance: 'a:1', zone: 'y' }, at: 0, value: 0 },
    ]),
});
const expand = (text: string, value = 0): string =>
  runSync(templates.expand('A', text, { labels: { instance: 'a:1' }, value }, 0));

const gives = (title: string, results: readonly (readonly [template: string, text: string])[]): void => {
  test(title, () => {
    for (const [template, text] of results) assert.equal(expand(template), text, template);
  });
};

/** A function applied to numbers, as the documentation lists them. */
const scale = (title: string, name: string, results: Readonly<Record<string, string>>): void =>
  gives(
    title,
    Object.entries(results).map(([number, text]) => [`{{ ${name} ${number} }}`, text]),
  );

scale('humanize uses metric prefixes and four digits', 'humanize', {
  '0.0': '0',
  '1.0': '1',
  '1234567.0': '1.235M',
  '.12': '120m',
  '-0.00045': '-450u',
  '"1500"': '1.5k',
  '999.96': '1000',
});
scale('humanize1024 uses binary prefixes, for sizes in bytes', 'humanize1024', {
  '0.0': '0',
  '1.0': '1',
  '1048576.0': '1Mi',
  '.12': '0.12',
  '1536': '1.5ki',
});
scale('humanizeDuration writes seconds as days, hours, minutes and seconds', 'humanizeDuration', {
  '0': '0s',
  '1': '1s',
  '60': '1m 0s',
  '3600': '1h 0m 0s',
  '86400': '1d 0h 0m 0s',
  '90000': '1d 1h 0m 0s',
  '-183845': '-2d 3h 4m 5s',
  '899.99': '14m 59s',
  '.1': '100ms',
  '.0001': '100us',
  '.12345': '123.5ms',
  '60.5': '1m 0s',
  '1.2345': '1.234s',
  '12.345': '12.35s',
  '"1234567"': '14d 6h 56m 7s',
});
scale('humanizePercentage writes a ratio', 'humanizePercentage', {
  '-0.22222': '-22.22%',
  '0.0': '0%',
  '0.1234567': '12.35%',
  '1.23456': '123.5%',
});

gives('times are written in any layout of Go', [
  ['{{ humanizeTimestamp 1435065584.128 }}', '2015-06-23 13:19:44.128 +0000 UTC'],
  ['{{ (toTime 1435065584.128).Format "2006-01-02T15:04:05.000Z07:00" }}', '2015-06-23T13:19:44.128Z'],
  ['{{ (1435065584 | toTime).Format "Mon Jan _2 15:04:05 MST 2006" }}', 'Tue Jun 23 13:19:44 UTC 2015'],
  ['{{ (toTime 1435065584).Format "Monday, 2 January 06, 3:04 PM" }}', 'Tuesday, 23 June 15, 1:19 PM'],
  ['{{ (toTime 1420070400).Format "02/01 03:04pm -0700 002" }}', '01/01 12:00am +0000 001'],
  ['{{ (toTime 0.5).Format "5.99,1.00" }}', '0.5,1.50'],
  ['{{ ((toTime 0).Add 28800e9).Format "15h" }} {{ (toTime 61.9).Unix }}', '08h 61'],
  ['{{ (toTime 0).UTC }}', '1970-01-01 00:00:00 +0000 UTC'],
]);

gives('texts are changed as documented', [
  ['{{ title "aa bb CC" }} {{ toUpper "aa bb CC" }} {{ toLower "aa bb CC" }}', 'Aa Bb CC AA BB CC aa bb cc'],
  ['{{ match "a+" "aa" }} {{ match "a+" "b" }}', 'true false'],
  ['{{ reReplaceAll "(a)b" "x$1" "ab" }} {{ reReplaceAll "o" "0" "foo" }}', 'xa f00'],
  ['{{ stripPort "foo.example:9100" }} {{ stripPort "[::1]:80" }}', 'foo.example ::1'],
  ['{{ stripDomain "foo.example.com:9100" }} {{ stripDomain "192.0.2.1" }}', 'foo:9100 192.0.2.1'],
  ['{{ parseDuration "1h2m10ms" }}', '3720.01'],
  ['{{ externalURL }} {{ pathPrefix }}', 'https://monitor.example/quorate /quorate'],
  ['{{ graphLink "up == 0" }}', '/graph?g0.expr=up+%3D%3D+0&g0.tab=0'],
  ['{{ tableLink "up" }}', '/graph?g0.expr=up&g0.tab=1'],
]);

gives('the samples of a query are sorted, picked and listed', [
  ['{{ range query "up" }}{{ .Labels.instance }}={{ .Value }} {{ end }}', 'b:1=1 a:1=0 '],
  ['{{ range query "up" | sortByLabel "instance" }}{{ . | label "zone" }}{{ end }}', 'yx'],
  ['{{ query "up" | first | value }} {{ with query "up" }}{{ len . }}{{ end }}', '1 2'],
  ['{{ (index (query "up") 1).Labels.zone }}', 'y'],
]);

gives('values are compared, joined and cut as in Go', [
  [
    '{{ eq "a" "b" "a" }} {{ ne 1 2 }} {{ lt 1 2 }} {{ le 2 2 }} {{ gt "b" "a" }} {{ ge 1.5 2.5 }}',
    'true true true true true false',
  ],
  ['{{ and 1 0 2 }} {{ or 0 "" "x" }} {{ not "" }} {{ and true }}', '0 x true true'],
  ['{{ len "größe" }} {{ slice "quorum" 1 4 }} {{ index "abc" 0 }}', '7 uor 97'],
  ['{{ print "a" 1 2 "b" }}|{{ println "a" 1 }}|', 'a1 2b|a 1\n|'],
  ['{{ html "<a&b>" }} {{ js "it\'s" }} {{ urlquery "a b/c" }}', "&lt;a&amp;b&gt; it\\'s a+b%2Fc"],
]);

gives('printf formats like Go', [
  [
    '{{ printf "%d|%5d|%-5d|%05d|%+d|%x|%X|%o|%b|%c" 42 42 42 42 42 255 255 8 5 65 }}',
    '42|   42|42   |00042|+42|ff|FF|10|101|A',
  ],
  [
    '{{ printf "%.2f|%8.2f|%-8.1f|%e|%g|%G" 3.14159 3.14159 3.14159 1234.5 1e21 1e-7 }}',
    '3.14|    3.14|3.1     |1.234500e+03|1e+21|1E-07',
  ],
  [
    '{{ printf "%s|%10s|%-10s|%.2s|%q|%x|%v|%t|%T" "ab" "ab" "ab" "abc" "a\\"b" "ab" "v" true 1.5 }}',
    'ab|        ab|ab        |ab|"a\\"b"|6162|v|true|float64',
  ],
  [
    '{{ printf "%d%%" 5 }} {{ printf "%d" "a" }} {{ printf "%d" }} {{ printf "x" 1 }}',
    '5% %!d(string=a) %!d(MISSING) x%!(EXTRA int=1)',
  ],
]);

gives('blocks choose, repeat and define as in Go', [
  ['{{ if eq 1 2 }}a{{ else if eq 1 1 }}b{{ else }}c{{ end }}', 'b'],
  ['{{ with "" }}a{{ else }}{{ $labels.instance }}{{ end }}', 'a:1'],
  ['{{ range $i, $s := query "up" }}{{ if $i }}, {{ end }}{{ $s.Labels.zone }}{{ end }}', 'x, y'],
  [
    '{{ define "t" }}<{{ .arg0 }}-{{ .arg1 }}>{{ end }}{{ template "t" (args 1 "b") }}{{ tmpl "t" (args 2 "c") }}',
    '<1-b><2-c>',
  ],
  ['a  {{- /* trimmed */ -}}  b {{- " c" }}', 'ab c'],
  ['{{ $n := 1 }}{{ range query "up" }}{{ $n = 2 }}{{ end }}{{ $n }}', '2'],
]);

test('special values keep their names in every format', () => {
  const text =
    '{{ humanize $value }}:{{ humanize1024 $value }}:{{ humanizeDuration $value }}:{{ humanizeTimestamp $value }}';
  for (const [value, name] of [
    [Infinity, '+Inf'],
    [-Infinity, '-Inf'],
    [Number.NaN, 'NaN'],
  ] as const)
    assert.equal(expand(text, value), Array(4).fill(name).join(':'));
});

/** What goes wrong while a template is expanded, with its line and column as Go counts them. */
const ERRORS = [
  [
    '{{ query "up" | label "zone" }}',
    /1:\d+: executing "__alert_A" at <.*>: wrong type for value; expected \*template\.sample/,
  ],
  [
    'ok\n{{ humanize "a" }}',
    /__alert_A:2:3: executing "__alert_A" at <humanize "a">: error calling humanize: strconv\.ParseFloat: parsing "a": invalid syntax/,
  ],
  ['{{ .Value.x }}', /at <\.Value\.x>: can't evaluate field x in type float64/],
  ['{{ $labels.a "b" }}', /a is not a method but has arguments/],
  ['{{ lt 1 "a" }}', /error calling lt: incompatible types for comparison/],
  ['{{ eq 1 }}', /error calling eq: missing argument for comparison/],
  ['{{ index "abc" 3 }}', /error calling index: index out of range: 3/],
  ['{{ slice "abc" 2 1 }}', /error calling slice: invalid slice index: 2 > 1/],
  ['{{ len 3 }}', /error calling len: len of type int/],
  ['{{ parseDuration "1x" }}', /error calling parseDuration: not a valid duration string: "1x"/],
  ['{{ match "(" "a" }}', /error calling match: .*missing (?:closing|argument)/],
  ['{{ reReplaceAll "a" }}', /wrong number of args for reReplaceAll: want 3 got 1/],
  ['{{ toUpper 1 }}', /wrong type for value; expected string; got int|expected string; found 1/],
  ['{{ template "gone" }}', /template "gone" not defined/],
  ['{{ (toTime 0).Format }}', /Format/],
] as const;

test('an error names its place and its reason', () => {
  for (const [template, reason] of ERRORS) {
    const text = expand(template);
    assert.match(text, /^<error expanding template: error executing template __alert_A: /, template);
    assert.match(text, reason, template);
  }
});
