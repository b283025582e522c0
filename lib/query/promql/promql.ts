/** PromQL: parses, checks, evaluates and prints queries. */
export { PromqlError } from './error.ts';
export { PromqlEvalError } from '#lib/model/series/query-error.ts';
export { parsePromql } from './parse.ts';
export { prettyExpr } from './pretty.ts';
export { printExpr } from './print.ts';
export { instantQuery, rangeQuery, selectedRanges } from './query.ts';
export { restrictExpr } from './restrict.ts';
export { selectorsIn } from './selectors-in.ts';
export { selectorError } from './selector-error.ts';
