import assert from 'node:assert/strict';
import { test } from 'node:test';

import { loadConfig } from '#lib/settings/load.ts';

import { withoutEnvironment } from './environment.ts';
import { maskedText } from './masked-text.ts';
import { problemText } from './problem.ts';

const TOKEN = 'hidden-0123456789-0123456789-0123456789';
Object.assign(process.env, { TEST_TOKEN: `${TOKEN}\n`, TEST_URL: 'https://chat.example/hidden' });

const job = (keys: string): string => `scrape_configs: [{ job_name: a, ${keys} }]`;
const TEXT = `${job('authorization: { credentials: !env TEST_TOKEN }')}
auth: { tokens: [{ name: a, scope: read, token: !env TEST_TOKEN }] }
heartbeats: [{ name: b, push: { interval: 1s, token: !env TEST_TOKEN } }]
global: { external_labels: { a: $TEST_TOKEN } }
notify:
  route: { receiver: a }
  receivers:
    - name: a
      slack_configs: [{ api_url: !env TEST_URL }]
      telegram_configs: [{ bot_token: !env TEST_TOKEN, chat_id: 1 }]
`;
const problemsOf = (text: string): string => {
  const loaded = loadConfig(text, 'q.yml');
  return loaded.ok ? '' : loaded.problems.map(problemText).join('\n');
};

test('secrets come from the environment, and aren’t shown', () => {
  const loaded = loadConfig(TEXT, null);
  assert.ok(loaded.ok, problemsOf(TEXT));
  assert.equal(loaded.config.scrapes[0]?.access.authorization, `Bearer ${TOKEN}`);
  assert.match(loaded.config.heartbeats[0]?.push?.tokenHash ?? '', /^\w{64}$/);
  assert.match(JSON.stringify(loaded.config.notify), /chat\.example\/hidden/);
  assert.doesNotMatch(maskedText(loaded.text), /hidden/);
});

test('a submitted text is valid without the values, and can’t find out which exist', () => {
  withoutEnvironment(() => {
    assert.equal(problemsOf(TEXT.replaceAll('TEST_', 'UNSET_')), '');
    assert.doesNotMatch(JSON.stringify(loadConfig(TEXT, null)), /hidden/);
    if (process.platform === 'linux')
      assert.match(problemsOf(job('bearer_token_file: /proc/self/comm')), /can’t name files in \/proc/);
  });
});

test('a missing variable, and one for a value that pages show, are errors with their place', () => {
  assert.match(problemsOf(job('bearer_token: !env UNSET')), /^q.yml:1:\d+: .*UNSET is empty or not set/);
  assert.match(problemsOf(job('bearer_token: !env $A')), /needs the name/);
  for (const keys of [
    'metrics_path: !env TEST_TOKEN',
    'static_configs: [{ labels: { token: !env TEST_TOKEN } }]',
  ])
    assert.match(problemsOf(job(keys)), /only for credentials/);
});

test('a reference with a dollar sign stays as it is, with a warning', () => {
  const loaded = loadConfig(
    job(`bearer_token: '\${TEST_TOKEN}', relabel_configs: [{ target_label: a, replacement: '\${b}' }]`),
    null,
  );
  assert.ok(loaded.ok);
  assert.equal(loaded.config.scrapes[0]?.access.authorization, `Bearer \${TEST_TOKEN}`);
  assert.deepEqual(
    loaded.warnings.map(({ message }) => message.includes('!env NAME')),
    [true],
  );
});
