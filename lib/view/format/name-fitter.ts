import { shortNames } from '#lib/model/strings/short-names.ts';

const LENGTHS = [32, 24, 20, 16, 14, 12, 10, 9, 8, 7, 6, 5, 4, 3];

/**
 * Returns a function that shortens one of `names` until it fits, keeping what tells it from the others. If no such
 * form fits, the name is cut at its start.
 */
export const nameFitter = (
  names: readonly string[],
): ((name: string, fits: (text: string) => boolean) => string) => {
  const byLength = new Map<number, ReadonlyMap<string, string>>();
  return (name, fits) => {
    if (name === '' || fits(name)) return name;
    for (const length of LENGTHS) {
      const forms = byLength.get(length) ?? shortNames(names, length);
      byLength.set(length, forms);
      const form = forms.get(name) ?? name;
      if (fits(form)) return form;
    }
    return LENGTHS.map((length) => `…${Array.from(name).slice(-length).join('')}`).find(fits) ?? '…';
  };
};
