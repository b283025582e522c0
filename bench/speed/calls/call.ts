import type { Ms } from '#lib/model/time.ts';

/** Something that a user can call. */
export interface Call {
  /** Its kind and what it is, as in `page /alerts`. The same in every installation. */
  readonly name: string;
  /** It changes something, so a repetition would be another question. */
  readonly isOnce?: boolean;
  /**
   * @returns the size of the answer, and the time if that isn't how long this takes
   * @throws Error with the reason if it can't be called
   */
  run(): Promise<{ readonly size: number; readonly ms?: Ms }>;
}

export const uncallable = (name: string, why: string): Call => ({
  name,
  run: () => Promise.reject(new Error(why)),
});

/** Fills in the parameters of a path. @throws Error if one has no value */
export const filled = (path: string, valueOf: (name: string) => string | undefined): string =>
  path.replaceAll(/\{(\w+)\}/g, (_all, name: string) => {
    const value = valueOf(name);
    if (value === undefined) throw new Error(`the installation has no ${name}`);
    return encodeURIComponent(value);
  });
