import { scaleLinear } from 'd3-scale';

import type { EmbedOptions } from '#lib/embeds/api/options.ts';
import type { Band, Tone } from '#lib/model/state-shapes.ts';
import { shapeOf } from '#lib/model/state-shapes.ts';
import { toMarkup } from '#lib/model/strings/markup.ts';
import { shortMixedNames, shortNames } from '#lib/model/strings/short-names.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Chart, Row, Section } from './sections.ts';
import { zonedText } from './zoned-text.ts';

/** Lays out the image of a panel as SVG. Lengths are CSS pixels. */

/** The colors of `app/tokens.css`. */
const PALETTES = {
  light: {
    ground: '#ffffff',
    ink: '#0b1220',
    note: '#626c7a',
    line: '#e6e9ee',
    edge: '#cdd3db',
    ok: '#329be3',
    suspect: '#c47d12',
    down: '#95030b',
    unknown: '#6c6d71',
    maintenance: '#1e1470',
    strong: '#1c2b4a',
    faint: '#8292aa',
    series: ['#2447d6', '#12946f', '#d45fb0', '#b36a00', '#232a36', '#7f93a8'],
  },
  dark: {
    ground: '#0b1220',
    ink: '#e9eef6',
    note: '#8a97a9',
    line: '#1b2536',
    edge: '#2a364a',
    ok: '#56b1f2',
    suspect: '#f0c81a',
    down: '#d32918',
    unknown: '#56646f',
    maintenance: '#ae8efb',
    strong: '#d7e0ee',
    faint: '#61728c',
    series: ['#6f88fe', '#4cc8a0', '#d9549b', '#e8993a', '#ecedee', '#6b7a89'],
  },
} as const;

/** The look of an image, and the time range that it shows. */
export interface Canvas extends Pick<EmbedOptions, 'timeZone' | 'isTransparent' | 'hasHeader'> {
  readonly width: number;
  readonly theme: keyof typeof PALETTES;
  readonly from: Ms;
  readonly to: Ms;
  /** Lines at the bottom. */
  readonly footer: readonly string[];
}

const PADDING = 16;
const ROW = 28;
const STRIP = 18;
const PLOT = 150;
const MAX_SENTENCE_LINES = 8;
/** More of a text never fits. */
const MAX_CHARACTERS = 1000;

/** Chinese, Japanese and Korean, which the font Inter lacks. */
export const CJK = /[\u2e80-\ud7af\uf900-\ufaff\uff00-\uffef]/;
/** The fonts that servers usually have for them. If there is none of these, any other font with the characters is used. */
const CJK_FONTS =
  "'Noto Sans CJK SC','Source Han Sans SC','WenQuanYi Micro Hei','PingFang SC','Microsoft YaHei',Inter";

/** In em, a little more than in Inter, so that texts don't overlap. */
const advanceOf = (character: string): number =>
  CJK.test(character) || /[mwMW@%→…]/.test(character)
    ? 1
    : /[ilj.,:;' |]/.test(character)
      ? 0.3
      : /[A-Z\d=]/.test(character)
        ? 0.68
        : 0.58;
const widthOf = (text: string, size: number): number =>
  [...text].reduce((sum, each) => sum + advanceOf(each) * size, 0);

/** The longest start of a text that fits. */
const startOf = (text: string, size: number, width: number): string => {
  let used = 0;
  return Array.from(text.slice(0, MAX_CHARACTERS))
    .filter((each) => (used += advanceOf(each) * size) <= width)
    .join('');
};
const shortened = (text: string, size: number, width: number): string =>
  startOf(text, size, width + 0.01) === text ? text : `${startOf(text, size, width - size)}…`;

/** Breaks a text at spaces, or anywhere if there is none near the end of a line. */
const wrapped = (text: string, size: number, width: number, lines: number): string[] => {
  const start = startOf(text, size, width);
  if (start === text || lines === 1) return [shortened(text, size, width)];
  const space = start.lastIndexOf(' ');
  const end = space > start.length / 2 ? space : start.length;
  return [text.slice(0, end), ...wrapped(text.slice(end).trimStart(), size, width, lines - 1)];
};

/** States differ in shape, too. Each is 10 wide, around its center. */
const SHAPES: Readonly<Partial<Record<Tone, string>>> = {
  suspect: '<path d="M0-5L5.5 4.5h-11z"/>',
  down: '<rect x="-4.5" y="-4.5" width="9" height="9"/>',
  maintenance: '<path d="M0-5L5 0L0 5L-5 0z"/>',
  unknown: '<circle r="3.8" fill="none" stroke-width="1.5" stroke="currentColor"/>',
};

/** A panel as an SVG document. Its height follows from its content. */
export const drawSvg = (sections: readonly Section[], canvas: Canvas): string => {
  const { width, theme, from, to, footer, timeZone } = canvas;
  const colors = PALETTES[theme];
  const right = width - PADDING;
  const inner = right - PADDING;
  const parts: string[] = [];
  /** The top of what is drawn next. */
  let y = 0;

  const write = (
    text: string,
    x: number,
    baseline: number,
    size: number,
    style: { isNote?: boolean; isBold?: boolean; isRight?: boolean } = {},
  ): void => {
    const font = `font-family="${CJK.test(text) ? CJK_FONTS : 'Inter'}" font-size="${size}" font-weight="${style.isBold ? 600 : 400}"`;
    const content = toMarkup(text.toWellFormed().replaceAll(/\p{C}/gu, ' ')); // XML can't contain most of these
    parts.push(
      `<text x="${x}" y="${baseline}" ${font} fill="${style.isNote ? colors.note : colors.ink}" text-anchor="${style.isRight ? 'end' : 'start'}">${content}</text>`,
    );
  };
  const box = (x: number, top: number, wide: number, high: number, fill: string): void =>
    void parts.push(`<rect x="${x}" y="${top}" width="${wide}" height="${high}" fill="${fill}"/>`);
  const mark = (tone: Tone, center: number, scale: number): void =>
    void parts.push(
      `<g transform="translate(${PADDING + 6} ${center}) scale(${scale})" color="${colors[tone]}" fill="currentColor">${SHAPES[tone] ?? '<circle r="4.5"/>'}</g>`,
    );
  const timeScale = (left: number, end: number) => scaleLinear([from, to], [left, end]).clamp(true);

  const drawStrip = (bands: readonly Band[], left: number, end: number): void => {
    const x = timeScale(left, end);
    // Of the bands that look the same at this width, one is enough.
    const boxes = new Map(
      bands.map((band) => {
        const start = Math.min(end - 2, Math.round(x(band.from)));
        const wide = Math.max(2, Math.round(x(band.to)) - start);
        return [`${start} ${wide} ${band.state}`, { ...shapeOf(band.state), start, wide }];
      }),
    );
    for (const { start, wide, tone, height, style } of [...boxes.values()].toSorted(
      (a, b) => a.height - b.height,
    ))
      // What isn't solid on a page is pale here.
      box(
        start,
        y + (ROW + STRIP) / 2 - height * STRIP,
        wide,
        height * STRIP,
        colors[tone] + (style ? '66' : ''),
      );
  };

  const drawRows = (rows: readonly Row[]): void => {
    const widest = (texts: readonly string[]): number =>
      Math.max(0, ...texts.map((text) => widthOf(text, 13)));
    const whole = rows.map(({ name }) => name);
    const nameWidth = Math.min(inner * 0.35, widest(whole));
    const names = shortNames(
      whole,
      widest(whole) <= nameWidth ? Infinity : Math.floor(nameWidth / widthOf('n', 13)),
    );
    const stripValues = rows.flatMap(({ middle, value }) => (typeof middle === 'string' ? [] : value));
    const noteLeft = PADDING + 20 + nameWidth + 12;
    const notes = rows.flatMap(({ note }) => note ?? []);
    const noteWidth = Math.min(inner * 0.28, widest(notes.map(({ name, suffix }) => name + suffix)));
    const noteNames = shortMixedNames(
      notes.map(({ name }) => name),
      Math.floor((noteWidth - widest(notes.map(({ suffix }) => suffix))) / widthOf('n', 13)),
    );
    const left = noteLeft + noteWidth + (noteWidth > 0 ? 12 : 0);
    for (const { tone, name, note, middle, value } of rows) {
      const valueWidth = Math.min(inner * 0.45, widest(typeof middle === 'string' ? [value] : stripValues));
      const end = right - valueWidth - 12;
      box(PADDING, y, inner, 1, colors.line);
      mark(tone, y + 14, 1);
      write(shortened(names.get(name) ?? name, 13, nameWidth), PADDING + 20, y + 19, 13, { isBold: true });
      write(shortened(value, 13, valueWidth), right, y + 19, 13, { isRight: true });
      if (note !== undefined)
        write(
          shortened(`${noteNames.get(note.name) ?? ''}${note.suffix}`, 13, noteWidth),
          noteLeft,
          y + 19,
          13,
          { isNote: true },
        );
      if (end - left > 24)
        if (typeof middle === 'string')
          write(shortened(middle, 13, end - left), left, y + 19, 13, { isNote: true });
        else drawStrip(middle, left, end);
      y += ROW;
    }
  };

  const drawChart = ({ instants, lines }: Chart): void => {
    const all = lines.flatMap(({ values }) =>
      values.filter((value) => value !== null).filter(Number.isFinite),
    );
    const [low, high] = [Math.min(0, ...all), Math.max(0, ...all)];
    const scale = scaleLinear([low, high === low ? 1 : high], [y + PLOT, y + 6]).nice(4);
    const format = scale.tickFormat(4, Math.max(-low, high) >= 10_000 ? '~s' : '~f');
    const left = PADDING + Math.max(...scale.ticks(4).map((tick) => widthOf(format(tick), 11))) + 8;
    const x = timeScale(left, right);
    for (const tick of scale.ticks(4)) {
      box(left, Math.round(scale(tick)), right - left, 1, colors.line);
      write(format(tick), left - 8, scale(tick) + 4, 11, { isNote: true, isRight: true });
    }
    y += PLOT + 16;
    const timeText = (at: Ms): string =>
      zonedText(new Date(at).toISOString(), 'minute', timeZone).slice(5, 16);
    write(timeText(from), left, y, 11, { isNote: true });
    write(timeText(to), right, y, 11, { isNote: true, isRight: true });
    y += 6;
    for (const [i, { name, values }] of lines.entries()) {
      const dashes = i < colors.series.length ? '' : ' stroke-dasharray="4 4"';
      const stroke = `fill="none" stroke="${colors.series[i % colors.series.length]}" stroke-width="1.5" stroke-linecap="round" stroke-linejoin="round"${dashes}`;
      const steps = values.map((value, step) => {
        if (value === null || !Number.isFinite(value)) return '';
        const point = `${x(Date.parse(instants[step] ?? '')).toFixed(1)} ${scale(value).toFixed(1)}`;
        return Number.isFinite(values[step - 1]) ? `L${point}` : `M${point}h0.1`; // a single sample is a dot
      });
      parts.push(`<path d="${steps.join('')}" ${stroke}/><path d="M${PADDING} ${y + 9}h14" ${stroke}/>`);
      write(shortened(name, 12, inner - 22), PADDING + 22, y + 13, 12);
      y += 18;
    }
  };

  const drawNotes = (notes: readonly string[]): void => {
    for (const line of notes.flatMap((note) => wrapped(note, 11, inner, 2)))
      write(line, PADDING, (y += 16), 11, { isNote: true });
  };

  for (const { title, tone, sentence, rows = [], chart, notes = [] } of sections) {
    if (canvas.hasHeader) write(shortened(title, 13, inner), PADDING, y + 27, 13, { isBold: true });
    y += canvas.hasHeader ? 38 : 14;
    const indent = tone === null ? 0 : 22;
    if (tone !== null) mark(tone, y + 11, 1.3);
    for (const line of wrapped(sentence, 16, inner - indent, MAX_SENTENCE_LINES)) {
      write(line, PADDING + indent, y + 16, 16, { isBold: true });
      y += 22;
    }
    y += 10;
    drawRows(rows);
    if (chart !== undefined) drawChart(chart);
    drawNotes(notes);
  }
  y += 4;
  drawNotes(footer);
  const height = Math.ceil(y + 14);
  const ground = `<rect x="0.5" y="0.5" width="${width - 1}" height="${height - 1}" rx="8" fill="${colors.ground}" stroke="${colors.edge}"/>`;
  return `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}">
${canvas.isTransparent ? '' : ground}
${parts.join('\n')}
</svg>`;
};
