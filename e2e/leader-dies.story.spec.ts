import { expect, test } from '@playwright/test';
import type { Page } from '@playwright/test';

import { eventually } from '#bench/harness/wait.ts';
import type { AlertsDto } from '#lib/alerting/api/schema.ts';
import { outage } from '#lib/engine/testdata/outage.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { IncidentsDto } from '#lib/incidents/api/schema.ts';
import type { ClusterDto, NodeDto } from '#lib/status/schema.ts';

import { seriousFaultsOf } from './accessibility.ts';
import { openPage, openTab } from './open-page.ts';
import { startSample } from './sample.ts';
import type { Sample } from './sample.ts';

let sample: Sample;
test.beforeAll(async () => {
  sample = await startSample({ history: outage });
});
test.afterAll(async () => {
  expect(await sample.stop()).toBe(0);
});

const listed = async (state: string) =>
  (await sample.get<IncidentsDto>(`/api/incidents?state=${state}`)).incidents;
const alertRow = (page: Page, name: string) =>
  page.getByTestId('alerts').locator('tr[data-row]', { hasText: name });

test('a closed incident can be found by keyboard, and keeps its cause, its owner and its history', async ({
  page,
}) => {
  await sample.healthy();
  await openPage(page, sample.url);
  await page.keyboard.press('g');
  await page.keyboard.press('i');
  await expect(page.getByTestId('verdict')).toHaveText('No open incidents.');
  await page.keyboard.press('/');
  await page.keyboard.type('o-1 ann');
  await expect(page).toHaveURL(/q=/);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('incidents').locator('tbody tr')).toHaveCount(1);
  await page.keyboard.press('j');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/\/incidents\/1$/);
  await expect(page.getByTestId('verdict')).toHaveText(/^orders (had an outage|was degraded)/);
  await expect(page.getByTestId('lede')).toContainText('o-1 went down (connection refused) at');
  await expect(page.getByTestId('lede')).toContainText('Everything recovered at');
  await expect(page.getByTestId('owner')).toHaveText('Ann');
  await expect(page.getByTestId('history')).toContainText('o-1 is down');
  await expect(page.getByRole('button', { name: /Assign to me|Unassign/ })).toHaveCount(0);
});

test.describe('when the leader is killed', () => {
  /** Pages that were open at that time. */
  let overview: Page;
  let consensus: Page;
  let alerts: Page;
  let before: ClusterDto;
  let terms: number;
  /** The leader that is killed. */
  let old: string;
  const killedAt = { from: '' };

  test.beforeAll(async ({ browser }) => {
    before = await sample.healthy();
    old = before.leader?.node ?? '';
    const context = await browser.newContext({ viewport: { width: 1440, height: 900 } });
    [overview, consensus, alerts] = [
      await context.newPage(),
      await context.newPage(),
      await context.newPage(),
    ];
    await openPage(overview, sample.url);
    await openPage(consensus, `${sample.url}/clusters/kv?tab=history`);
    await openPage(alerts, `${sample.url}/alerts`);
    await expect(consensus.getByTestId('leadership')).toContainText(
      new RegExp(`^${old} is the leader \\(term \\d+\\), recognized by 5 of 5 members\\.`),
    );
    terms = Number(await consensus.getByTestId('term-ruler').getAttribute('data-terms'));
    await expect(overview.getByTestId('leader-kv')).toContainText(old);
    await expect(overview.getByTestId('margin-kv')).toHaveText('2');

    killedAt.from = new Date().toISOString();
    await overview.getByRole('button', { name: 'Break something' }).click();
    await overview.getByRole('button', { name: `Kill ${old}` }).click();
    await overview.keyboard.press('Escape');
  });
  test.afterAll(() => overview.context().close());

  test('the overview shows the next leader with its term, a smaller margin, and what happened', async () => {
    await expect(overview.getByTestId('margin-kv')).toHaveText('1');
    await expect(overview.getByTestId('leader-kv')).not.toContainText(old);
    await expect(overview.getByTestId('leader-kv')).toContainText(/kv-\d.*term \d/);
    const story = overview.getByTestId('events').locator('[data-incident]', { hasText: old });
    await story.getByRole('button').click();
    for (const text of [
      `${old} is down`,
      `lost its leader ${old}`,
      'became leader of kv',
      'can now tolerate 1 failure',
    ])
      await expect(story).toContainText(text);
    const lanes = overview.getByTestId('change-lanes');
    await expect(lanes.locator('[data-lane="state"] [data-word="down"]')).toHaveCount(2); // one is two hours old
    await expect(lanes.locator('[data-lane="alert"] [data-word="warning"]')).not.toHaveCount(0);
    for (const mark of ['leader.elected', 'fault.injected'])
      await expect(lanes.locator(`[data-mark="${mark}"]`)).not.toHaveCount(0);

    const after = await sample.kv();
    expect(Number(after.leader?.term?.text)).toBeGreaterThan(Number(before.leader?.term?.text));
    const node = await sample.get<NodeDto>(`/api/nodes/${old}`);
    expect([node.state, node.certainty.kind]).toEqual(['down', 'certain']);
    const { events } = await sample.get<EventsDto>(`/api/events?limit=500&from=${killedAt.from}`);
    expect(events.map(({ kind }) => kind)).toEqual(
      expect.arrayContaining(['node.down', 'leader.lost', 'leader.elected', 'margin.changed']),
    );
  });

  test('on the page of the cluster, its bar ends, the next leader’s begins, the ruler gains a term, and it is listed first', async () => {
    await expect(consensus.getByTestId('verdict')).toHaveText('kv is degraded but working.');
    const leadership = consensus.getByTestId('leadership');
    await expect(leadership).toContainText(/kv-\d is the leader \(term \d+\), recognized by 4 of 5/);
    await expect(consensus.getByTestId('lede')).toContainText(`${old} has been down since`);
    const { leader } = await sample.kv();
    const lanes = consensus.getByTestId('role-lanes');
    // On a busy machine, a member may have led before, or have a gap in its bar.
    for (const each of [before.leader, leader])
      await expect(lanes.locator(`[data-lane="${each?.node}"] [data-claim="leader"]`).last()).toHaveAttribute(
        'data-term',
        each?.term?.text ?? '',
      );
    await expect(lanes.locator('[data-note="down"]').last()).toBeAttached();
    await expect
      .poll(async () => Number(await consensus.getByTestId('term-ruler').getAttribute('data-terms')))
      .toBeGreaterThan(terms);
    await expect(leadership).toContainText(
      `Previous leader: ${old} (term ${before.leader?.term?.text ?? ''})`,
    );
    await expect(leadership).toContainText('At most one leader per term.');

    await openTab(consensus, 'Status');
    for (const [fact, says] of [
      ['leader', `${leader?.node}`],
      ['margin', '1 failure'],
      ['writes', 'Working'],
      ['summary', `Restart ${old}`],
      ['members', 'Already down'],
    ] as const) {
      await expect(consensus.getByTestId(fact)).toContainText(says);
      await expect(consensus.getByTestId(fact)).toBeInViewport({ ratio: 0.99 });
    }

    await openTab(consensus, 'Replication');
    const rows = consensus.getByTestId('statements').locator('tr[data-member]');
    await expect(rows).toHaveCount(5);
    await expect(rows.first()).toHaveAttribute('data-member', old);
    await expect(rows.first()).toContainText('down');
    await expect(rows.nth(1)).toContainText('in agreement');
    await expect(consensus.locator(`[data-log="${old}"]`)).toHaveAttribute('data-stopped', 'true');
    await expect(consensus.locator(`[data-log="${old}"]`)).toContainText(/stopped at \d/);
  });

  test('its alert fires, and can be found, explained and opened by keyboard', async () => {
    const row = alertRow(alerts, 'NodeDown').filter({ hasText: old });
    await expect(row).toHaveAttribute('data-state', 'firing');
    await expect(row).toContainText('warning');
    await expect(alerts.getByTestId('verdict')).toContainText('1 warning');
    const link = alerts.getByRole('navigation').getByRole('link', { name: /^Alerts, \d+ firing/ });
    await expect(link).toBeVisible();

    await alerts.keyboard.press('/');
    await alerts.keyboard.type(`node="${old}" NodeDown`);
    await expect(alerts).toHaveURL(/q=node/);
    await expect(alerts.getByTestId('alerts').locator('tr[data-row]')).toHaveCount(1);
    await alerts.keyboard.press('Escape');
    await alerts.keyboard.press('j');
    await alerts.keyboard.press('e');
    await expect(alerts.getByTestId('explain')).not.toBeEmpty();
    await alerts.keyboard.press('Enter');
    await expect(alerts).toHaveURL(/alert=/);
    const detail = alerts.getByTestId('alert-detail').first();
    await expect(detail).toContainText('NodeDown');
    await expect(detail.getByTestId('transitions').locator('li').first()).toBeVisible();
    const rule = detail.getByRole('link', { name: 'View rule NodeDown' });
    await expect(rule).toHaveAttribute('href', /^\/rules\/.+/);
    expect(await seriousFaultsOf(alerts)).toEqual([]);
    await alerts.keyboard.press('Enter');
    await expect(alerts.getByTestId('alert-detail')).toHaveCount(0);

    const bands = alerts.getByTestId('bands');
    await expect(bands.locator('[data-lane] [data-word="warning"]').first()).toBeAttached();
    for (const mark of ['leader.elected', 'fault.injected'])
      await expect(bands.locator(`[data-mark="${mark}"]`).first()).toBeAttached();
    await bands.focus();
    await alerts.keyboard.press('End');
    await expect(bands).toHaveAttribute('aria-valuetext', /NodeDown/);

    await overview.getByTestId('firing-kv').getByRole('link').click();
    await expect(alertRow(overview, 'NodeDown')).toHaveCount(1);
  });

  test('one incident names it and lists its alerts, and can be taken and annotated', async () => {
    const page = overview;
    await openPage(page, sample.url);
    const main = page.getByRole('main');
    const link = main.getByRole('link', { name: /^Incident \d+$/ }).first();
    await link.click();
    await expect(page).toHaveURL(/\/incidents\/\d+$/);
    const id = page.url().split('/').at(-1) ?? '';
    await expect(page.getByTestId('verdict')).toHaveText('kv is degraded but working.');
    await expect(page.getByTestId('lede')).toContainText(`${old} has been down since`);
    await page.getByText('Evidence and other possible causes').click();
    await expect(page.getByTestId('hypothesis').first()).toContainText(`${old}: process crashed`);
    await expect(page.getByTestId('evidence')).toContainText(`${old} refuses connections`);
    await expect(page.getByTestId('incident-alerts')).toContainText('NodeDown');
    expect(await listed('open,ending')).toHaveLength(1);

    await page.getByRole('button', { name: 'Assign to me' }).click();
    await page.getByLabel('Your name').fill('Ann');
    await page.keyboard.press('Enter');
    await expect(page.getByTestId('owner')).toHaveText('Ann');
    await page.getByRole('button', { name: 'Unassign' }).click();
    await expect(page.getByTestId('owner')).toBeHidden();
    await page.getByRole('button', { name: 'Assign to me' }).click();
    await expect(page.getByTestId('owner')).toHaveText('Ann'); // the name is remembered

    await page.getByRole('button', { name: 'Add note' }).click();
    await page.getByLabel('Note', { exact: true }).fill('Looking at host-b');
    await page.getByRole('button', { name: 'Save note' }).click();
    const story = page.getByTestId('history');
    await expect(story).toContainText('Looking at host-b by Ann');
    await expect(story.locator('[data-kind="member.statement"]')).toHaveCount(0);
    await page.getByText(/^All events/).click();
    await expect(
      page.getByTestId('all-events').locator('[data-kind="member.statement"]').first(),
    ).toBeVisible();
    await page.getByRole('button', { name: 'Export' }).click();
    await expect(page.getByTestId('markdown')).toHaveValue(/# Incident \d+[^]*Looking at host-b \(Ann\)/);
    await page.keyboard.press('Escape');

    await openPage(alerts, `${sample.url}/alerts`);
    const group = alerts.getByTestId('alerts').locator(`[data-group="${id}"]`);
    await expect(group.locator('tr.group')).toContainText('kv is degraded but working.');
    await expect(group.locator('tr.group')).toContainText('Ann');
    await expect(group.locator('tr[data-row]', { hasText: 'NodeDown' })).toContainText(old);
  });

  test('once it is back, the pages say so', async () => {
    await sample.healAll();
    await sample.healthy();
    await expect(consensus.getByTestId('statements').getByText('in agreement')).toHaveCount(5);
    await expect(consensus.locator(`[data-log="${old}"][data-stopped]`)).toHaveCount(0);
    await eventually('its alert is resolved', async () =>
      (await sample.get<AlertsDto>('/api/alerts')).alerts.every(({ rule }) => rule !== 'NodeDown'),
    );
    await expect(alertRow(alerts, 'NodeDown')).toHaveCount(0);
    await expect(alerts.getByTestId('bands-table')).toContainText('NodeDown');
    await expect(overview.getByTestId('lede')).toContainText(`${old} went down`);
    // The incident may have closed by now.
    await expect(overview.getByTestId('lede')).toContainText(/Everything (has recovered since|recovered at)/);
  });
});
