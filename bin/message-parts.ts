import { isLater } from '../lib/messages/later.ts';

/** A loader of Turbopack, which cuts a language's file into `?first` and `?later`. */
export default function partOf(this: { readonly resourceQuery: string }, json: string): string {
  const messages = Object.entries(JSON.parse(json) as Record<string, string>); // tests check these files
  const part = messages.filter(([code]) => isLater(code) === (this.resourceQuery === '?later'));
  return `export default JSON.parse(${JSON.stringify(JSON.stringify(Object.fromEntries(part)))})`;
}
