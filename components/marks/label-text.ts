import { visible } from '#lib/messages/visible.ts';

/** Formats a label set in PromQL notation, without the name of the alert: `{cluster="orders", node="o-1"}`. */
export const labelText = (labels: Readonly<Record<string, string>>): string => {
  const { __name__: name = '', alertname: _alertname, ...rest } = labels;
  const pairs = Object.keys(rest)
    .sort()
    .map((label) => `${label}=${visible(JSON.stringify(rest[label]))}`);
  return pairs.length === 0 && name !== '' ? name : `${name}{${pairs.join(', ')}}`;
};

/** Formats label sets without the labels that all of them share. Sets with no other labels stay complete. */
export const distinctTexts = (sets: readonly Readonly<Record<string, string>>[]): string[] => {
  const [first = {}] = sets;
  const shared = Object.keys(first).filter((name) => sets.every((labels) => labels[name] === first[name]));
  return sets.map((labels) => {
    const own = Object.entries(labels).filter(([name]) => !shared.includes(name));
    return labelText(own.length === 0 ? labels : Object.fromEntries(own));
  });
};

/**
 * Formats a label set for a text field, with one `name: value` per line.
 * @param without labels that have their own fields
 */
export const toLines = (labels: Readonly<Record<string, string>>, without: readonly string[] = []): string =>
  Object.entries(labels)
    .filter(([name]) => !without.includes(name))
    .map(([name, value]) => `${name}: ${value}`)
    .join('\n');

/** A group with its folder, if it has one. */
export const groupTitle = (folder: string, group: string): string =>
  folder === '' ? group : `${folder} / ${group}`;

const LINE = /^([a-zA-Z_][a-zA-Z0-9_]*)\s*:\s*(.*)$/;

/** Parses lines of `name: value` to a label set; null if a line is invalid. */
export const fromLines = (text: string): Record<string, string> | null => {
  const set = new Map<string, string>();
  for (const line of text.split('\n')) {
    if (line.trim() === '') continue;
    const parts = LINE.exec(line.trim());
    if (parts?.[1] === undefined) return null;
    set.set(parts[1], parts[2] ?? '');
  }
  return Object.fromEntries(set);
};
