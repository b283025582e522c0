import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';

/** A pattern of a line filter, and how it is compared. */
export interface LineFilter {
  readonly type: 'line';
  readonly op: '|=' | '!=' | '|~' | '!~' | '|>' | '!>';
  /** One of them must match. */
  readonly texts: readonly string[];
}

export type CompareOp = '=' | '==' | '!=' | '>' | '>=' | '<' | '<=';

/** A condition on a label that the line has, or that an earlier stage extracted. */
export type LabelFilter =
  | { readonly type: 'matches'; readonly matcher: Matcher }
  | {
      readonly type: 'compares';
      readonly name: string;
      readonly op: CompareOp;
      readonly value: number;
      /** Durations are compared in seconds, sizes in bytes. */
      readonly unit: 'number' | 'duration' | 'bytes';
    }
  | { readonly type: 'and'; readonly left: LabelFilter; readonly right: LabelFilter }
  | { readonly type: 'or'; readonly left: LabelFilter; readonly right: LabelFilter };

/** `name="path"` of a parser, or `name` alone. */
export interface Field {
  readonly name: string;
  readonly source: string;
}

export type Stage =
  | LineFilter
  | { readonly type: 'filter'; readonly filter: LabelFilter }
  | { readonly type: 'json' | 'logfmt'; readonly fields: readonly Field[] }
  | { readonly type: 'unpack' }
  | { readonly type: 'decolorize' }
  | { readonly type: 'pattern' | 'regexp'; readonly pattern: string }
  | { readonly type: 'line_format'; readonly template: string }
  | {
      readonly type: 'label_format';
      readonly labels: readonly {
        readonly name: string;
        readonly source: string;
        readonly isTemplate: boolean;
      }[];
    }
  /** Null in `matcher`: whatever value it has. */
  | {
      readonly type: 'drop' | 'keep';
      readonly labels: readonly { readonly name: string; readonly matcher: Matcher | null }[];
    };

export interface LinesExpr {
  readonly type: 'lines';
  readonly matchers: readonly Matcher[];
  readonly stages: readonly Stage[];
}

export interface Grouping {
  readonly without: boolean;
  readonly labels: readonly string[];
}

export interface Unwrap {
  readonly label: string;
  readonly conversion: 'number' | 'duration' | 'bytes';
  /** Conditions after the conversion, such as `| __error__=""`. */
  readonly filters: readonly LabelFilter[];
}

export interface RangeExpr {
  readonly type: 'range';
  readonly op: RangeOp;
  readonly lines: LinesExpr;
  readonly rangeMs: Ms;
  readonly offsetMs: Ms;
  readonly unwrap: Unwrap | null;
  /** Of `quantile_over_time`. */
  readonly parameter: number;
  readonly grouping: Grouping | null;
}

export const COUNTING_OPS = [
  'rate',
  'count_over_time',
  'bytes_rate',
  'bytes_over_time',
  'absent_over_time',
] as const;
export const VALUE_OPS = [
  'sum_over_time',
  'avg_over_time',
  'max_over_time',
  'min_over_time',
  'first_over_time',
  'last_over_time',
  'stdvar_over_time',
  'stddev_over_time',
  'quantile_over_time',
] as const;
export type RangeOp = (typeof COUNTING_OPS)[number] | (typeof VALUE_OPS)[number];

export const VECTOR_OPS = [
  'sum',
  'avg',
  'min',
  'max',
  'count',
  'stddev',
  'stdvar',
  'topk',
  'bottomk',
  'sort',
  'sort_desc',
] as const;
export type VectorOp = (typeof VECTOR_OPS)[number];

/** Which series of both sides belong together: by default, those with the same labels. */
export interface Matching {
  /** `on` compares only these labels, `ignoring` all others. */
  readonly isOn: boolean;
  readonly labels: readonly string[];
  /** The side that may have several series for one of the other side (`group_left`, `group_right`); null: neither. */
  readonly many: 'left' | 'right' | null;
  /** Labels that these get from the other side. */
  readonly include: readonly string[];
}

export type BinaryOp = '+' | '-' | '*' | '/' | '%' | '^' | Exclude<CompareOp, '='> | 'and' | 'or' | 'unless';

export type MetricExpr =
  | RangeExpr
  | {
      readonly type: 'vector';
      readonly op: VectorOp;
      readonly inner: MetricExpr;
      readonly grouping: Grouping;
      /** Of `topk` and `bottomk`. */
      readonly parameter: number;
    }
  | {
      readonly type: 'binary';
      readonly op: BinaryOp;
      readonly left: MetricExpr;
      readonly right: MetricExpr;
      readonly returnsBool: boolean;
      readonly matching: Matching | null;
    }
  | { readonly type: 'number'; readonly value: number; readonly isVector: boolean };

export type LogqlExpr = LinesExpr | MetricExpr;
