import { compileRegex } from '../strings/regex.ts';
import type { Ms } from '../time.ts';

/** What a heartbeat sends instead of a plain GET, and what it expects besides a status. */
export interface HttpCheck {
  readonly method?: string | undefined;
  readonly body?: string | undefined;
  readonly contentType?: string | undefined;
  readonly contains?: string | undefined;
  /** An RE2 pattern for any part of the body. */
  readonly matches?: string | undefined;
  /** Values as text, by their path with dots. */
  readonly json?: Readonly<Record<string, string>> | undefined;
  readonly withinMs?: Ms | undefined;
}

const fieldOf = (value: unknown, name: string): unknown =>
  typeof value === 'object' && value !== null
    ? Object.getOwnPropertyDescriptor(value, name)?.value
    : undefined;

const jsonFailure = (text: string, fields: Readonly<Record<string, string>>): string | null => {
  let parsed: unknown;
  try {
    parsed = JSON.parse(text);
  } catch {
    return 'its body isn’t JSON';
  }
  for (const [path, expected] of Object.entries(fields)) {
    const value = path.split('.').reduce(fieldOf, parsed);
    if (value === undefined) return `its body has no field ${path}`;
    if ((typeof value === 'object' && value !== null) || String(value) !== expected)
      return `its field ${path} isn’t "${expected}"`;
  }
  return null;
};

/** Returns a function that names the first condition that a response fails, or null. It never quotes the body. */
export const compileCheck = ({ contains, matches, json, withinMs = Infinity }: HttpCheck) => {
  const regex = matches === undefined ? null : compileRegex(`.*(?:${matches}).*`);
  return (body: Uint8Array, rttMs: Ms): string | null => {
    const text = new TextDecoder().decode(body);
    if (contains !== undefined && !text.includes(contains)) return `its body lacks "${contains}"`;
    if (regex !== null && !('test' in regex && regex.test(text))) return `its body doesn’t match ${matches}`;
    const wrong = json === undefined ? null : jsonFailure(text, json);
    return wrong ?? (rttMs > withinMs ? `it took more than ${withinMs} ms` : null);
  };
};
