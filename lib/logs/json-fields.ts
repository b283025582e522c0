/** A line that is a JSON object. */
export type JsonFields = Readonly<Record<string, unknown>>;

const isFields = (value: unknown): value is JsonFields => typeof value === 'object' && value !== null;

/** Null if the line is no JSON object. */
export const jsonFields = (line: string): JsonFields | null => {
  if (!/^\s*\{/.test(line)) return null;
  try {
    const parsed: unknown = JSON.parse(line);
    return isFields(parsed) ? parsed : null;
  } catch {
    return null;
  }
};

/** The value of a field. A name such as `log.level` may also be a path into nested objects. */
export const fieldOf = (fields: JsonFields, name: string): unknown => {
  const dot = name.indexOf('.');
  if (dot === -1 || Object.hasOwn(fields, name)) return fields[name];
  const inner = fields[name.slice(0, dot)];
  return isFields(inner) ? fieldOf(inner, name.slice(dot + 1)) : undefined;
};
