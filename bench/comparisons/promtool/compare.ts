/** A place where two responses differ, such as `.data[0].value`. */
export interface Difference {
  readonly place: string;
  readonly ours: string;
  readonly theirs: string;
}

const ABSENT = Symbol('absent');

const isObject = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value);

const shown = (value: unknown): string => {
  const text = value === ABSENT ? 'absent' : (JSON.stringify(value) ?? String(value));
  return text.length > 160 ? `${text.slice(0, 160)}…` : text;
};

/** Lists the smallest parts that differ. */
export const differences = (ours: unknown, theirs: unknown, place = ''): readonly Difference[] => {
  if (isObject(ours) && isObject(theirs))
    return [...new Set([...Object.keys(theirs), ...Object.keys(ours)])].flatMap((key) =>
      differences(key in ours ? ours[key] : ABSENT, key in theirs ? theirs[key] : ABSENT, `${place}.${key}`),
    );
  if (Array.isArray(ours) && Array.isArray(theirs) && ours.length === theirs.length)
    return theirs.flatMap((item, i) => differences(ours[i], item, `${place}[${i}]`));
  return Object.is(ours, theirs) ||
    (ours !== ABSENT &&
      theirs !== ABSENT &&
      shown(ours) === shown(theirs) &&
      JSON.stringify(ours) === JSON.stringify(theirs))
    ? []
    : [{ place, ours: shown(ours), theirs: shown(theirs) }];
};

/** The type of a value: an object with the types of its keys, a list with that of its first item. */
export const shapeOf = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf);
  if (isObject(value))
    return Object.fromEntries(Object.entries(value).map(([key, each]) => [key, shapeOf(each)]));
  return value === null ? 'null' : typeof value;
};

/** Fields that depend on the clock or the machine. Only their types are compared. */
const VOLATILE =
  /^(?:evaluationTime|lastEvaluation|lastScrape|lastScrapeDuration|activeAt|globalUrl|scrapeUrl|__address__|exec\w+|timings)$/;

export const withoutVolatile = (value: unknown): unknown => {
  if (Array.isArray(value)) return value.map(withoutVolatile);
  if (!isObject(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([key, each]) => [
      key,
      VOLATILE.test(key) ? shapeOf(each) : withoutVolatile(each),
    ]),
  );
};
