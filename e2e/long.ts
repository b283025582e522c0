/**
 * Marks a test that repeats another one in a second browser, theme, language, origin or state of a page. `npm run verify`
 * leaves these out to stay within its time; `npm run e2e` and `npm run prove -- browsers` run them.
 */
export const longIf = (isLong: boolean): { tag: string[] } => ({ tag: isLong ? ['@long'] : [] });
