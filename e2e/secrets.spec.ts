import { lstatSync } from 'node:fs';
import { mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import path from 'node:path';

import { eventually } from '#bench/harness/wait.ts';
import type { ReceiverDto } from '#lib/alerting/receivers/api/schema.ts';
import { serveWebhook } from '#lib/engine/testdata/servers.ts';

import { faultsOf } from './accessibility.ts';
import { openPage } from './open-page.ts';
import { expect, startSample, test } from './sample.ts';

test('in the form, the stored part of a URL can be kept or replaced as a whole, by keyboard', async ({
  page,
  sample,
}) => {
  const hook = await serveWebhook(() => 503);
  const shown = `http://${hook.address}/<secret>`;
  const { id } = await sample.change<ReceiverDto>('POST /api/receivers', {
    name: 'pager',
    url: `http://${hook.address}/services/first`,
  });
  const form = page.getByRole('dialog');
  const field = form.getByLabel(/Webhook/);
  const isUsed = (url: string) =>
    eventually(`${url} is used`, () => hook.received.some((one) => one.url === url));
  for (const [lang, theme, edit] of [
    ['zh', 'dark', '编辑 pager'],
    ['en', 'light', 'Edit pager'],
  ] as const) {
    await page.context().addCookies([
      { name: 'lang', value: lang, url: sample.url },
      { name: 'theme', value: theme, url: sample.url },
    ]);
    await openPage(page, `${sample.url}/settings/notifications`);
    await page.getByRole('button', { name: edit }).click();
    await expect(field).toHaveValue(shown);
    await expect(field).not.toBeEditable();
    await expect(field).toHaveAccessibleDescription(/host|主机/);
    expect(await faultsOf(page, '[role=dialog]')).toEqual([]);
  }
  await form.getByRole('button', { name: 'Send test', exact: true }).click();
  await isUsed('/services/first');
  await expect(form.getByRole('status')).toContainText('503');

  await field.press('Tab');
  await page.keyboard.press('Enter');
  await expect(field).toBeFocused();
  await expect(field).toHaveValue('');
  await form.getByRole('button', { name: 'Keep the stored one' }).click();
  await expect(field).toHaveValue(shown);
  await expect(field).not.toBeEditable();
  await form.getByRole('button', { name: 'Replace' }).click();
  await expect(field).toBeFocused();
  await page.keyboard.type(`http://${hook.address}/services/second`);
  await page.keyboard.press('Enter');
  await expect(form).toHaveCount(0);
  await expect(page.locator('[data-receiver="pager"]')).toContainText(shown);
  await page.getByRole('button', { name: 'Send test pager' }).click();
  await isUsed('/services/second');

  await sample.change(`DELETE /api/receivers/${id}`);
  await hook.stop();
});

/** Files in a folder that other users can access, with their modes. */
const openTo = async (folder: string): Promise<string[]> =>
  ['.', ...(await readdir(folder, { recursive: true }))].flatMap((name) => {
    const mode = lstatSync(path.join(folder, name), { throwIfNoEntry: false })?.mode ?? 0; // files may vanish
    return (mode & 0o077) === 0 ? [] : `${name} ${(mode & 0o777).toString(8)}`;
  });

test('only its owner can access the data folder, whatever the umask and its earlier permissions', async () => {
  const parent = await mkdtemp(path.join(tmpdir(), 'quorate-'));
  const dataDir = path.join(parent, 'data');
  const umask = process.umask(0o022);
  try {
    await mkdir(dataDir);
    await writeFile(path.join(dataDir, 'watched.json'), '[]');
    expect(await openTo(dataDir)).toEqual(['. 755', 'watched.json 644']);
    const sample = await startSample({ dataDir, config: 'global: {}\n' });
    await sample.healthy();
    expect(await readdir(dataDir)).toContain('sample');
    expect(await openTo(dataDir), 'the file of the user stays as it is').toEqual(['quorate.yml 644']);
    expect(sample.output().split('other users')).toHaveLength(2);
    await sample.stop();
  } finally {
    process.umask(umask);
    await rm(parent, { recursive: true, force: true, maxRetries: 5 });
  }
});
