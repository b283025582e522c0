import type { TimeGrid } from '#lib/model/time-grid.ts';
import type { Ms } from '#lib/model/time.ts';

import type { Query } from './dashboard.ts';

export type Labels = Readonly<Record<string, string>>;

export interface Series {
  readonly labels: Labels;
  readonly points: readonly { readonly at: Ms; readonly value: number }[];
  readonly histograms?: readonly unknown[];
}

export interface Result {
  readonly series: readonly Series[];
  readonly lines?: readonly { readonly at: Ms; readonly labels: Labels; readonly line: string }[];
  readonly warnings: readonly string[];
}

/** An expression that is ready to be evaluated. */
export interface Question extends TimeGrid {
  readonly expr: string;
  readonly language?: Query['language'];
  /** Only at `to`. */
  readonly isInstant: boolean;
  /** Of series or lines. */
  readonly limit: number;
}

/** Where dashboards get their data. */
export interface Source<Answer extends Result = Result> {
  query(question: Question): Promise<Answer>;
  /** An empty label asks for the names of the labels. */
  labelValues(
    label: string,
    selector: string,
    range: TimeGrid,
    language: Query['language'],
  ): Promise<readonly string[]>;
}

/** `name{a="1", b="2"}`, which is what the patterns in Grafana's dashboards expect. */
export const seriesText = ({ __name__: name = '', ...labels }: Labels, separator = ', '): string =>
  `${name}{${Object.keys(labels)
    .sort()
    .map((label) => `${label}="${labels[label]}"`)
    .join(separator)}}`;
