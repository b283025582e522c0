import type { Random } from '#bench/harness/random.ts';

const METRICS: Readonly<Record<string, readonly string[]>> = {
  requests_total: ['job', 'instance', 'code'],
  temperature: ['job', 'instance', 'zone'],
  odd: ['job', 'instance'],
  up: ['job', 'instance'],
  latency_bucket: ['job', 'instance', 'le'],
  latency_count: ['job', 'instance'],
  latency_sum: ['job', 'instance'],
  build_info: ['instance', 'version'],
  target_info: ['job', 'instance', 'region'],
};
const HISTOGRAMS: Readonly<Record<string, readonly string[]>> = {
  size: ['job', 'instance'],
  waiting: ['job', 'instance'],
  custom: ['job', 'instance'],
  turned: ['job', 'instance'],
};
const VALUES: Readonly<Record<string, readonly string[]>> = {
  job: ['api', 'db', 'none'],
  instance: ['a:1', 'b:2', 'c:3'],
  code: ['200', '500'],
  zone: ['a', 'b', 'c'],
  le: ['0.1', '0.5', '1', '2.5', '10', '+Inf'],
  version: ['1.0', '1.1', '1.2'],
  region: ['r0', 'r1'],
};
const PATTERNS = ['.*', '.+', 'a.*', '(a|b).*', 'api|db', '', '[^a]+', '5..', '.:[12]', '(?i:API)'];
const RANGES = ['1m', '2m30s', '5m', '10m', '20m'];
const OFFSETS = ['30s', '5m', '-2m', '1h'];
const OVER_TIME = [
  'rate',
  'increase',
  'delta',
  'irate',
  'idelta',
  'deriv',
  'changes',
  'resets',
  'avg_over_time',
  'min_over_time',
  'max_over_time',
  'sum_over_time',
  'count_over_time',
  'stddev_over_time',
  'stdvar_over_time',
  'last_over_time',
  'present_over_time',
  'absent_over_time',
];
const EXPERIMENTAL_OVER_TIME = [
  'mad_over_time',
  'first_over_time',
  'ts_of_first_over_time',
  'ts_of_last_over_time',
  'ts_of_max_over_time',
  'ts_of_min_over_time',
  'integral',
];
/** Ranges by which functions take the values at both ends, instead of extrapolating to them. */
const EXTENDED: Readonly<Record<string, readonly string[]>> = {
  anchored: ['resets', 'changes', 'rate', 'increase', 'delta'],
  smoothed: ['rate', 'increase', 'delta'],
};
const SIMPLE = [
  'abs',
  'ceil',
  'floor',
  'sgn',
  'sqrt',
  'exp',
  'ln',
  'log2',
  'log10',
  'sin',
  'cos',
  'atan',
  'tanh',
  'deg',
  'rad',
  'timestamp',
  'minute',
  'hour',
  'day_of_week',
  'day_of_month',
  'day_of_year',
  'days_in_month',
  'month',
  'year',
  'absent',
  'sort',
  'sort_desc',
];
const OF_HISTOGRAMS = ['count', 'sum', 'avg', 'stddev', 'stdvar'].map((name) => `histogram_${name}`);
const AGGREGATES = ['sum', 'avg', 'min', 'max', 'count', 'group', 'stddev', 'stdvar'];
const ARITHMETIC = ['+', '-', '*', '/', '%', '^', 'atan2'];
const COMPARISON = ['==', '!=', '>', '<', '>=', '<='];
const SETS = ['and', 'or', 'unless'];
const LABELS = ['job', 'instance', 'code', 'zone', 'le', 'version'];

/** The features that experimental queries need. */
export const EXPERIMENTAL = ['promql-experimental-functions', 'promql-binop-fill-modifiers'];

/** Which metrics queries select: only numbers, or mostly native histograms. */
export type Metrics = 'numbers' | 'all';

/**
 * Generates random PromQL queries to compare two evaluators. Durations are multiples of 10 ms and subqueries aren't
 * nested, so with timestamps off the samples' grid no sample lies on the edge of a window.
 */
export class QueryGenerator {
  readonly #random: Random;
  readonly #atSeconds: string;
  readonly #metrics: Metrics;
  readonly #isExperimental: boolean;
  #inSubquery = false;

  /**
   * @param atSeconds timestamp for the `@` modifier, as text
   * @param isExperimental whether to use experimental functions and modifiers
   */
  constructor(random: Random, atSeconds: string, metrics: Metrics, isExperimental = false) {
    this.#metrics = metrics;
    this.#isExperimental = isExperimental;
    this.#random = random;
    this.#atSeconds = atSeconds;
  }

  query(): string {
    const random = this.#random;
    return random.chance(0.08) ? this.scalar(2) : this.vector(1 + random.below(3));
  }

  selector(): string {
    const random = this.#random;
    const metrics = this.#metrics === 'all' && random.chance(0.8) ? HISTOGRAMS : METRICS;
    const metric = random.pick(Object.keys(metrics));
    const labels = random.chance(0.4) ? random.some(metrics[metric] ?? []) : [];
    const matchers = labels.map((label) => {
      const op = random.pick(['=', '!=', '=~', '!~']);
      const value = op.endsWith('~') ? random.pick(PATTERNS) : random.pick(VALUES[label] ?? ['']);
      return `${label}${op}"${value}"`;
    });
    if (random.chance(0.06))
      return `{__name__=~"latency_(sum|count)"${matchers.map((each) => `,${each}`).join('')}}`;
    return matchers.length === 0 ? metric : `${metric}{${matchers.join(',')}}`;
  }

  shift(): string {
    const random = this.#random;
    const offset = random.chance(0.15) ? ` offset ${random.pick(OFFSETS)}` : '';
    const at = random.chance(0.1) ? ` @ ${random.pick([this.#atSeconds, 'start()', 'end()'])}` : '';
    return random.chance(0.5) ? `${offset}${at}` : `${at}${offset}`;
  }

  range(depth: number): string {
    const random = this.#random;
    if (depth > 0 && !this.#inSubquery && random.chance(0.2)) {
      this.#inSubquery = true;
      const inner = this.vector(depth - 1);
      this.#inSubquery = false;
      return `(${inner})[${random.pick(RANGES)}:${random.pick(['30s', '1m', '70s'])}]${this.shift()}`;
    }
    return `${this.selector()}[${random.pick(RANGES)}]${this.shift()}`;
  }

  scalar(depth: number): string {
    const random = this.#random;
    if (depth === 0 || random.chance(0.5))
      return random.pick(['0', '1', '2', '0.5', '-1', '1e3', '0x10', 'Inf', 'NaN', '100', 'time()', 'pi()']);
    if (random.chance(0.3)) return `scalar(${this.vector(depth - 1)})`;
    const op = random.pick([...ARITHMETIC, ...COMPARISON]);
    return `(${this.scalar(depth - 1)} ${op}${COMPARISON.includes(op) ? ' bool' : ''} ${this.scalar(depth - 1)})`;
  }

  /** Functions and modifiers that only some servers enable. */
  experimental(depth: number): string {
    const random = this.#random;
    const inner = (): string => this.vector(depth - 1);
    const kind = random.next();
    if (kind < 0.3) return `${random.pick(EXPERIMENTAL_OVER_TIME)}(${this.range(depth)})`;
    if (kind < 0.4)
      return `double_exponential_smoothing(${this.range(depth)}, ${random.pick(['0.1', '0.5', '0.9'])}, ${random.pick(['0.1', '0.5'])})`;
    if (kind < 0.45) return `integral(${this.range(depth)}, ${random.pick(['0', '1', '2'])})`;
    if (kind < 0.6) {
      const extended = random.pick(Object.keys(EXTENDED));
      const over = `${this.selector()}[${random.pick(RANGES)}] ${extended}${this.shift()}`;
      return `${random.pick(EXTENDED[extended] ?? [])}(${over})`;
    }
    if (kind < 0.65) return `${this.selector()} smoothed${this.shift()}`;
    if (kind < 0.75) {
      const fill = random.pick([
        'fill (0)',
        'fill_left (1)',
        'fill_right (2) ',
        'fill_left (1) fill_right (2)',
      ]);
      const side = random.pick(['', ' group_left', ' group_right']);
      const op = random.pick([...ARITHMETIC, ...COMPARISON]);
      return `(${inner()} ${op} on (${random.some(['job', 'instance'], 1).join(', ')})${side} ${fill} ${inner()})`;
    }
    if (kind < 0.8)
      return `histogram_quantiles(${inner()}, "q", 0.1, 0.5, ${random.pick(['0.99', '1', '-1'])})`;
    if (kind < 0.85)
      return `${random.pick(['sort_by_label', 'sort_by_label_desc'])}(${inner()}, "instance", "job")`;
    if (kind < 0.9) return `info(${inner()}${random.pick(['', ', {region=~".+"}', ', {region="r1"}'])})`;
    if (kind < 0.95) return `count(limitk by (job) (${random.pick(['0', '1', '2'])}, ${inner()}))`;
    return `(${inner()} ${random.pick(['</', '>/'])} ${random.pick(['0', '1', '4'])})`;
  }

  vector(depth: number): string {
    const random = this.#random;
    if (this.#isExperimental && depth > 0 && random.chance(0.25)) return this.experimental(depth);
    if (depth === 0) return `${this.selector()}${this.shift()}`;
    const kind = random.next();
    if (kind < 0.08) return `${this.selector()}${this.shift()}`;
    if (kind < 0.32) return this.overTime(depth);
    if (kind < 0.55) return this.aggregate(depth);
    if (kind < 0.8) return this.binary(depth);
    return this.call(depth);
  }

  overTime(depth: number): string {
    const random = this.#random;
    const range = this.range(depth);
    const kind = random.next();
    if (kind < 0.06)
      return `quantile_over_time(${random.pick(['0', '0.5', '0.9', '1', '-1', '2'])}, ${range})`;
    if (kind < 0.12) return `predict_linear(${range}, ${random.pick(['60', '-300', '3600'])})`;
    return `${random.pick(OVER_TIME)}(${range})`;
  }

  aggregate(depth: number): string {
    const random = this.#random;
    const inner = this.vector(depth - 1);
    const grouping = random.chance(0.7)
      ? ` ${random.pick(['by', 'without'])} (${random.some(LABELS).join(', ')})`
      : '';
    const kind = random.next();
    if (kind < 0.1)
      return `quantile${grouping} (${random.pick(['0', '0.3', '0.95', '1', '-0.1', '1.5'])}, ${inner})`;
    // Among equal values, either may be chosen. `distinct` makes ties rare.
    if (kind < 0.2)
      return `${random.pick(['topk', 'bottomk'])}${grouping} (${random.pick(['1', '2', '3', '0'])}, ${this.distinct()})`;
    if (kind < 0.25) return `count_values${grouping} ("value", ${inner})`;
    return `${random.pick(AGGREGATES)}${grouping} (${inner})`;
  }

  distinct(): string {
    return `sum_over_time(${this.#random.pick(['temperature', 'requests_total'])}[20m])`;
  }

  matching(): string {
    const random = this.#random;
    if (random.chance(0.3)) return '';
    const labels = random.some(LABELS, 1);
    const on = random.chance(0.6)
      ? `on (${random.some(['job', 'instance'], 1).join(', ')})`
      : `ignoring (${labels.join(', ')})`;
    const side = random.pick(['', '', 'group_left', 'group_right']);
    const include = side !== '' && random.chance(0.4) ? ` (${random.pick(['version', 'zone', 'code'])})` : '';
    return ` ${on}${side === '' ? '' : ` ${side}${include}`}`;
  }

  binary(depth: number): string {
    const random = this.#random;
    if (random.chance(0.15)) {
      const on = random.chance(0.5) ? ` on (${random.some(LABELS).join(', ')})` : '';
      return `(${this.vector(depth - 1)} ${random.pick(SETS)}${on} ${this.vector(depth - 1)})`;
    }
    const compares = random.chance(0.4);
    const op = random.pick(compares ? COMPARISON : ARITHMETIC);
    const bool = compares && random.chance(0.5) ? ' bool' : '';
    const sides = random.next();
    if (sides < 0.25) return `(${this.vector(depth - 1)} ${op}${bool} ${this.scalar(1)})`;
    if (sides < 0.4) return `(${this.scalar(1)} ${op}${bool} ${this.vector(depth - 1)})`;
    if (sides < 0.5) return `-${this.vector(0)}`;
    if (sides < 0.65) {
      const metric = this.selector();
      return `(${metric} ${op}${bool} ${metric})`;
    }
    if (sides < 0.75)
      return `(${random.pick(['requests_total', 'temperature', 'up'])} ${op}${bool} on (instance) group_left (version) build_info)`;
    return `(${this.vector(depth - 1)} ${op}${bool}${this.matching()} ${this.vector(depth - 1)})`;
  }

  call(depth: number): string {
    const random = this.#random;
    const kind = random.next();
    const inner = this.vector(depth - 1);
    if (this.#metrics === 'all' && random.chance(0.6)) {
      const [lower, upper] = [random.pick(['0', '-1', '1.5', '-Inf']), random.pick(['1', '0', '4', '+Inf'])];
      return random.pick([
        ...OF_HISTOGRAMS.map((name) => `${name}(${inner})`),
        `histogram_quantile(${random.pick(['0', '0.5', '0.9', '1', '-1'])}, ${inner})`,
        `histogram_fraction(${lower}, ${upper}, ${inner})`,
      ]);
    }
    if (kind < 0.15) {
      const buckets = random.pick([
        'latency_bucket',
        'rate(latency_bucket[5m])',
        'sum by (le) (rate(latency_bucket[10m]))',
        'sum by (le, job) (increase(latency_bucket[20m]))',
      ]);
      return `histogram_quantile(${random.pick(['0', '0.5', '0.9', '0.99', '1', '-1', '2'])}, ${buckets})`;
    }
    if (kind < 0.25)
      return `label_replace(${inner}, "${random.pick(['new', 'job', 'zone'])}", "${random.pick(['$1', 'x-$1', '', '${1}y'])}", "${random.pick(['instance', 'job', 'none'])}", "${random.pick(['(.*):.*', '(a)pi', '.*', '(.+)'])}")`;
    if (kind < 0.32) return `label_join(${inner}, "joined", "-", "job", "instance")`;
    if (kind < 0.4) return `round(${inner}${random.pick(['', ', 0.5', ', 10'])})`;
    if (kind < 0.48)
      return random.pick([
        `clamp(${inner}, 1, 20)`,
        `clamp_min(${inner}, 3)`,
        `clamp_max(${inner}, ${this.scalar(1)})`,
      ]);
    if (kind < 0.52) return `vector(${this.scalar(1)})`;
    return `${random.pick(SIMPLE)}(${inner})`;
  }
}
