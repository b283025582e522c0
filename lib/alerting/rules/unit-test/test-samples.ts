import { RE2JS } from 're2js';

import { labelOf, labelsKey } from '#lib/model/series/labels.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Sample, SeriesPoints } from '#lib/model/series/sample.ts';
import type { Ms } from '#lib/model/time.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { formatGeneral } from '#lib/model/series/format-value.ts';
import type { Queryable } from '#lib/query/promql/value.ts';

interface Series {
  readonly labels: Labels;
  readonly samples: Sample[];
}

const matches = ({ name, op, value }: Matcher): ((labels: Labels) => boolean) => {
  if (op === '=' || op === '!=') return (labels) => (labelOf(labels, name) === value) === (op === '=');
  const regex = RE2JS.compile(value, RE2JS.DOTALL);
  return (labels) => regex.matches(labelOf(labels, name)) === (op === '=~');
};

/** A value in Prometheus's storage errors: Go's %g. */
const goValue = ({ stale, value }: Sample): string => (stale ? 'NaN' : formatGeneral(value));

/** The samples of one unit test: its input up to the current time, and the output of the rules. */
export interface TestSamples extends Queryable {
  /**
   * Appends a sample.
   * @returns Prometheus's storage error if it is out of order or a duplicate; null: it was appended
   */
  append(labels: Labels, sample: Sample): string | null;
  /** Advances the time: planned samples up to `to` become visible. */
  advance(to: Ms): void;
  /** Adds samples that become visible when their time comes. */
  plan(labels: Labels, samples: readonly Sample[]): void;
}

export const createTestSamples = (): TestSamples => {
  const byKey = new Map<string, Series>();
  const byName = new Map<string, Series[]>();
  const planned: { readonly labels: Labels; readonly samples: readonly Sample[]; next: number }[] = [];

  const seriesOf = (labels: Labels): Series => {
    const key = labelsKey(labels);
    const known = byKey.get(key);
    if (known !== undefined) return known;
    const series: Series = { labels, samples: [] };
    byKey.set(key, series);
    const name = labels.__name__ ?? '';
    byName.set(name, [...(byName.get(name) ?? []), series]);
    return series;
  };
  const append = (labels: Labels, sample: Sample): string | null => {
    const { samples } = seriesOf(labels);
    const last = samples.at(-1);
    if (last === undefined || sample.at > last.at) {
      samples.push(sample);
      return null;
    }
    if (sample.at < last.at) return 'out of order sample';
    const isSame = sample.stale === last.stale && Object.is(sample.value, last.value);
    if (isSame) return null;
    const values = `existing ${goValue(last)}, new value ${goValue(sample)}`;
    return `duplicate sample for timestamp ${sample.at}; overrides not allowed: ${values}`;
  };
  return {
    append,
    plan: (labels, samples) => void planned.push({ labels, samples, next: 0 }),
    advance: (to) => {
      for (const plan of planned) {
        let sample = plan.samples[plan.next];
        while (sample !== undefined && sample.at <= to) {
          append(plan.labels, sample);
          plan.next += 1;
          sample = plan.samples[plan.next];
        }
      }
    },
    select: (matchers, from, to): readonly SeriesPoints[] => {
      const name = matchers.find((matcher) => matcher.name === '__name__' && matcher.op === '=')?.value;
      const tests = matchers.map(matches);
      const candidates = name === undefined ? [...byKey.values()] : (byName.get(name) ?? []);
      return candidates
        .filter(({ labels }) => tests.every((test) => test(labels)))
        .map(({ labels, samples }) => ({
          labels,
          samples: samples.filter(({ at }) => at >= from && at <= to),
        }))
        .filter(({ samples }) => samples.length > 0);
    },
  };
};
