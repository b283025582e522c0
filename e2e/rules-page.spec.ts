import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { readFile, writeFile } from 'node:fs/promises';
import path from 'node:path';

import { eventually } from '#bench/harness/wait.ts';
import type {
  RuleDto,
  RuleGroupDto,
  RuleGroupVersionsDto,
  RulesDto,
} from '#lib/alerting/rules/api/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage, untilAlive } from './open-page.ts';
import { expect, test } from './sample.ts';
import type { Sample } from './sample.ts';
import { unfold } from './unfold.ts';

let product: Sample;
test.beforeEach(({ sample }) => {
  product = sample;
});

const checkRules = async (yaml: string): Promise<void> => {
  if (!existsSync('/usr/bin/promtool')) return;
  const file = path.join(product.dataDir, 'checked.rules.yml');
  await writeFile(file, yaml);
  execFileSync('/usr/bin/promtool', ['check', 'rules', file]); // throws if the rules are invalid
};

test('by keyboard, a recording rule is created in a group with its own interval, charted, recorded and deleted', async ({
  page,
}) => {
  await openPage(page, `${product.url}/rules/new`);
  await page.getByText('More options').press('Enter');
  await page.getByRole('button', { name: 'Recording', exact: true }).press('Enter');
  await expect(page.getByLabel('Severity')).toHaveCount(0);
  await expect(page.getByLabel('For', { exact: true })).toHaveCount(0);
  await expect(page.getByLabel('Summary')).toHaveCount(0);
  const name = page.getByRole('textbox', { name: 'Rule', exact: true });
  await name.fill('up nodes');
  await expect(page.getByText(/Invalid recording rule name/)).toBeVisible();
  await name.fill('fleet:nodes_up:sum');
  await page.getByRole('textbox', { name: 'Expression' }).focus();
  await page.keyboard.type('sum(quorate_node_state{state="up"})');
  await page.getByLabel('Group', { exact: true }).fill('fleet');
  await expect(page.getByTestId('result-now').locator('[data-state="recorded"]')).toContainText(
    'fleet:nodes_up:sum',
  );
  await expect(page.locator('.recharts-line path').first()).toBeAttached();
  await expect(page.getByTestId('group-settings')).toContainText('every 5\u00a0s');

  await page.getByRole('button', { name: 'Edit group' }).press('Enter');
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Evaluation interval').fill('now');
  await expect(dialog.getByText('Enter a duration between 1s and 1d')).toBeVisible();
  await dialog.getByLabel('Evaluation interval').fill('2s');
  await dialog.getByLabel(/^Max alerts or series/).fill('40');
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('group-settings')).toContainText('every 2\u00a0s · max 40 per rule');
  await page.keyboard.press('ControlOrMeta+s');
  await expect(page.getByText('version 1', { exact: true })).toBeVisible();

  const { groups } = await product.get<RulesDto>('/api/rules');
  const fleet = groups.find((group) => group.name === 'fleet');
  expect(fleet).toMatchObject({ intervalMs: 2000, limit: 40, version: 1 });
  const id = fleet?.rules[0]?.id ?? '';
  await checkRules((await product.get<{ yaml: string }>(`/api/rules/${id}/yaml`)).yaml);
  await eventually('it is recorded', async () => {
    const { data } = await product.get<{ data: { result: { value: [number, string] }[] } }>(
      '/api/v1/query?query=fleet:nodes_up:sum',
    );
    return Number(data.result[0]?.value[1] ?? 0) > 0;
  });
  await openPage(page, `${product.url}/rules`);
  await expect(page.locator('[data-group="fleet"]')).toContainText('every 2\u00a0s · max 40 per rule');

  await page.locator('[data-group="fleet"] .head button').press('Enter');
  await dialog.getByLabel(/^Max alerts or series/).fill('50');
  await page.keyboard.press('Enter');
  await expect(page.locator('[data-group="fleet"]')).toContainText('max 50 per rule');
  await page.locator('[data-group="fleet"] .head button').press('Enter');
  await dialog.getByRole('button', { name: 'version 2', exact: true }).press('Enter');
  await expect(dialog.getByTestId('diff')).toContainText('− limit: 40');
  await expect(dialog.getByTestId('diff')).toContainText('+ limit: 50');
  await dialog.getByRole('button', { name: 'Restore: version 1' }).press('Enter');
  await expect(page.locator('[data-group="fleet"]')).toContainText('max 40 per rule');
  const { versions } = await product.get<RuleGroupVersionsDto>('/api/rules/groups/fleet/versions');
  expect(versions.map((one) => [one.version, one.change, one.actor, one.settings.limit])).toEqual([
    [3, 'restored', 'local', 40],
    [2, 'edited', 'local', 50],
    [1, 'created', 'local', 40],
  ]);

  await page.locator('[data-group="fleet"]').getByRole('link', { name: 'fleet:nodes_up:sum' }).press('Enter');
  await page.getByRole('button', { name: 'Delete' }).press('Enter');
  await expect(page).toHaveURL(`${product.url}/rules`);
  await expect(page.getByText('fleet:nodes_up:sum', { exact: true })).toHaveCount(0);
});

test('by keyboard, unit tests are written next to the rule, run against the content of the editor, and saved in its history', async ({
  page,
}) => {
  const rule = await product.change<RuleDto>('POST /api/rules', {
    group: 'own',
    name: 'NodeGone',
    expr: 'quorate_node_state == 1',
    labels: { severity: 'warning' },
  });
  await openPage(page, `${product.url}/rules/${rule.id}`);
  await page.getByRole('tab', { name: 'Rule' }).press('ArrowRight');
  await expect(page.getByRole('tab', { name: 'Tests' })).toBeFocused();
  await page.getByRole('button', { name: 'Insert an example' }).press('Enter');
  await expect(page.getByTestId('tests-passed')).toHaveText('1 of 1 test passed');

  const field = page.getByRole('textbox', { name: 'Tests' });
  const example = await field.inputValue();
  await field.fill(example.replace('{ node: a', '{ node: b'));
  await expect(page.getByTestId('tests-passed')).toHaveText('0 of 1 test passed');
  await expect(page.getByTestId('test-failure')).toContainText('Alert NodeGone at 1m');
  await expect(page.getByTestId('test-failure').locator('pre').first()).toContainText('node="b"');
  await expect(page.getByTestId('test-failure').locator('pre').last()).toContainText('node="a"');
  await field.fill(example.replace('0x5 1x10', '0x5 one'));
  await expect(page.getByTestId('tests-error')).toContainText('"one" isn’t a valid value');
  await page.getByTestId('tests-error').getByRole('button').press('Enter');
  await expect(field).toBeFocused();
  await expect(page.getByRole('button', { name: 'Review and save' })).toBeDisabled();
  await field.fill(example);
  await expect(page.getByTestId('tests-passed')).toHaveText('1 of 1 test passed');
  await page.keyboard.press('ControlOrMeta+s');
  await expect(page.getByTestId('diff')).toContainText('NodeGone on an example');
  await page.getByRole('button', { name: 'Save', exact: true }).press('Enter');
  await expect(page.getByText('version 2', { exact: true })).toBeVisible();
  expect((await product.get<RuleDto>(`/api/rules/${rule.id}`)).tests).toBe(example);
  if (existsSync('/usr/bin/promtool')) {
    await writeFile(
      path.join(product.dataDir, 'rules.yml'),
      (await product.get<{ yaml: string }>(`/api/rules/${rule.id}/yaml`)).yaml,
    );
    await writeFile(path.join(product.dataDir, 'tests.yml'), example);
    execFileSync('/usr/bin/promtool', ['test', 'rules', 'tests.yml'], { cwd: product.dataDir });
  }
  await page.getByRole('tab', { name: 'History' }).click();
  await page.getByRole('button', { name: 'version 2', exact: true }).press('Enter');
  await expect(page.getByTestId('diff')).toContainText('NodeGone on an example');

  await openPage(page, `${product.url}/rules/ready-QuorumLost`);
  await page.getByRole('tab', { name: 'Tests' }).click();
  await expect(page.getByTestId('ready-tests')).toContainText('alertname: QuorumLost');
  await expect(page.getByTestId('tests-passed')).toHaveText('1 of 1 test passed');
  await expect(page.getByRole('textbox', { name: 'Tests' })).toHaveCount(0);
});

for (const [theme, width, lang] of [
  ['light', 1440, 'zh'],
  ['dark', 390, 'en'],
] as const)
  test(`every tab, the group and the past view of a rule: no serious axe findings or sideways scroll: ${theme}, ${width} px, ${lang}`, async ({
    browser,
  }) => {
    const context = await browser.newContext({ viewport: { width, height: 900 } });
    await context.addCookies([
      { name: 'theme', value: theme, url: product.url },
      { name: 'lang', value: lang, url: product.url },
    ]);
    const tests = `tests: [{alert_rule_test: [{alertname: A, exp_alerts: [{exp_labels: {some_label_that_is_long: and_a_value_that_is_longer}}]}]}]`;
    const rule = await product.change<RuleDto>('POST /api/rules', {
      group: 'own',
      name: 'A',
      expr: 'up == 0',
      tests,
    });
    const page = await context.newPage();
    const checkPage = async (what: string): Promise<void> => {
      await expect(page.locator('.skeleton'), what).toHaveCount(0);
      expect(await seriousFaultsOf(page), what).toEqual([]);
      await expect
        .poll(() => page.evaluate(() => document.documentElement.scrollWidth - innerWidth), {
          message: what,
        })
        .toBeLessThanOrEqual(0);
    };
    await openPage(page, `${product.url}/rules/${rule.id}`);
    for (const tab of ['rule', 'tests', 'yaml', 'history']) {
      await page.locator(`#tab-${tab}`).click();
      if (tab === 'tests') await expect(page.getByTestId('test-failure')).toBeVisible();
      await checkPage(tab);
    }
    await openPage(page, `${product.url}/rules`);
    const { version } = await product.get<RuleGroupDto>('/api/rules/groups/own');
    await product.change('PUT /api/rules/groups/own', { intervalMs: 5000 + version * 1000 }, version);
    await page.reload();
    await untilAlive(page);
    await page.locator('[data-group="own"] .head button').click();
    await page.getByRole('dialog').locator('ol button').first().click();
    await expect(page.getByRole('dialog').getByTestId('diff')).toBeVisible();
    await checkPage('group');
    await openPage(page, `${product.url}/rules?at=${rule.changedAt}`);
    await expect(page.locator('h1')).toContainText(lang === 'zh' ? '条规则' : 'rules');
    await checkPage('past');
    await context.close();
  });

test('a past time shows the rules that were active then', async ({ page }) => {
  const before = new Date().toISOString();
  const draft = { group: 'then', name: 'Then', expr: 'up == 0', forMs: 60_000 };
  const made = await product.change<RuleDto>('POST /api/rules', draft);
  await product.change('PUT /api/rules/groups/then', { intervalMs: 30_000 }, 0);
  const between = await eventually('a millisecond passes', () => {
    const now = new Date().toISOString();
    return now > (made.changedAt ?? '') ? now : null;
  });
  await eventually('another one', () => new Date().toISOString() > between);
  await product.change(`PUT /api/rules/${made.id}`, { ...draft, expr: 'up == 2' }, 1);
  await openPage(page, `${product.url}/rules/${made.id}?at=${between}`);
  await expect(page.locator('.cm-content')).toContainText('up == 0');
  await expect(page.getByText('version 1', { exact: true })).toBeVisible();
  await unfold(page, 'More options');
  await expect(page.getByTestId('group-settings')).toContainText('every 30\u00a0s');
  await expect(page.getByRole('button', { name: /Review and save|Delete|Disable/ })).toHaveCount(0);
  await page.getByRole('tab', { name: 'YAML' }).click();
  await expect(page.getByTestId('yaml')).toContainText('expr: up == 0');
  await openPage(page, `${product.url}/rules?at=${between}`);
  await expect(page.locator('h1')).toContainText(/\d+ rules, \d+ firing/);
  await expect(page.locator('[data-rule="Then"]')).toContainText('waiting for first evaluation');
  await expect(page.locator('[data-rule="Then"]')).toContainText('up equal to 0');
  await page.keyboard.press('.');
  await expect(page.locator('[data-rule="Then"]')).toContainText('up equal to 2');
  await openPage(page, `${product.url}/rules/${made.id}?at=${before}`);
  await expect(page.locator('h1')).toHaveText('Rule not found.');
});

test('a deleted rule can be restored with Undo', async ({ page }) => {
  const rule = await product.change<RuleDto>('POST /api/rules', {
    group: 'mine',
    name: 'Precious',
    expr: 'quorate_cluster_contested == 1',
    labels: { severity: 'warning' },
  });
  await openPage(page, `${product.url}/rules/${rule.id}`);
  await page.getByRole('button', { name: 'Delete' }).click();
  await expect(page).toHaveURL(`${product.url}/rules`);
  await expect(page.getByRole('link', { name: 'Precious' })).toHaveCount(0);
  await page.getByRole('button', { name: 'Undo' }).press('Enter');
  await expect(page).toHaveURL(`${product.url}/rules/${rule.id}`);
  await expect(page.getByRole('textbox', { name: 'Rule', exact: true })).toHaveValue('Precious');
});

test('by keyboard, imported rules are selected, disabled, moved, exported, deleted and brought back', async ({
  page,
}) => {
  await openPage(page, `${product.url}/rules`);
  await page.getByRole('button', { name: 'Import rules' }).press('Enter');
  const rules = ['One', 'Two', 'Three'].map((name) => ({ alert: `Bulk${name}`, expr: 'vector(0) > 1' }));
  await page.getByLabel('YAML').fill(JSON.stringify({ groups: [{ name: 'many', rules }] }));
  await expect(page.getByTestId('import-preview')).toContainText('3 new, 0 changed, 0 unchanged.');
  await page.getByRole('button', { name: 'Import', exact: true }).press('Enter');
  const rows = page.locator('tr[data-rule^=Bulk]');
  await expect(rows).toHaveCount(3);
  const press = async (...keys: string[]): Promise<void> => {
    for (const key of keys) await page.keyboard.press(key);
  };
  await page.getByRole('link', { name: 'BulkOne' }).focus();
  await press('x', 'j', 'x', 'Shift+D');
  await expect(rows.filter({ hasText: 'disabled' })).toHaveText([/BulkOne/, /BulkTwo/]);
  await press('j', 'x');
  await expect(page.getByText('3 selected')).toBeVisible();
  expect(await seriousFaultsOf(page)).toEqual([]);
  await press('Shift+M');
  await page.getByLabel('Folder (optional)').fill('Team');
  await press('Enter');
  await expect(page.getByRole('heading', { name: 'Team / many' })).toBeVisible();
  const [download] = await Promise.all([page.waitForEvent('download'), press('Shift+X')]);
  expect((await readFile(await download.path(), 'utf8')).match(/Bulk\w+/g)).toEqual(['BulkThree']);
  await press('Delete');
  await expect(rows).toHaveCount(0);
  await press('u');
  await expect(rows).toHaveCount(3);
  await press('Delete');
  await expect(rows).toHaveCount(0);
});

test('an objective is created without PromQL, and says how little of its window it has observed', async ({
  page,
}) => {
  await openPage(page, `${product.url}/rules/objectives`);
  await page.getByRole('button', { name: 'New objective' }).press('Enter');
  await page.getByLabel('Name', { exact: true }).fill('Nodes are up');
  await expect(page.getByText(/Good right now: \d+/)).toBeVisible();
  await page.keyboard.press('Enter');
  const row = page.locator('[data-objective="Nodes are up"]');
  await expect(row).toContainText(/no data|so far/);
  await expect(row).toContainText('Attained in the observed time');
  expect(await seriousFaultsOf(page)).toEqual([]);
  await row.getByRole('button', { name: 'Edit' }).press('Enter');
  await page.getByRole('button', { name: 'Delete' }).press('Enter');
  await expect(page.getByRole('heading', { name: 'No objectives yet.' })).toBeVisible();
});
