import assert from 'node:assert/strict';
import { test } from 'node:test';

import { maskQuery, maskWebhookUrl, unmaskWebhookUrl } from './secret.ts';

test('masks everything but the origin of a webhook URL, and leaves a plain origin unchanged', () => {
  for (const [url, shown] of [
    ['https://hooks.slack.com/services/T0/B0/x7', 'https://hooks.slack.com/<secret>'],
    ['https://user:pw@hooks.example:8443', 'https://hooks.example:8443/<secret>'],
    ['http://[::1]:9/?token=x7', 'http://[::1]:9/<secret>'],
    ['http://10.0.0.1:8080', 'http://10.0.0.1:8080'],
    ['http://10.0.0.1:8080/', 'http://10.0.0.1:8080/'],
  ] as const)
    assert.equal(maskWebhookUrl(url), shown);
});

test('restores a stored URL from its masked form, and rejects <secret> in any other URL', () => {
  const stored = 'https://user:pw@hooks.example/services/x7';
  for (const [given, meant] of [
    ['https://hooks.example/<secret>', stored],
    ['https://HOOKS.example:443/%3Csecret%3E', stored],
    ['https://hooks.example/services/new', 'https://hooks.example/services/new'],
    ['https://evil.example/services/new', 'https://evil.example/services/new'],
    ['https://evil.example/<secret>', null],
    ['https://hooks.example:8443/<secret>', null],
    ['http://hooks.example/<secret>', null],
    ['https://hooks.example/<secret>/more', null],
    ['https://hooks.example@evil.example/<secret>', null],
  ] as const)
    assert.equal(unmaskWebhookUrl(given, stored), meant, given);
  assert.equal(unmaskWebhookUrl('https://hooks.example/<secret>', null), null);
});

test('shows only query parameters that define what to measure', () => {
  for (const [url, shown] of [
    ['http://a:1/probe?module=http_2xx&target=b:80', 'http://a:1/probe?module=http_2xx&target=b:80'],
    ['/metrics?token=x7&collect[]=cpu', '/metrics?token=<secret>&collect[]=cpu'],
    ['/metrics?collect%5B%5D=cpu', '/metrics?collect%5B%5D=cpu'],
    ['/probe?target=https%3A%2F%2Fu%3Apw%40b%2F', '/probe?target=<secret>'],
    ['/probe?target=https://b/?key=x7', '/probe?target=<secret>'],
    ['/metrics?x7', '/metrics?<secret>'],
    ['/metrics?', '/metrics?'],
    ['/metrics', '/metrics'],
  ] as const)
    assert.equal(maskQuery(url), shown);
});
