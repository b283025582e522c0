import { messageOf } from '#lib/model/message-of.ts';

/** Turns what a tool has found into a short text, in which nothing that it quotes can pass for more than data. */

/** Names of fields are ours, so labels are written as one text. Fields without a value are left out. */
export type Data = string | number | boolean | null | undefined | URL | readonly Data[] | Fields;
export interface Fields {
  readonly [name: string]: Data;
}

export interface Answer {
  /** Each list has what matters most first, because it may be cut. */
  readonly data: Fields;
  /** Whether the API has more than was read, by the name of the list. */
  readonly hasMore?: Readonly<Record<string, boolean>>;
  /** Fixed sentences. They must not quote anything. */
  readonly notes?: readonly (string | false)[];
}

export const MAX_BYTES = 16_384;
export const MAX_ROWS = 50;

interface Limits {
  readonly rows: number;
  readonly characters: number;
}
const TIGHTEST: Limits = { rows: 1, characters: 100 };
/** An answer gets the first with which it fits. */
const LIMITS: readonly Limits[] = [
  { rows: MAX_ROWS, characters: 1000 },
  ...[MAX_ROWS, 35, 25, 18, 12].map((rows) => ({ rows, characters: 400 })),
  ...[12, 8, 5, 3].map((rows) => ({ rows, characters: 200 })),
];

/** `<` could close a tag that a client puts around the answer. The others are invisible to people, but not to a model. */
const UNSAFE = /[<\p{Cc}\p{Cf}\p{Zl}\p{Zp}\p{Default_Ignorable_Code_Point}]/gu;

const escaped = (character: string): string =>
  character
    .split('')
    .map((unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`)
    .join('');

const isList = (value: Data): value is readonly Data[] => Array.isArray(value);

const textWithin = ({ data, hasMore = {}, notes = [] }: Answer, { rows, characters }: Limits): string => {
  const cuts = new Set(
    Object.entries(hasMore).flatMap(([name, isSo]) => (isSo ? `There are more "${name}" than these.` : [])),
  );
  const shortened = (value: Data, name: string): Data => {
    if (typeof value === 'string' && value.length > characters) {
      cuts.add(`Texts that end with … were cut at ${characters} characters.`);
      return `${value.slice(0, characters).toWellFormed()}…`;
    }
    if (typeof value !== 'object' || value === null || value instanceof URL) return value;
    if (isList(value)) {
      if (value.length > rows) cuts.add(`"${name}" was cut to its first ${rows}.`);
      return value.slice(0, rows).map((row) => shortened(row, name));
    }
    return Object.fromEntries(
      Object.entries(value).map(([field, inner]) => [field, shortened(inner, field) ?? undefined]),
    );
  };
  const untrustedData = shortened(data, '');
  const whole = { isCut: cuts.size > 0, notes: [...notes.filter(Boolean), ...cuts], untrustedData };
  return JSON.stringify(whole).replace(UNSAFE, escaped);
};

/** One line of JSON, of at most `MAX_BYTES`. */
export const answerText = (answer: Answer): string =>
  LIMITS.values()
    .map((limits) => textWithin(answer, limits))
    .find((text) => Buffer.byteLength(text) <= MAX_BYTES) ?? textWithin(answer, TIGHTEST);

/** An error may quote names and labels, so it is data, too. */
export const errorText = (cause: unknown): string => answerText({ data: { error: messageOf(cause) } });
