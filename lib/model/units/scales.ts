import type { Unit } from '../series/unit.ts';

/** Units have Grafana's ids, such as `percentunit`. Any other text is a unit without multiples. */

/** Ascending sizes with their symbols. */
export type Multiples = readonly (readonly [size: number, symbol: string])[];
export interface Scale {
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
/** In seconds. */
export const TIME: Multiples = Object.entries({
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

export const SCALES: ReadonlyMap<string, Scale> = new Map([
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

/** Undefined: the unit has no scale of its own. */
export const knownScaleOf = (unit: string): Scale | undefined => {
  const [, form, symbol = ''] = /^(suffix:|prefix:|count:|currency:?|si:)(.*)$/.exec(unit) ?? [];
  if (form === undefined) return SCALES.get(unit);
  if (form === 'prefix:') return fixed('');
  return form === 'suffix:' || form === 'si:' ? fixed(symbol.trim()) : counted(symbol);
};

export const scaleOf = (unit: string): Scale => knownScaleOf(unit) ?? fixed(unit);

/** The multiple in which a value is written. */
export const multipleOf = ({ multiples, factor }: Scale, value: number): Multiples[number] =>
  multiples.findLast(([size]) => Math.abs(value || 1) * factor >= size) ?? multiples[0] ?? [1, ''];

/** The amount in which values of this size are written, such as 1024 for 5,000 bytes. Round ticks are multiples of it. */
export const magnitudeOf = (value: number, unit: string): number => {
  const scale = scaleOf(unit);
  return multipleOf(scale, value)[0] / scale.factor;
};

/** Grafana's ids of the units that metrics have. */
export const UNIT_IDS: Readonly<Record<Unit, string>> = {
  seconds: 's',
  milliseconds: 'ms',
  bytes: 'decbytes',
  ratio: 'percentunit',
  percent: 'percent',
};

/** The units that forms offer, with their symbols. */
export const COMMON_UNITS = Object.entries({
  none: '1,234',
  short: '1.23K',
  percent: '% (0–100)',
  percentunit: '% (0–1)',
  s: 's',
  ms: 'ms',
  µs: 'µs',
  ns: 'ns',
  decbytes: 'B, kB, MB',
  bytes: 'B, KiB, MiB',
  Bps: 'B/s',
  bps: 'b/s',
  ops: 'ops/s',
  reqps: 'req/s',
  celsius: '°C',
  hertz: 'Hz',
  watt: 'W',
});
