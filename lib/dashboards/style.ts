import { z } from 'zod';

/** What a colour means. The theme decides how it looks. */
const ToneSchema = z.enum(['ok', 'warning', 'critical', 'neutral']);
export type Tone = z.output<typeof ToneSchema>;

const bound = z.number().nullable();
const result = { text: z.string(), tone: ToneSchema.optional() };

/** Shows a text instead of a value. An empty text keeps the value. */
const MappingSchema = z.discriminatedUnion('by', [
  /** `null` and `NaN` stand for missing values. */
  z.strictObject({ by: z.literal('value'), value: z.string(), ...result }),
  z.strictObject({ by: z.literal('range'), from: bound, to: bound, ...result }),
  z.strictObject({ by: z.literal('pattern'), pattern: z.string(), ...result }),
]);
export type Mapping = z.output<typeof MappingSchema>;

/** How a series or a column is shown. */
export const StyleSchema = z
  .strictObject({
    name: z.string(),
    /** One of Grafana's ids; any other text follows the number. */
    unit: z.string(),
    prefix: z.string(),
    suffix: z.string(),
    decimals: z.int().min(0).max(20).nullable(),
    min: bound,
    max: bound,
    /** Stands for a missing value. */
    noValue: z.string(),
    mappings: z.array(MappingSchema),
    /** Ascending. Null: from the lowest value. */
    thresholds: z.array(z.strictObject({ from: bound, tone: ToneSchema })),
    /** Thresholds are percentages of the way from `min` to `max`. */
    isRelative: z.boolean(),
    /** Tones for equal parts of the way from `min` to `max`. Unless it is empty, it replaces the thresholds. */
    scale: z.array(ToneSchema),
    /** False: neither thresholds nor the scale show. */
    isColoured: z.boolean(),
    stack: z.enum(['none', 'normal', 'percent']),
    stackGroup: z.string(),
    /** Drawn below the axis. */
    isMirrored: z.boolean(),
    isOnRight: z.boolean(),
    isLogarithmic: z.boolean(),
    axisLabel: z.string(),
    isDashed: z.boolean(),
    isHidden: z.boolean(),
  })
  .partial();
export type Style = z.output<typeof StyleSchema>;

/** Another style for some series or columns. Later overrides win. */
export const OverrideSchema = z.strictObject({
  by: z.enum(['name', 'otherName', 'pattern', 'query', 'type']),
  values: z.array(z.string()),
  style: StyleSchema,
});
export type Override = z.output<typeof OverrideSchema>;
