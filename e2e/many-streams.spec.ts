import type { Page } from '@playwright/test';

import { eventually } from '#bench/harness/wait.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

import { openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

const MAX_STREAMS = 200;

/** Makes each tab open its own stream, so that the test can control it. */
const leaveWorkerOut = (page: Page) =>
  page.addInitScript(() => Reflect.deleteProperty(globalThis, 'SharedWorker'));

test('when the limit of live streams is reached, a page says that it has no live updates, and goes live once there is room', async ({
  page,
  sample,
}) => {
  const leaving = new AbortController();
  const openStream = () => fetch(`${sample.url}/api/stream?scope=overview`, { signal: leaving.signal });
  await Promise.all(Array.from({ length: MAX_STREAMS }, openStream));
  expect((await openStream()).status).toBe(503);
  await leaveWorkerOut(page);
  await page.clock.install();
  await openPage(page, sample.url);
  await expect(page.getByTestId('snapshot-age')).toHaveText(/^no live updates since .*, trying again$/);
  leaving.abort();
  await page.clock.runFor(10_000); // until it tries again
  await expect(page.getByTestId('snapshot-age')).toHaveText(/ ago$/);
});

test('the event list also contains events that happen while the live stream is still being opened', async ({
  page,
  sample,
}) => {
  await leaveWorkerOut(page);
  const { promise: opened, resolve: open } = Promise.withResolvers<undefined>();
  await page.route('**/api/stream?*', async (route) => {
    await opened;
    await route.continue();
  });
  const listed = page.waitForResponse((response) => response.url().includes('/api/events?'));
  await openPage(page, sample.url);
  await (await listed).finished();
  const from = new Date().toISOString();
  await sample.fault({ kind: 'kill', node: 'web-1' });
  await eventually('it is in the log', async () => {
    const { events } = await sample.get<EventsDto>(`/api/events?node=web-1&from=${from}`);
    return events.some((event) => event.kind === 'node.down');
  });
  open(undefined);
  await expect(page.getByTestId('events')).toContainText(/web-1 (?:is|has been) down/);
});
