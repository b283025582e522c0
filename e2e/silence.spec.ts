import { eventually } from '#bench/harness/wait.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';
import type { NodeDto } from '#lib/status/schema.ts';

import { openPage, openTab } from './open-page.ts';
import { expect, test } from './sample.ts';

/** The sample cluster's `max_silence`. */
const MAX_SILENCE_MS = 8000;

test('a stopped member is down; one that only the monitor can’t reach is not, and counts toward the margin', async ({
  page,
  sample,
}) => {
  const { leader, members } = await sample.kv();
  const [stopped = '', unreachable = ''] = members.flatMap(({ node }) => (node === leader?.node ? [] : node));
  const node = (id: string) => sample.get<NodeDto>(`/api/nodes/${id}`);
  const incarnation = await eventually(
    'its incarnation is read',
    async () => (await node(stopped)).incarnation.id,
  );
  const other = await page.context().newPage();
  await openPage(page, `${sample.url}/nodes/${stopped}`);
  await expect(page.getByTestId('verdict')).toContainText('is up');
  const scale = page.getByTestId('suspicion-scale');
  await expect(scale).toContainText(/on time.*usual heartbeat.*suspect.*8\ss.*down \(set by max_silence\)/);
  await openPage(other, `${sample.url}/nodes/${unreachable}`);

  const from = new Date();
  await sample.fault({ kind: 'partition', node: unreachable, peer: 'monitor', direction: 'both' });
  await sample.fault({ kind: 'stop', node: stopped });
  await expect(other.getByTestId('verdict')).toContainText('but its peers or observers can');
  await expect(page.getByTestId('verdict')).toContainText('is down');
  const { certainty, phi, suspicion } = await node(stopped);
  expect(certainty.kind).toBe('inferred');
  expect(phi, 'its curve has reached the line').toBeGreaterThanOrEqual(suspicion.limits?.downPhi ?? Infinity);
  await expect(scale.locator('[data-share]')).toHaveAttribute('data-share', '1.00');
  await expect(page.getByTestId('lede')).toContainText('the process doesn’t respond');
  await page.getByRole('button', { name: 'How suspicion works' }).click();
  await expect(page.getByRole('dialog')).toContainText('at φ 3, one in 1,000');

  await eventually('it has been silent for longer than the other one', async () => {
    const { suspicion, state } = await node(unreachable);
    expect(state).not.toBe('down');
    return (suspicion.silentMs ?? 0) > MAX_SILENCE_MS + 1000;
  });
  expect((await sample.kv()).quorum?.margin.optimistic, 'four of five are alive').toBe(1);
  await openPage(other, `${sample.url}/topology?cluster=kv&node=${unreachable}`);
  await expect(other.getByTestId('side-panel')).toContainText('but its peers or observers can');
  const row = other.locator(`tr[data-node="${unreachable}"]`);
  await expect(row).toContainText(/silent [\d.]+\s.* · φ \d/);
  await expect(row.locator('[data-share]')).toHaveAttribute('data-share', '0.97');

  await sample.healAll();
  await sample.healthy();
  const { events } = await sample.get<EventsDto>(`/api/events?limit=500&from=${from.toISOString()}`);
  const kinds = events.filter((event) => event.node === stopped).map(({ kind }) => kind);
  expect(kinds).toEqual(expect.arrayContaining(['node.suspect', 'node.down']));
  // On a busy machine, its peers may hear it again well before the monitor does. Then it is suspect in between.
  expect(kinds.slice(0, kinds.indexOf('node.down')).join()).toMatch(/node\.(recovering|cleared)/);
  expect(kinds).not.toContain('node.restarted');
  expect((await node(stopped)).incarnation.id).toBe(incarnation);
});

test('a one-way broken link between two members is drawn with its direction', async ({ page, sample }) => {
  const { leader, members } = await sample.kv();
  const [a = '', b = ''] = members.flatMap(({ node }) => (node === leader?.node ? [] : node));
  await openPage(page, `${sample.url}/topology?cluster=kv`);
  await sample.fault({ kind: 'partition', node: a, peer: b, direction: 'to' });
  await expect(page.getByTestId('map')).toHaveAttribute('data-cuts', `${a}>${b}`);
  await openTab(page, 'Network');
  await expect(page.getByTestId('abnormal-links')).toContainText(`${a} → ${b}`);
  await expect(page.getByTestId('abnormal-links').locator('tbody tr')).toHaveCount(1);
  await sample.healAll();
});
