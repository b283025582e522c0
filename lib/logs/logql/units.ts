import { GO_UNITS, parseGoNanoseconds } from '#lib/model/units/go-duration.ts';

const DAY_NS = 86_400e9;
const UNITS = { ...GO_UNITS, d: DAY_NS, w: 7 * DAY_NS, y: 365 * DAY_NS };

/** The seconds of a duration such as `1h30m` or `1.5s`; null for other text. */
export const secondsOf = (text: string): number | null => {
  const ns = parseGoNanoseconds(text, UNITS);
  return ns === null ? null : ns / 1e9;
};

const SIZE = /^([+-]?(?:\d+\.?\d*|\.\d+)) ?([kmgtpe]?)(i?)b$/i;
const POWERS = ['', 'k', 'm', 'g', 't', 'p', 'e'];

/** The bytes of a size such as `20MiB` or `5kB`; null for other text. */
export const bytesOf = (text: string): number | null => {
  const [all, number, prefix = '', binary] = SIZE.exec(text) ?? [];
  if (all === undefined) return null;
  return Number(number) * (binary === '' ? 1000 : 1024) ** POWERS.indexOf(prefix.toLowerCase());
};
