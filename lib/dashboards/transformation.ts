import { z } from 'zod';

import { REDUCERS } from './reducers.ts';

const reducer = z.enum(REDUCERS);
const text = z.string();
const flag = z.boolean();
const some = <Shape extends z.ZodRawShape>(shape: Shape) => z.strictObject(shape).partial();
const step = <Id extends string, Shape extends z.ZodRawShape>(id: Id, options: Shape) =>
  z.strictObject({ id: z.literal(id), options: some(options) });

const names = some({ names: z.array(text), pattern: text });
const limit = z.union([z.number(), text]);
const operand = z.union([
  text,
  some({ fixed: text, matcher: z.strictObject({ id: z.literal('byName'), options: text }) }),
]);

/** Grafana's transformations with the options that Quorate follows. Strict, because any other option may change the numbers. */
export const TransformationSchema = z.discriminatedUnion('id', [
  step('merge', { reducers: z.array(text) }), // left over by Grafana's migration of old tables, without an effect
  step('seriesToRows', { reducers: z.array(text) }),
  step('joinByField', {
    byField: text,
    mode: z.enum(['outer', 'outerTabular', 'inner']),
    reducers: z.array(text),
  }),
  step('organize', {
    excludeByName: z.record(text, flag),
    includeByName: z.record(text, flag),
    indexByName: z.record(text, z.number()),
    renameByName: z.record(text, text),
    orderByMode: z.literal('manual'),
  }),
  step('filterFieldsByName', { include: names, exclude: names, byVariable: z.literal(false) }),
  step('filterByRefId', { include: text }),
  step('renameByRegex', { regex: text, renamePattern: text }),
  step('sortBy', { sort: z.array(some({ field: text, desc: flag })), fields: some({}) }),
  step('limit', { limitField: limit }),
  step('labelsToFields', { mode: z.literal('columns'), keepLabels: z.array(text), valueLabel: text }),
  step('convertFieldType', {
    conversions: z.array(
      z.strictObject({ targetField: text, destinationType: z.enum(['number', 'string']) }),
    ),
    fields: some({}),
  }),
  step('reduce', {
    reducers: z.array(reducer),
    mode: z.enum(['seriesToRows', 'reduceFields']),
    labelsToFields: flag,
    includeTimeField: z.literal(false),
  }),
  step('groupBy', {
    fields: z.record(
      text,
      some({ operation: z.enum(['groupby', 'aggregate']).nullable(), aggregations: z.array(reducer) }),
    ),
  }),
  step('calculateField', {
    mode: z.enum(['binary', 'reduceRow']),
    binary: some({ left: operand, operator: z.enum(['+', '-', '*', '/']), right: operand, reducer: text }),
    reduce: some({ reducer, include: z.array(text) }),
    alias: text,
    replaceFields: flag,
  }),
  step('filterByValue', {
    type: z.enum(['include', 'exclude']),
    match: z.enum(['any', 'all']),
    filters: z.array(
      z.strictObject({
        fieldName: text,
        config: z.strictObject({
          id: z.enum([
            'greater',
            'greaterOrEqual',
            'lower',
            'lowerOrEqual',
            'equal',
            'notEqual',
            'isNull',
            'isNotNull',
            'regex',
          ]),
          options: some({ value: limit }).optional(),
        }),
      }),
    ),
  }),
]);
export type Transformation = z.output<typeof TransformationSchema>;
export type OptionsOf<Id extends Transformation['id']> = Extract<Transformation, { id: Id }>['options'];
