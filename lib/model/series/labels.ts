/** Maps label names to values. The identity of a series is the set, not the order. */
export type Labels = Readonly<Record<string, string>>;

/**
 * The value of a label, or '' if it is missing. Names come from queries and targets, and `constructor` is valid:
 * `labels[name]` would return the property that every object inherits.
 */
export const labelOf = (labels: Labels, name: string): string => {
  const value = labels[name];
  return typeof value === 'string' ? value : '';
};

/** Adds a label to a set that is being created. An assignment would ignore the name `__proto__`. */
export const addLabel = (labels: Record<string, string>, name: string, value: string): void => {
  if (name === '__proto__') Object.defineProperty(labels, name, { value, enumerable: true });
  else labels[name] = value;
};

/** Whether a label may have this name: any text since Prometheus 3. Invalid UTF-8 was read as U+FFFD. */
export const isLabelName = (name: string): boolean =>
  name !== '' && name.isWellFormed() && !name.includes('\uFFFD');

const MAX_INSERTED = 30;

const hasSeparator = (text: string): boolean => {
  for (let i = 0; i < text.length; i += 1) if (text.charCodeAt(i) <= 2) return true;
  return false;
};

/** Escapes the separators of a key, which any target may write into its labels. */
const escaped = (text: string): string =>
  hasSeparator(text)
    ? text.replaceAll('\u0000', '\u00000').replaceAll('\u0001', '\u00001').replaceAll('\u0002', '\u00002')
    : text;

/** An insertion sort, which is several times as fast as `sort` for the few names of most series. */
export const sortedNames = (labels: Labels): string[] => {
  const names = Object.keys(labels);
  if (names.length > MAX_INSERTED) return names.sort();
  for (let i = 1; i < names.length; i += 1) {
    const name = names[i] ?? '';
    let at = i;
    for (; at > 0 && (names[at - 1] ?? '') > name; at -= 1) names[at] = names[at - 1] ?? '';
    names[at] = name;
  }
  return names;
};

/** A string key for a label set. Equal sets have equal keys, and different sets have different ones. */
export const labelsKey = (labels: Labels): string => {
  const parts: string[] = [];
  for (const name of sortedNames(labels))
    parts.push(parts.length === 0 ? '' : '\u0002', escaped(name), '\u0001', escaped(labels[name] ?? ''));
  return parts.join('');
};

const compareText = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/** The order of series in a response: by label name, then by value. */
export const compareLabels = (a: Labels, b: Labels): number => {
  const left = sortedNames(a);
  const right = sortedNames(b);
  for (let i = 0; i < Math.min(left.length, right.length); i += 1) {
    const x = left[i] ?? '';
    const y = right[i] ?? '';
    const order = compareText(x, y) || compareText(labelOf(a, x), labelOf(b, y));
    if (order !== 0) return order;
  }
  return left.length - right.length;
};
