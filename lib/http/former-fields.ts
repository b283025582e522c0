import { z } from 'zod';

import { TextSchema } from './schema.ts';

type Schema = z.core.$ZodType;

/** The former name of each field, by its schema: that finds it in every response that contains it. */
const FIELDS = new Map<Schema, string>();

/** Keeps a renamed field under its former name, too. Call it where the schema is defined. */
export const formerly = (field: Schema, name: string): void => void FIELDS.set(field, name);

/** The former name of a field; undefined if it has always had its name. */
export const formerNameOf = (field: Schema): string | undefined => FIELDS.get(field);

/** Returns a copy of a value with former names added. The value itself may be shared, so it isn't changed. */
type Step = (value: unknown) => unknown;

const has = (value: unknown, key: string): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && key in value;

export const set =
  (to: string, from: string, step: Step = (same) => same): Step =>
  (value) =>
    has(value, from) ? { ...value, [to]: step(value[from]) } : value;

/** At most one step that does them all, so that a large response is copied once. */
const chained = (steps: Step[]): Step[] =>
  steps.length <= 1 ? steps : [(value) => steps.reduce((result, step) => step(result), value)];

/** No steps for most schemas, so that their responses cost nothing. */
const stepsOf = (schema: Schema): Step[] => {
  if (schema === TextSchema.shape.params) return [set('needs', 'quorumSize')];
  if (schema instanceof z.ZodNullable || schema instanceof z.ZodOptional) return stepsOf(schema.unwrap());
  if (schema instanceof z.ZodUnion) return schema.options.flatMap(stepsOf);
  if (schema instanceof z.ZodArray)
    return chained(stepsOf(schema.element)).map(
      (step) => (value) => (Array.isArray(value) ? value.map(step) : value),
    );
  if (!(schema instanceof z.ZodObject)) return [];
  return Object.entries<Schema>(schema.shape).flatMap(([name, field]) => {
    const former = FIELDS.get(field);
    const inner = chained(stepsOf(field)).map((step) => set(name, name, step));
    return former === undefined ? inner : [...inner, set(former, name)];
  });
};

const knownSteps = new Map<Schema, readonly Step[]>();

/** A response with each renamed field under its former name, too. */
export const withFormerFields = (schema: Schema, response: unknown): unknown => {
  const steps = knownSteps.get(schema) ?? stepsOf(schema);
  knownSteps.set(schema, steps);
  return steps.reduce((value, step) => step(value), response);
};
