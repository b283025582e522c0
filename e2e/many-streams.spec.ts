import { eventually } from '#bench/harness/wait.ts';
import type { EventsDto } from '#lib/events/api/schema.ts';

import { leaveWorkerOut, openPage } from './open-page.ts';
import { expect, test } from './sample.ts';

const MAX_STREAMS = 200;

test('when the limit of live streams is reached, a page says that it has no live updates, and goes live once there is room', async ({
  page,
  sample,
}) => {
  const openStream = () => fetch(`${sample.url}/api/stream?scope=overview`);
  // Node.js closes a response that nothing refers to. The page of an earlier test may hold a stream a little longer.
  const streams = await Promise.all(
    Array.from({ length: MAX_STREAMS }, () =>
      eventually('there is room for a stream', async () => {
        const response = await openStream();
        return response.ok && response;
      }),
    ),
  );
  expect((await openStream()).status).toBe(503);
  await leaveWorkerOut(page);
  await page.clock.install();
  await openPage(page, sample.url);
  await expect(page.getByTestId('snapshot-age')).toHaveText(/^no live updates since .*, trying again$/);
  await Promise.all(streams.map(async ({ body }) => body?.cancel()));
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
