import { durationText } from './duration-format.ts';
import { formatFloat } from './number-format.ts';
import { formatTime } from './time-format.ts';

/**
 * A template value. Go's types map to JavaScript's: an integer is a bigint, a float64 a number, and nil is null.
 * Mixing them therefore gives the same errors as in Go.
 */
export type Value =
  | null
  | boolean
  | string
  | bigint
  | number
  | MapValue
  | StructValue
  | ListValue
  | TimeValue
  | DurationValue;

/** Methods of a list or map, as in `.Alerts.Firing`. They take precedence over keys. */
export type Methods = Readonly<Record<string, (args: readonly Value[]) => Value>>;

export interface MapValue {
  readonly kind: 'map';
  readonly type: string;
  readonly entries: ReadonlyMap<string, Value>;
  /** The value of a missing key. */
  readonly zero: Value;
  readonly methods?: Methods;
}

export interface StructValue {
  readonly kind: 'struct';
  readonly type: string;
  readonly fields: ReadonlyMap<string, Value>;
}

export interface ListValue {
  readonly kind: 'list';
  readonly type: string;
  readonly items: readonly Value[];
  readonly methods?: Methods;
}

export interface TimeValue {
  readonly kind: 'time';
  readonly unixMs: number;
  /** The difference between local time and UTC; absent: it is shown in UTC. */
  readonly offsetMinutes?: number;
}

export interface DurationValue {
  readonly kind: 'duration';
  readonly type: 'time.Duration';
  readonly ms: number;
}

export const durationValue = (ms: number): DurationValue => ({ kind: 'duration', type: 'time.Duration', ms });

export const stringMap = (entries: Readonly<Record<string, string>>): MapValue => ({
  kind: 'map',
  type: 'map[string]string',
  entries: new Map(Object.entries(entries)),
  zero: '',
});

/** The Go name of a value's type, for errors and `%T`. */
export const typeName = (value: Value): string => {
  if (value === null) return '<nil>';
  switch (typeof value) {
    case 'boolean':
      return 'bool';
    case 'string':
      return 'string';
    case 'bigint':
      return 'int';
    case 'number':
      return 'float64';
    default:
      return value.kind === 'time' ? '*time.Time' : value.type;
  }
};

/** Whether `if`, `with`, `and`, `or` and `not` treat a value as true: neither zero nor empty. */
export const isTrue = (value: Value): boolean => {
  if (value === null || value === false || value === '') return false;
  if (typeof value === 'number') return value !== 0;
  if (typeof value === 'bigint') return value !== 0n;
  if (typeof value !== 'object') return true;
  if (value.kind === 'map') return value.entries.size > 0;
  if (value.kind === 'duration') return value.ms !== 0;
  return value.kind === 'list' ? value.items.length > 0 : true;
};

/** As Go prints a time. */
const TIME = '2006-01-02 15:04:05.999 -0700 MST';

/** The entries of a map sorted by key, the order in which Go ranges over and prints them. */
export const sortedEntries = (map: MapValue): (readonly [string, Value])[] =>
  [...map.entries].sort(([a], [b]) => (a < b ? -1 : a > b ? 1 : 0));

/** Maximum length of a formatted value. Nested values can contain the same value many times. */
const MAX_CHARACTERS = 1 << 20;

class Writer {
  private text = '';

  write(value: Value): string {
    this.put(value);
    return this.text;
  }

  private put(value: Value): void {
    if (value === null) this.add('<nil>');
    else if (typeof value === 'number') this.add(formatFloat(value, 'g', null));
    else if (typeof value !== 'object') this.add(String(value));
    else if (value.kind === 'time') this.add(formatTime(value.unixMs, value.offsetMinutes ?? 0, TIME));
    else if (value.kind === 'duration') this.add(durationText(value.ms));
    else if (value.kind === 'list') this.list('[', value.items, ']');
    else if (value.kind === 'struct') this.list('{', [...value.fields.values()], '}');
    else this.map(value);
  }

  private list(open: string, items: readonly Value[], close: string): void {
    this.add(open);
    items.forEach((item, index) => {
      if (index > 0) this.add(' ');
      this.put(item);
    });
    this.add(close);
  }

  private map(value: MapValue): void {
    this.add('map[');
    sortedEntries(value).forEach(([key, entry], index) => {
      this.add(`${index > 0 ? ' ' : ''}${key}:`);
      this.put(entry);
    });
    this.add(']');
  }

  private add(text: string): void {
    this.text += text;
    if (this.text.length > MAX_CHARACTERS)
      throw new Error(`a value takes more than ${MAX_CHARACTERS} characters`);
  }
}

/**
 * Formats a value like Go's `%v`.
 * @throws Error if the text is too long
 */
export const valueText = (value: Value): string => new Writer().write(value);
