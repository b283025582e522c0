import type { Matcher } from '#lib/model/series/matcher.ts';
import type { Ms } from '#lib/model/time.ts';

import { COUNTING_OPS, VALUE_OPS, VECTOR_OPS } from './ast.ts';
import type {
  BinaryOp,
  CompareOp,
  Field,
  Grouping,
  LabelFilter,
  LineFilter,
  LinesExpr,
  Matching,
  LogqlExpr,
  MetricExpr,
  RangeExpr,
  RangeOp,
  Stage,
  Unwrap,
  VectorOp,
} from './ast.ts';
import { syntaxError } from './error.ts';
import { lex } from './lex.ts';
import type { Token } from './lex.ts';
import { checkPattern } from './line-pattern.ts';
import { checkRegex } from './line-regex.ts';
import { bytesOf, secondsOf } from './units.ts';

const LINE_OPS: ReadonlySet<string> = new Set(['|=', '!=', '|~', '!~', '|>', '!>']);
const MATCH_OPS: ReadonlySet<string> = new Set(['=', '!=', '=~', '!~']);
const COMPARE_OPS: ReadonlySet<string> = new Set(['=', '==', '!=', '>', '>=', '<', '<=']);
/** Operators by precedence, the weakest first. */
const BINARY_OPS: readonly ReadonlySet<string>[] = [
  ['or'],
  ['and', 'unless'],
  ['==', '!=', '>', '>=', '<', '<='],
  ['+', '-'],
  ['*', '/', '%'],
  ['^'],
].map((ops) => new Set(ops));
/** Deeper expressions could exceed the stack. */
const MAX_DEPTH = 100;
/** A chain of operators nests as deeply as it is long. */
const MAX_TOKENS = 5000;
const NO_GROUPING: Grouping = { without: false, labels: [] };

const isOneOf = <T extends string>(names: readonly T[], text: string): text is T =>
  (names as readonly string[]).includes(text);

class Parser {
  readonly #text: string;
  readonly #tokens: readonly Token[];
  #next = 0;
  #depth = 0;

  constructor(text: string) {
    this.#text = text;
    this.#tokens = lex(text);
    if (this.#tokens.length > MAX_TOKENS)
      this.#fail(`the expression has more than ${MAX_TOKENS} parts; shorten it`, this.#tokens[MAX_TOKENS]);
  }

  get #token(): Token {
    return this.#tokens[this.#next] ?? { kind: 'end', text: '', at: this.#text.length };
  }
  #fail(message: string, token = this.#token): never {
    throw syntaxError(this.#text, token.at, message);
  }
  #unexpected(expected: string): never {
    const { kind, text } = this.#token;
    const found = kind === 'end' ? 'the end' : kind === 'string' ? JSON.stringify(text) : text;
    return this.#fail(`unexpected ${found}, expecting ${expected}`);
  }
  #is(text: string): boolean {
    return this.#token.text === text && this.#token.kind !== 'string';
  }
  #take(text: string): boolean {
    if (!this.#is(text)) return false;
    this.#next += 1;
    return true;
  }
  #expect(text: string): void {
    if (!this.#take(text)) this.#unexpected(JSON.stringify(text));
  }
  #read(kind: Token['kind'], what: string): string {
    const { kind: found, text } = this.#token;
    if (found !== kind) return this.#unexpected(what);
    this.#next += 1;
    return text;
  }
  #list<T>(end: string, readOne: () => T): T[] {
    const items: T[] = [];
    if (this.#take(end)) return items;
    do items.push(readOne());
    while (this.#take(','));
    this.#expect(end);
    return items;
  }

  all(): LogqlExpr {
    const expr = this.#is('{') ? this.#lines() : this.#binary(0);
    if (this.#token.kind !== 'end') this.#unexpected('the end');
    return expr;
  }

  selector(): readonly Matcher[] {
    const matchers = this.#selector();
    if (this.#token.kind !== 'end') this.#unexpected('the end');
    return matchers;
  }

  #selector(): Matcher[] {
    this.#expect('{');
    return this.#list('}', () => this.#matcher());
  }

  #matcher(): Matcher {
    const name = this.#read('word', 'a label name');
    const op = this.#token.text;
    if (!MATCH_OPS.has(op)) return this.#unexpected('"=", "!=", "=~" or "!~"');
    this.#next += 1;
    const place = this.#token;
    const value = this.#read('string', 'a string');
    if (op.endsWith('~')) this.#checked(checkRegex(value), place);
    return { name, op: op as Matcher['op'], value }; // as the set contains it
  }

  #checked(error: string | null, place: Token): void {
    if (error !== null) this.#fail(error, place);
  }

  #lines(): LinesExpr {
    const matchers = this.#selector();
    const stages: Stage[] = [];
    for (;;) {
      if (LINE_OPS.has(this.#token.text) && this.#token.kind === 'mark') stages.push(this.#lineFilter());
      else if (this.#is('|') && !this.#isUnwrap()) {
        this.#next += 1;
        stages.push(this.#stage());
      } else return { type: 'lines', matchers, stages };
    }
  }

  #isUnwrap(): boolean {
    const next = this.#tokens[this.#next + 1];
    return next?.kind === 'word' && next.text === 'unwrap';
  }

  #lineFilter(): LineFilter {
    const op = this.#token.text as LineFilter['op']; // the caller has looked
    this.#next += 1;
    const texts: string[] = [];
    do {
      const place = this.#token;
      const text = this.#read('string', 'a string');
      if (op.endsWith('~')) this.#checked(checkRegex(text), place);
      if (op.endsWith('>')) this.#checked(checkPattern(text), place);
      texts.push(text);
    } while (this.#take('or'));
    return { type: 'line', op, texts };
  }

  #stage(): Stage {
    const place = this.#token;
    const isCall =
      this.#tokens[this.#next + 1]?.kind !== 'mark' || this.#tokens[this.#next + 1]?.text === '|';
    const name = place.kind === 'word' ? place.text : '';
    const after = (): void => void (this.#next += 1);
    switch (name) {
      case 'json':
      case 'logfmt':
        after();
        while (this.#take('--')) this.#next += 1; // `--strict` and `--keep-empty`
        return { type: name, fields: this.#token.kind === 'word' ? this.#fields() : [] };
      case 'unpack':
      case 'decolorize':
        after();
        return { type: name };
      case 'pattern':
      case 'regexp': {
        if (this.#tokens[this.#next + 1]?.kind !== 'string') break;
        after();
        const text = this.#token;
        const pattern = this.#read('string', 'a string');
        this.#checked(name === 'pattern' ? checkPattern(pattern) : checkRegex(pattern), text);
        return { type: name, pattern };
      }
      case 'line_format':
        after();
        return { type: name, template: this.#read('string', 'a string') };
      case 'label_format':
        after();
        return { type: name, labels: this.#formats() };
      case 'drop':
      case 'keep':
        if (!isCall) break;
        after();
        return { type: name, labels: this.#names() };
      default:
    }
    return { type: 'filter', filter: this.#labelFilter() };
  }

  #fields(): Field[] {
    const fields: Field[] = [];
    do {
      const name = this.#read('word', 'a label name');
      fields.push({ name, source: this.#take('=') ? this.#read('string', 'a string') : name });
    } while (this.#take(','));
    return fields;
  }

  #formats(): { name: string; source: string; isTemplate: boolean }[] {
    const labels: { name: string; source: string; isTemplate: boolean }[] = [];
    do {
      const name = this.#read('word', 'a label name');
      this.#expect('=');
      const isTemplate = this.#token.kind === 'string';
      const source = isTemplate ? this.#read('string', 'a string') : this.#read('word', 'a label name');
      labels.push({ name, source, isTemplate });
    } while (this.#take(','));
    return labels;
  }

  #names(): { name: string; matcher: Matcher | null }[] {
    const labels: { name: string; matcher: Matcher | null }[] = [];
    do {
      const hasValue = MATCH_OPS.has(this.#tokens[this.#next + 1]?.text ?? '');
      const matcher = hasValue ? this.#matcher() : null;
      labels.push({ name: matcher?.name ?? this.#read('word', 'a label name'), matcher });
    } while (this.#take(','));
    return labels;
  }

  #labelFilter(): LabelFilter {
    let left = this.#conjunction();
    while (this.#take('or')) left = { type: 'or', left, right: this.#conjunction() };
    return left;
  }
  #conjunction(): LabelFilter {
    let left = this.#condition();
    // A comma means `and`, and so does nothing.
    while (this.#take('and') || this.#take(',') || (this.#token.kind === 'word' && !this.#is('or')))
      left = { type: 'and', left, right: this.#condition() };
    return left;
  }
  #condition(): LabelFilter {
    if (this.#take('(')) {
      this.#enter();
      const filter = this.#labelFilter();
      this.#depth -= 1;
      this.#expect(')');
      return filter;
    }
    const operand = this.#tokens[this.#next + 2];
    if (operand?.kind === 'string') return { type: 'matches', matcher: this.#matcher() };
    const name = this.#read('word', 'a label name');
    const op = this.#token.text;
    if (!COMPARE_OPS.has(op)) return this.#unexpected('a comparison');
    this.#next += 1;
    const sign = this.#take('-') ? -1 : 1;
    const place = this.#token;
    const text = this.#read('number', 'a string or a number');
    const [number, duration, bytes] = [Number(text), secondsOf(text), bytesOf(text)];
    const unit = !Number.isNaN(number) ? 'number' : duration !== null ? 'duration' : 'bytes';
    const value = Number.isNaN(number) ? (duration ?? bytes) : number;
    if (value === null) return this.#fail(`${text} is no number, duration or size`, place);
    return { type: 'compares', name, op: op as CompareOp, value: sign * value, unit }; // as the set contains it
  }

  #enter(): void {
    this.#depth += 1;
    if (this.#depth > MAX_DEPTH) this.#fail('the expression is nested too deeply');
  }

  #binary(level: number): MetricExpr {
    const ops = BINARY_OPS[level];
    if (ops === undefined) return this.#metric();
    let left = this.#binary(level + 1);
    while (ops.has(this.#token.text) && this.#token.kind !== 'string') {
      const op = this.#token.text as BinaryOp; // as the set contains it
      this.#next += 1;
      const returnsBool = this.#take('bool');
      const matching = this.#matching();
      // Powers group from the right.
      const right = this.#binary(op === '^' ? level : level + 1);
      left = { type: 'binary', op, left, right, returnsBool, matching };
    }
    return left;
  }

  #labels(): string[] {
    this.#expect('(');
    return this.#list(')', () => this.#read('word', 'a label name'));
  }

  #matching(): Matching | null {
    const isOn = this.#take('on');
    if (!isOn && !this.#take('ignoring')) return null;
    const labels = this.#labels();
    const many = this.#take('group_left') ? 'left' : this.#take('group_right') ? 'right' : null;
    return { isOn, labels, many, include: many !== null && this.#is('(') ? this.#labels() : [] };
  }

  #metric(): MetricExpr {
    this.#enter();
    const expr = this.#operand();
    this.#depth -= 1;
    return expr;
  }

  #operand(): MetricExpr {
    const { kind, text } = this.#token;
    if (this.#take('-') || this.#take('+')) {
      const inner = this.#metric();
      const zero = { type: 'number', value: 0, isVector: false } as const;
      return text === '+'
        ? inner
        : { type: 'binary', op: '-', left: zero, right: inner, returnsBool: false, matching: null };
    }
    if (this.#take('(')) {
      const inner = this.#binary(0);
      this.#expect(')');
      return inner;
    }
    if (kind === 'number') return { type: 'number', value: this.#number(), isVector: false };
    if (kind !== 'word') return this.#unexpected('a stream selector or a function');
    if (this.#take('vector')) {
      this.#expect('(');
      const value = this.#number();
      this.#expect(')');
      return { type: 'number', value, isVector: true };
    }
    if (isOneOf(VECTOR_OPS, text)) return this.#vector(text);
    if (isOneOf(COUNTING_OPS, text) || isOneOf(VALUE_OPS, text)) return this.#range(text);
    return this.#fail(`unknown function ${text}`);
  }

  #number(): number {
    const place = this.#token;
    const value = Number(this.#read('number', 'a number'));
    return Number.isNaN(value) ? this.#fail(`${place.text} is no number`, place) : value;
  }

  #grouping(): Grouping | null {
    const without = this.#is('without');
    if (!without && !this.#is('by')) return null;
    this.#next += 1;
    return { without, labels: this.#labels() };
  }

  #vector(op: VectorOp): MetricExpr {
    this.#next += 1;
    const before = this.#grouping();
    this.#expect('(');
    let parameter = 0;
    if (op === 'topk' || op === 'bottomk') {
      parameter = this.#number();
      this.#expect(',');
    }
    const inner = this.#binary(0);
    this.#expect(')');
    return { type: 'vector', op, inner, grouping: before ?? this.#grouping() ?? NO_GROUPING, parameter };
  }

  #range(op: RangeOp): RangeExpr {
    const place = this.#token;
    this.#next += 1;
    this.#expect('(');
    let parameter = 0;
    if (op === 'quantile_over_time') {
      parameter = this.#number();
      this.#expect(',');
    }
    const isWrapped = this.#take('(');
    const { matchers, stages: first } = this.#lines();
    let unwrap = this.#unwrap();
    if (isWrapped) this.#expect(')');
    // The range may follow the selector or the whole pipeline.
    const rangeMs = this.#span();
    const offsetMs = this.#offset();
    const more: Stage[] = [];
    while (unwrap === null && (LINE_OPS.has(this.#token.text) || (this.#is('|') && !this.#isUnwrap())))
      if (this.#take('|')) more.push(this.#stage());
      else more.push(this.#lineFilter());
    unwrap ??= this.#unwrap();
    this.#expect(')');
    const needsValue = isOneOf(VALUE_OPS, op);
    if (needsValue && unwrap === null) this.#fail(`${op} needs "| unwrap" and a label`, place);
    if (!needsValue && unwrap !== null && op !== 'rate') this.#fail(`${op} can’t be used with unwrap`, place);
    const lines: LinesExpr = { type: 'lines', matchers, stages: [...first, ...more] };
    return { type: 'range', op, lines, rangeMs, offsetMs, unwrap, parameter, grouping: this.#grouping() };
  }

  #unwrap(): Unwrap | null {
    if (!this.#is('|') || !this.#isUnwrap()) return null;
    this.#next += 2;
    const name = this.#read('word', 'a label name');
    const isCall = this.#take('(');
    const label = isCall ? this.#read('word', 'a label name') : name;
    if (isCall) this.#expect(')');
    const conversion = !isCall
      ? 'number'
      : name === 'bytes'
        ? 'bytes'
        : /^duration(?:_seconds)?$/.test(name)
          ? 'duration'
          : null;
    if (conversion === null) return this.#fail(`unknown conversion ${name}`);
    const filters: LabelFilter[] = [];
    while (this.#take('|')) filters.push(this.#labelFilter());
    return { label, conversion, filters };
  }

  #duration(): Ms {
    const place = this.#token;
    const seconds = secondsOf(this.#read('number', 'a duration'));
    return seconds === null ? this.#fail(`${place.text} is no duration`, place) : seconds * 1000;
  }
  #span(): Ms {
    this.#expect('[');
    const place = this.#token;
    const ms = this.#duration();
    this.#expect(']');
    return ms > 0 ? ms : this.#fail('the range must be longer than 0', place);
  }
  #offset(): Ms {
    if (!this.#take('offset')) return 0;
    const sign = this.#take('-') ? -1 : 1;
    return sign * this.#duration();
  }
}

/** Parses an expression in LogQL (Loki documentation, "LogQL: Log query language"). @throws LogqlError */
export const parseLogql = (text: string): LogqlExpr => new Parser(text).all();

/** Parses a stream selector, such as `{node="n1"}`. @throws LogqlError */
export const parseSelector = (text: string): readonly Matcher[] => new Parser(text).selector();
