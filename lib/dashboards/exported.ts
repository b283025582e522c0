import { z } from 'zod';

const JsonSchema = z.record(z.string(), z.unknown()).catch({});
const NameSchema = z
  .union([z.string(), z.number()])
  .transform((name) => String(name).trim().slice(0, 200).trim())
  .catch('');

/** What a file contains, and the name that it gets here. */
export interface Exported {
  readonly format: 'quorate' | 'classic' | 'v2';
  readonly name: string;
  readonly json: Readonly<Record<string, unknown>>;
}

/** Finds the dashboard in an export of Quorate or Grafana, in a response of Grafana's API, or in a resource. */
export const exportedIn = (file: unknown): Exported => {
  const outer = JsonSchema.parse(file);
  if ('name' in outer && 'variables' in outer && !('title' in outer))
    return { format: 'quorate', name: NameSchema.parse(outer.name), json: outer };
  // A monitoring mixin puts its dashboard below the name of its file.
  const [key = '', ...others] = Object.keys(outer);
  const ofMixin = others.length === 0 && key.endsWith('.json') ? outer[key] : undefined;
  const inner = JsonSchema.parse(outer.dashboard ?? ofMixin ?? outer);
  const json = JsonSchema.parse(inner.spec ?? inner);
  return {
    format: 'elements' in json ? 'v2' : 'classic',
    name: NameSchema.parse(json.title) || 'Grafana',
    json,
  };
};
