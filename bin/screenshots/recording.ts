import { writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

import type { Page } from '@playwright/test';
import sharp from 'sharp';

const FRAME_MS = 330;
const MAX_BYTES = 1_000_000;

/** Records a page as a GIF, at its true speed, for as long as `act` runs. @throws Error if that takes 1 MB or more */
export const record = async (page: Page, file: string, act: () => Promise<void>): Promise<void> => {
  const frames: Buffer[] = [];
  const delay: number[] = [];
  const acting = act().then(() => true);
  for (let isDone = false; !isDone;) {
    const startedAt = performance.now();
    const due = sleep(FRAME_MS, false);
    frames.push(await page.screenshot());
    isDone = await Promise.race([acting, due]);
    delay.push(Math.round(performance.now() - startedAt));
  }
  const gif = await sharp(frames, { join: { animated: true } })
    .gif({ delay, dither: 0, interFrameMaxError: 1 })
    .toBuffer();
  if (gif.length >= MAX_BYTES) throw new Error(`${file} would have ${gif.length} bytes; record less`);
  await writeFile(file, gif);
};
