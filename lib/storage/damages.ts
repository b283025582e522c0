import { reportDamage } from '#lib/runtime/troubles.ts';

/** What couldn’t be read because it is damaged. */
export interface Damages {
  readonly list: readonly string[];
  /** Reports a damaged file once, however many of its parts are affected. */
  add(file: string, what: string): void;
}

/** @param content names what is missing, such as `spans` */
export const createDamages = (content: string): Damages => {
  const files = new Set<string>();
  const list: string[] = [];
  return {
    list,
    add: (file, what) => {
      if (files.has(file)) return;
      files.add(file);
      list.push(`${file}: ${what}`);
      reportDamage(file, `Some ${content} may be missing: ${what}`);
    },
  };
};
