import { writeSpan } from '#lib/messages/duration.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { Unit } from '#lib/model/series/unit.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Panel } from './dashboard.ts';

/** Who reads a value. */
export interface Reader {
  readonly lang: Lang;
  /** Writes a time in their zone. */
  time(at: Ms): string;
}

/** Ascending sizes with their symbols. */
type Multiples = readonly (readonly [size: number, symbol: string])[];
interface Scale {
  readonly multiples: Multiples;
  /** The size of the value 1. */
  readonly factor: number;
}

const NBSP = '\u00A0';
const spaced = (symbol: string): string => (symbol === '' ? '' : NBSP + symbol);
const prefixed =
  (base: number, prefixes: readonly string[]) =>
  (symbol: string, power = 0): Scale => ({
    multiples: prefixes.map((prefix, i) => [base ** (i - prefixes.indexOf('')), spaced(prefix + symbol)]),
    factor: base ** power,
  });
const decimal = prefixed(1000, ['', 'k', 'M', 'G', 'T', 'P', 'E']);
const binary = prefixed(1024, ['', 'Ki', 'Mi', 'Gi', 'Ti', 'Pi', 'Ei']);
const metric = prefixed(1000, ['n', 'µ', 'm', '', 'k', 'M', 'G', 'T']);
const fixed = (symbol: string): Scale => ({ multiples: [[1, spaced(symbol)]], factor: 1 });
const counted = (symbol: string): Scale => ({
  multiples: ['', 'K', 'M', 'B', 'T'].map((prefix, i) => [1000 ** i, prefix + spaced(symbol)]),
  factor: 1,
});
const TIME: Multiples = Object.entries({
  ns: 1e-9,
  µs: 1e-6,
  ms: 1e-3,
  s: 1,
  min: 60,
  h: 3600,
  d: 86_400,
}).map(([symbol, size]) => [size, spaced(symbol)]);

/** Units that are each one prefix larger than the one before. */
const ladder = (ids: string, scale: typeof decimal, symbol: string, first = 0): [string, Scale][] =>
  ids.split(' ').map((id, i) => [id, scale(symbol, first + i)]);
const each = <T>(units: Readonly<Record<string, T>>, scale: (of: T) => Scale): [string, Scale][] =>
  Object.entries(units).map(([id, of]) => [id, scale(of)]);

const SCALES: ReadonlyMap<string, Scale> = new Map([
  ...ladder('bytes kbytes mbytes gbytes tbytes pbytes', binary, 'B'),
  ...ladder('decbytes deckbytes decmbytes decgbytes dectbytes decpbytes', decimal, 'B'),
  ...ladder('binBps KiBs MiBs GiBs TiBs PiBs', binary, 'B/s'),
  ...ladder('Bps KBs MBs GBs TBs PBs', decimal, 'B/s'),
  ...ladder('binbps Kibits Mibits Gibits Tibits Pibits', binary, 'b/s'),
  ...ladder('bps Kbits Mbits Gbits Tbits Pbits', decimal, 'b/s'),
  ...ladder('Hs KHs MHs GHs THs PHs EHs', decimal, 'H/s'),
  ...ladder('rothz rotkhz rotmhz rotghz', metric, 'Hz'),
  ...ladder('mwatt watt kwatt megwatt gwatt', metric, 'W', -1),
  ...ladder('mvolt volt kvolt', metric, 'V', -1),
  ...ladder('mamp amp kamp', metric, 'A', -1),
  ...ladder('watth kwatth', metric, 'Wh'),
  ...ladder('voltamp kvoltamp', metric, 'VA'),
  ...each({ bits: 'b' }, binary),
  ...each({ decbits: 'b', pps: 'p/s', flops: 'FLOPS', sishort: '' }, decimal),
  ...each({ hertz: 'Hz', joule: 'J', ohm: 'Ω' }, metric),
  ...each({ percent: 1, percentunit: 100 }, (factor) => ({ multiples: [[1, '%']], factor })),
  ...each(
    {
      ns: 1e-9,
      µs: 1e-6,
      ms: 1e-3,
      s: 1,
      m: 60,
      h: 3600,
      d: 86_400,
      dtdurationms: 1e-3,
      clockms: 1e-3,
      timeticks: 0.01,
      dtdurations: 1,
      dthms: 1,
      dtdhms: 1,
      clocks: 1,
    },
    (factor) => ({ multiples: TIME, factor }),
  ),
  ...each(
    {
      short: '',
      cps: 'c/s',
      ops: 'ops/s',
      reqps: 'req/s',
      rps: 'rd/s',
      wps: 'wr/s',
      iops: 'io/s',
      eps: 'evt/s',
      mps: 'msg/s',
      recps: 'rec/s',
      rowsps: 'rows/s',
      cpm: 'c/min',
      opm: 'ops/min',
      reqpm: 'req/min',
      rpm: 'rd/min',
      wpm: 'wr/min',
      epm: 'evt/min',
      mpm: 'msg/min',
      recpm: 'rec/min',
      rowspm: 'rows/min',
    },
    counted,
  ),
  ...each(
    {
      none: '',
      locale: '',
      string: '',
      sci: '',
      celsius: '°C',
      fahrenheit: '°F',
      kelvin: 'K',
      humidity: '%H',
      rotrpm: 'rpm',
      dB: 'dB',
      dBm: 'dBm',
      pixel: 'px',
    },
    fixed,
  ),
]);

const BOOLEANS: ReadonlyMap<string, readonly [string, string]> = new Map([
  ['bool', ['False', 'True']],
  ['bool_yes_no', ['No', 'Yes']],
  ['bool_on_off', ['Off', 'On']],
]);
const INSTANT = /^(?:dateTime|time:)/;
/** `Date` ends here. */
const LAST_INSTANT = 8.64e15;

const scaleOf = (unit: string): Scale | undefined => {
  const [, form, symbol = ''] = /^(suffix:|prefix:|count:|currency:?|si:)(.*)$/.exec(unit) ?? [];
  if (form === undefined) return SCALES.get(unit);
  if (form === 'prefix:') return fixed('');
  return form === 'suffix:' || form === 'si:' ? fixed(symbol.trim()) : counted(symbol);
};

/** Whether `unitText` does more with this unit than to write it after the number. */
export const isKnownUnit = (unit: string): boolean =>
  scaleOf(unit) !== undefined || BOOLEANS.has(unit) || INSTANT.test(unit);

const multipleOf = ({ multiples, factor }: Scale, value: number): Multiples[number] =>
  multiples.findLast(([size]) => Math.abs(value || 1) * factor >= size) ?? multiples[0] ?? [1, ''];

/** The amount in which values of this size are written, such as 1024 for 5,000 bytes. Round ticks are multiples of it. */
export const magnitudeOf = (value: number, unit: string): number => {
  const scale = scaleOf(unit) ?? fixed(unit);
  return multipleOf(scale, value)[0] / scale.factor;
};

const WHOLE = new Intl.NumberFormat('en');

const numberText = (size: number, decimals: number | null): string => {
  if (size >= 1e15) return size.toExponential(2);
  if (decimals === null && size < 100) return String(Number(size.toPrecision(3)));
  return size.toFixed(decimals ?? 0).replace(/^\d+/, (whole) => WHOLE.format(Number(whole)));
};

/**
 * A value with one of Grafana's units: `2 Mb/s`. Any other unit follows the number as it is.
 * @param decimals null: three significant digits
 */
export const unitText = (value: number, unit: string, decimals: number | null, reader: Reader): string => {
  if (!Number.isFinite(value)) return Number.isNaN(value) ? 'NaN' : value > 0 ? '+Inf' : '−Inf';
  if (INSTANT.test(unit)) return Math.abs(value) < LAST_INSTANT ? reader.time(value) : String(value);
  const words = BOOLEANS.get(unit);
  if (words !== undefined) return words[value === 0 ? 0 : 1];
  const scale = scaleOf(unit) ?? fixed(unit);
  const [size, symbol] = multipleOf(scale, value);
  if (scale.multiples === TIME && size >= 60 && decimals === null)
    return writeSpan(value * scale.factor * 1000, reader.lang);
  const amount = (Math.abs(value) * scale.factor) / size;
  // An availability of 99.97% isn't 100%.
  const isNearlyAll = symbol === '%' && amount > 99.9 && amount < 99.9995;
  const number =
    isNearlyAll && decimals === null ? String(Number(amount.toFixed(3))) : numberText(amount, decimals);
  return `${value < 0 ? '−' : ''}${/^prefix:(.*)/.exec(unit)?.[1] ?? ''}${number}${symbol}`;
};

/** Grafana's ids of the units that metrics have. */
export const UNIT_IDS: Readonly<Record<Unit, string>> = {
  seconds: 's',
  milliseconds: 'ms',
  bytes: 'decbytes',
  ratio: 'percentunit',
  percent: 'percent',
};
const BASIC: ReadonlyMap<string, Unit> = new Map([
  ['s', 'seconds'],
  ['dtdurations', 'seconds'],
  ['ms', 'milliseconds'],
  ['bytes', 'bytes'],
  ['decbytes', 'bytes'],
  ['percentunit', 'ratio'],
  ['percent', 'percent'],
]);

/** What a panel's `unit` is for one of Grafana's ids. */
export const basicUnitOf = (id = ''): Unit | null => BASIC.get(id) ?? null;

/** The id of a panel's unit; empty: none. `unit` wins if it contradicts the style, as a program may have changed only that. */
export const unitIdOf = ({ unit, style }: Panel): string =>
  unit === null || unit === basicUnitOf(style?.unit) ? (style?.unit ?? '') : UNIT_IDS[unit];
