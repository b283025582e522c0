import 'server-only';

import { fileURLToPath } from 'node:url';

import { renderAsync } from '@resvg/resvg-js';

import type { Lang } from '#lib/messages/lang.ts';
import { renderText } from '#lib/messages/render.ts';

import { imageSections } from './sections.ts';
import { CJK, drawSvg } from './svg.ts';
import type { Canvas } from './svg.ts';
import type { EmbedDto } from '../api/schema.ts';
import { zonedText } from './zoned-text.ts';

/** Image pixels per CSS pixel, for sharp text on dense screens. */
const SCALE = 2;

/** The font of the pages is in a format that resvg can't read. */
const fontFiles = (): string[] =>
  ['400Regular', '600SemiBold'].map((weight) =>
    fileURLToPath(import.meta.resolve(`@expo-google-fonts/inter/${weight}/Inter_${weight}.ttf`)),
  );

/** Draws outside of the main thread. Finding the server's fonts is slow, so they are used only if needed. */
const rasterize = async (svg: string, loadSystemFonts: boolean): Promise<Buffer> => {
  const font = { fontFiles: fontFiles(), loadSystemFonts, defaultFontFamily: 'Inter' };
  return (await renderAsync(svg, { font, fitTo: { mode: 'zoom', value: SCALE }, logLevel: 'off' })).asPng();
};

/** Without a font, all Chinese characters look the same. */
const findsChinese = async (): Promise<boolean> => {
  const draw = (text: string): Promise<Buffer> =>
    rasterize(
      `<svg xmlns="http://www.w3.org/2000/svg" width="20" height="20"><text y="16" font-family="Inter" font-size="16">${text}</text></svg>`,
      true,
    );
  return !(await draw('集')).equals(await draw('群'));
};
let hasChinese: Promise<boolean> | null = null;

/** The language of an image: English instead of Chinese if the server has no font for it. */
export const drawableLang = async (wanted: Lang): Promise<Lang> =>
  wanted === 'zh' && !(await (hasChinese ??= findsChinese())) ? 'en' : wanted;

/** A panel as a PNG file, which says when it was drawn. @throws Problem for a chart of histograms */
export const drawPng = (
  data: EmbedDto,
  lang: Lang,
  look: Omit<Canvas, 'from' | 'to' | 'footer'>,
  drawnAt: string,
): Promise<Buffer> => {
  const { at, past, rangeMs } = data;
  const texts = [
    ...(past ? [{ code: 'embed.at', params: { day: zonedText(at, 'second', look.timeZone) } }] : []),
    { code: past ? 'embed.range-past' : 'embed.range', params: { rangeMs } },
    { code: 'embed.image.drawn', params: { time: zonedText(drawnAt, 'second', look.timeZone) } },
  ].map((text) => renderText(text, lang));
  const footer = look.width < (past ? 640 : 360) ? texts : [texts.join(' · ')];
  const to = Date.parse(at);
  const svg = drawSvg(imageSections(data, lang, look.timeZone), { ...look, from: to - rangeMs, to, footer });
  return rasterize(svg, CJK.test(svg));
};
