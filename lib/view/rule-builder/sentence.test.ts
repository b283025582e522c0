import assert from 'node:assert/strict';
import { test } from 'node:test';

import { BUILTIN_RULES } from '#lib/alerting/rules/builtin-rules.ts';
import { thresholdOf } from '#lib/alerting/rules/overrides/threshold.ts';
import { renderText } from '#lib/messages/render.ts';
import { ofHostsOf } from '#lib/model/rules/host-queries.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';
import { NO_TITLES } from '#lib/model/titles.ts';

import { sentenceOf } from './sentence.ts';
import type { Described } from './sentence.ts';

const TITLES = { ...NO_TITLES, cluster: { orders: 'Order book' } };
const said = (expr: string, others: Partial<Described> = {}, lang: 'en' | 'zh' = 'en') =>
  sentenceOf(
    { kind: 'alert', name: 'A', expr, forMs: 0, labels: {}, annotations: {}, ...others },
    (text) => renderText(text, lang, TITLES),
    lang,
  )?.replaceAll('\u00a0', ' ');

test('a rule from the builder is said with its titles and units', () => {
  const query = SIGNALS['write-latency'].query('cluster="orders"');
  const annotations = {
    quorate_critical_threshold: '1000',
    quorate_resolve_when: `${query} <= 200`,
    quorate_hours: 'Mon-Fri 09:00-17:00 UTC',
  };
  assert.equal(
    said(`${query} > 250`, { forMs: 120_000, annotations }),
    'Write latency of Order book above 250 ms for 2 min; critical above 1 s; recovers at 200 ms; notifies Mon–Fri 09:00–17:00 (UTC)',
  );
  assert.equal(said(`${SIGNALS.disk.query('')} >= 90`, {}, 'zh'), '任一主机的磁盘使用率大于等于 90%');
});

test('so are a chart, a metric, a sum and a share', () => {
  const chart = { annotations: { quorate_quantity: 'Fullest disk', quorate_unit: 'percentunit' } };
  assert.equal(
    said('max(a{instance=~"db\\\\.example"} / b) > 0.9', chart),
    'Fullest disk of db.example above 90%',
  );
  assert.equal(
    said('max(a{instance=~"x|y"} / b) > 0.9', { ...chart, labels: { cluster: 'orders' } }),
    'Fullest disk of x and 1 other above 90%',
  );
  assert.equal(
    said(`${ofHostsOf('max(a / b)', { cluster: 'orders' })} > 0.9`, chart),
    'Fullest disk of Order book above 90%',
  );
  assert.equal(said('db_bytes > 10000000000'), 'db_bytes above 10 GB');
  assert.equal(said('sum by (job) (rate(a_total[5m])) < 1'), 'Sum of rate of a_total per job below 1');
  assert.equal(
    said('sum(a{code="500"}) / sum(a) > 0.05', { annotations: { quorate_unit: 'percentunit' } }),
    'Share of a{code="500"} in a above 5%',
  );
});

test('a rule that words would say only in part keeps its PromQL', () => {
  for (const expr of ['a > 1 and b', 'a > b', 'absent(a)', 'a > 1 or b > 2'])
    assert.equal(said(expr), undefined, expr);
});

test('every built-in rule says what it watches, with its tuned threshold', () => {
  const builtin = (name: string, overrides: Described['overrides'] = []) => {
    const rule = BUILTIN_RULES.get(name);
    assert.ok(rule);
    const { expr, forMs, annotations, source } = rule;
    return said(expr, {
      name,
      forMs,
      annotations,
      source,
      overrides,
      builtin: { forMs, threshold: thresholdOf(expr)?.value ?? null, isPerCluster: true, given: [] },
    });
  };
  for (const name of BUILTIN_RULES.keys())
    assert.match(builtin(name) ?? '', /^[A-Za-z][^{}(]*(?:\([\w ]+\))?[^{}(]*$/, name);
  for (const name of BUILTIN_RULES.keys()) assert.doesNotMatch(builtin(name) ?? '', /[a-z]_[a-z]/, name);
  assert.equal(builtin('CertificateExpiring'), 'Time until a certificate expires below 14 d for 5 min');
  assert.match(builtin('etcdDatabaseQuotaLowSpace', [{ threshold: 0.7 }]) ?? '', /quota above 70%/);
  assert.equal(builtin('LimitNearlyReached'), 'Use of a limit above 90% for 2 min');
  assert.equal(builtin('LimitApproaching'), 'Time until a limit is reached below 1 d for 2 min');
  assert.equal(
    builtin('LimitImminent', [{ threshold: 7200 }]),
    'Time until a limit is reached below 2 h for 15 s',
  );
});
