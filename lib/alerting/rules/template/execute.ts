import { messageOf } from '#lib/model/message-of.ts';
import type { Task } from '#lib/model/task.ts';

import type { Command, Node, Operand, Pipe, Template } from './ast.ts';
import type { ParameterType, TemplateFunction, TemplateFunctions } from './function.ts';
import { methodOf } from './methods.ts';
import { isTrue, sortedEntries, typeName, valueText } from './value.ts';
import type { Value } from './value.ts';

/** Maximum number of nodes, commands and loop iterations in one expansion. */
const MAX_STEPS = 100_000;
const STEPS_BETWEEN_RESTS = 500;
/** Maximum number of characters in one expansion: its output plus the arguments and results of functions. */
const MAX_CHARACTERS = 1 << 20;
/** Maximum nesting of template calls. */
const MAX_CALLS = 16;

/** An error while a template was expanded. The message is Go's, without the template's name. */
export class TemplateExecuteError extends Error {
  readonly at: number;
  readonly source: string;
  constructor({ at, source }: { readonly at: number; readonly source: string }, message: string) {
    super(message);
    this.name = 'TemplateExecuteError';
    this.at = at;
    this.source = source;
  }
}

type Signal = 'break' | 'continue' | null;
type Place = Pick<Operand, 'at' | 'source'>;

/** No value was piped in. Null can't express that, because it is a valid piped value. */
const NONE = Symbol('none');
type Final = Value | typeof NONE;

const isTask = (result: Value | Task<Value>): result is Task<Value> =>
  typeof result === 'object' && result !== null && 'next' in result;

/** The type names in error messages about wrong arguments. */
const WANTED: Readonly<Record<ParameterType, string>> = {
  any: 'interface {}',
  string: 'string',
  sample: '*template.sample',
  vector: 'template.queryResult',
};

const fits = (value: Value, type: ParameterType): boolean => {
  if (type === 'any') return true;
  if (type === 'string') return typeof value === 'string';
  return value !== null && typeof value === 'object' && 'type' in value && value.type === WANTED[type];
};

/** Turns the text of an action into what is written. */
export type Escape = (text: string, action: Pipe) => string;

class Execution {
  output = '';
  private readonly template: Template;
  private readonly functions: TemplateFunctions;
  private readonly escape: Escape;
  private steps = 0;
  private characters = 0;
  private calls = 0;
  private variables: [string, Value][] = [];

  constructor(template: Template, functions: TemplateFunctions, escape: Escape) {
    this.escape = escape;
    this.template = template;
    this.functions = functions;
  }

  *run(nodes: readonly Node[], dot: Value): Task<void> {
    const { variables } = this;
    this.variables = [['$', dot]];
    yield* this.nodes(nodes, dot);
    this.variables = variables;
  }

  private *nodes(nodes: readonly Node[], dot: Value): Task<Signal> {
    for (const node of nodes) {
      if (this.step(node)) yield;
      const signal = yield* this.node(node, dot);
      if (signal !== null) return signal;
    }
    return null;
  }

  private *node(node: Node, dot: Value): Task<Signal> {
    switch (node.kind) {
      case 'text':
        this.write(node, node.text);
        return null;
      case 'action': {
        const value = yield* this.pipe(node.pipe, dot);
        if (node.pipe.variables.length === 0)
          this.write(node, this.escape(value === null ? '<no value>' : valueText(value), node.pipe));
        return null;
      }
      case 'if':
      case 'with':
        return yield* this.inScope(this.choose(node, dot));
      case 'range':
        return yield* this.inScope(this.range(node, dot));
      case 'template':
        yield* this.call(node, dot);
        return null;
      case 'break':
      case 'continue':
        return node.kind;
      default:
        return node satisfies never;
    }
  }

  private *choose(node: Extract<Node, { kind: 'if' | 'with' }>, dot: Value): Task<Signal> {
    const value = yield* this.pipe(node.pipe, dot);
    if (!isTrue(value)) return yield* this.nodes(node.otherwise, dot);
    return yield* this.nodes(node.body, node.kind === 'with' ? value : dot);
  }

  private *range(node: Extract<Node, { kind: 'range' }>, dot: Value): Task<Signal> {
    const over = yield* this.pipe({ ...node.pipe, variables: [] }, dot);
    const items = this.itemsOf(over, node.pipe);
    if (items.length === 0) return yield* this.nodes(node.otherwise, dot);
    for (const [key, item] of items) {
      if (this.step(node)) yield;
      if ((yield* this.inScope(this.turn(node, key, item))) === 'break') break;
    }
    return null;
  }

  /** Runs one iteration of a loop. */
  private *turn(node: Extract<Node, { kind: 'range' }>, key: Value, item: Value): Task<Signal> {
    const { variables, declares } = node.pipe;
    const values = variables.length === 2 ? [key, item] : [item];
    variables.forEach((name, index) => this.set(name, values[index] ?? null, declares));
    return yield* this.nodes(node.body, item);
  }

  private itemsOf(over: Value, place: Place): readonly (readonly [Value, Value])[] {
    if (over === null) return [];
    if (typeof over === 'object' && over.kind === 'list')
      return over.items.map((item, index) => [BigInt(index), item]);
    if (typeof over === 'object' && over.kind === 'map') return sortedEntries(over);
    throw new TemplateExecuteError(place, `range can't iterate over ${valueText(over)}`);
  }

  private *call(node: Extract<Node, { kind: 'template' }>, dot: Value): Task<void> {
    const body = this.template.defined.get(node.name);
    if (body === undefined)
      throw new TemplateExecuteError(node, `template ${JSON.stringify(node.name)} not defined`);
    yield* this.expand(node, body, node.pipe === null ? null : yield* this.pipe(node.pipe, dot));
  }

  /** Expands a defined template into the output. */
  private *expand(place: Place, body: readonly Node[], dot: Value): Task<void> {
    if (this.calls >= MAX_CALLS)
      throw new TemplateExecuteError(place, `exceeded maximum template depth (${MAX_CALLS})`);
    this.calls += 1;
    yield* this.run(body, dot);
    this.calls -= 1;
  }

  /** Prometheus's `tmpl`: returns the text of a defined template. */
  private *textOf(place: Place, [name, dot]: readonly Value[]): Task<string> {
    const body = this.template.defined.get(String(name));
    if (body === undefined)
      throw new TemplateExecuteError(
        place,
        `error calling tmpl: template ${JSON.stringify(name)} not defined`,
      );
    const { output } = this;
    this.output = '';
    yield* this.expand(place, body, dot ?? null);
    const text = this.output;
    this.output = output;
    return text;
  }

  private *inScope(run: Task<Signal>): Task<Signal> {
    const scope = this.variables.length;
    const signal = yield* run;
    this.variables.length = scope;
    return signal;
  }

  private set(name: string, value: Value, declares: boolean): void {
    if (declares) {
      this.variables.push([name, value]);
      return;
    }
    const known = this.variables.findLast(([other]) => other === name);
    if (known !== undefined) known[1] = value;
  }

  private *pipe(pipe: Pipe, dot: Value): Task<Value> {
    let value: Final = NONE;
    for (const command of pipe.commands) {
      if (this.step(command)) yield;
      value = yield* this.command(command, dot, value);
    }
    const result = value === NONE ? null : value;
    for (const name of pipe.variables) this.set(name, result, pipe.declares);
    return result;
  }

  private *command(command: Command, dot: Value, final: Final): Task<Value> {
    const [head, ...args] = command.operands;
    if (head.kind === 'function') return yield* this.apply(head.name, command, args, dot, final);
    const hasArguments = args.length > 0 || final !== NONE;
    if (head.kind === 'chain' && hasArguments) {
      const result = yield* this.callMethod(head, args, dot, final);
      if (result !== NONE) return result;
    }
    if (head.kind === 'nil') throw new TemplateExecuteError(head, 'nil is not a command');
    const value = yield* this.operand(head, dot);
    if (!hasArguments) return value;
    throw new TemplateExecuteError(
      head,
      head.kind === 'chain'
        ? `${head.names.at(-1) ?? ''} is not a method but has arguments`
        : `can't give argument to non-function ${head.source}`,
    );
  }

  /** Calls the last name of a chain with arguments, as in `.Labels.Remove .Names`. Returns NONE if it is no method. */
  private *callMethod(
    { base, names, ...place }: Extract<Operand, { kind: 'chain' }>,
    operands: readonly Operand[],
    dot: Value,
    final: Final,
  ): Task<Final> {
    const owner = names
      .slice(0, -1)
      .reduce((value, name) => this.field(value, name, place), yield* this.operand(base, dot));
    const method = methodOf(owner, names.at(-1) ?? '');
    if (method === undefined) return NONE;
    const args: Value[] = [];
    for (const operand of operands) args.push(yield* this.operand(operand, dot));
    return method(final === NONE ? args : [...args, final]);
  }

  private *operand(operand: Operand, dot: Value): Task<Value> {
    switch (operand.kind) {
      case 'dot':
        return dot;
      case 'nil':
        return null;
      case 'literal':
        return operand.value;
      case 'variable':
        return this.variables.findLast(([name]) => name === operand.name)?.[1] ?? null;
      case 'function':
        return yield* this.apply(operand.name, operand, [], dot, NONE);
      case 'pipe':
        return yield* this.pipe(operand.pipe, dot);
      case 'chain':
        return operand.names.reduce(
          (value, name) => this.field(value, name, operand),
          yield* this.operand(operand.base, dot),
        );
      default:
        return operand satisfies never;
    }
  }

  private field(value: Value, name: string, place: Place): Value {
    if (value === null)
      throw new TemplateExecuteError(place, `nil data; no entry for key ${JSON.stringify(name)}`);
    const method = methodOf(value, name);
    if (method !== undefined) return method([]);
    if (typeof value === 'object' && value.kind === 'map') return value.entries.get(name) ?? value.zero;
    const found = typeof value === 'object' && value.kind === 'struct' ? value.fields.get(name) : undefined;
    if (found === undefined)
      throw new TemplateExecuteError(place, `can't evaluate field ${name} in type ${typeName(value)}`);
    return found;
  }

  private *apply(
    name: string,
    place: Place,
    operands: readonly Operand[],
    dot: Value,
    final: Final,
  ): Task<Value> {
    const called = this.functions[name];
    if (called === undefined)
      throw new TemplateExecuteError(place, `${JSON.stringify(name)} is not a defined function`);
    this.checkCount(name, called, place, operands.length + (final === NONE ? 0 : 1));
    if (name === 'and' || name === 'or') return yield* this.shortCircuit(name, operands, dot, final);
    const args: Value[] = [];
    for (const operand of operands) {
      const value = yield* this.operand(operand, dot);
      this.checkType(value, called.parameters[args.length] ?? called.variadic ?? 'any', operand);
      args.push(value);
    }
    if (final !== NONE) {
      this.checkType(final, called.parameters[args.length] ?? called.variadic ?? 'any', place);
      args.push(final);
    }
    if (name === 'tmpl') return yield* this.textOf(place, args);
    for (const arg of args) if (typeof arg === 'string') this.count(place, arg.length);
    const result = yield* this.invoke(name, called, place, args);
    if (typeof result === 'string') this.count(place, result.length);
    return result;
  }

  private *invoke(name: string, called: TemplateFunction, place: Place, args: readonly Value[]): Task<Value> {
    try {
      const result = called.call(args);
      return isTask(result) ? yield* result : result;
    } catch (cause) {
      const message = messageOf(cause);
      throw new TemplateExecuteError(place, `error calling ${name}: ${message}`);
    }
  }

  /** `and` stops at the first empty value, `or` at the first non-empty one. */
  private *shortCircuit(
    name: 'and' | 'or',
    operands: readonly Operand[],
    dot: Value,
    final: Final,
  ): Task<Value> {
    let value: Value = null;
    for (const operand of operands) {
      value = yield* this.operand(operand, dot);
      if (isTrue(value) === (name === 'or')) return value;
    }
    return final === NONE ? value : final;
  }

  private checkCount(name: string, called: TemplateFunction, place: Place, count: number): void {
    const wanted = called.parameters.length;
    if (called.variadic === undefined ? count === wanted : count >= wanted) return;
    const want = called.variadic === undefined ? String(wanted) : `at least ${wanted}`;
    throw new TemplateExecuteError(place, `wrong number of args for ${name}: want ${want} got ${count}`);
  }

  private checkType(value: Value, type: ParameterType, place: Place): void {
    if (!fits(value, type))
      throw new TemplateExecuteError(
        place,
        `wrong type for value; expected ${WANTED[type]}; got ${typeName(value)}`,
      );
  }

  /** @returns whether it is time to yield */
  private step(place: Place): boolean {
    this.steps += 1;
    if (this.steps > MAX_STEPS)
      throw new TemplateExecuteError(place, `the template takes more than ${MAX_STEPS} steps`);
    return this.steps % STEPS_BETWEEN_RESTS === 0;
  }

  private write(place: Place, text: string): void {
    this.count(place, text.length);
    this.output += text;
  }

  private count(place: Place, characters: number): void {
    this.characters += characters;
    if (this.characters > MAX_CHARACTERS)
      throw new TemplateExecuteError(place, `the template makes more than ${MAX_CHARACTERS} characters`);
  }
}

/**
 * Expands a template with a value, as a cooperative task (Go documentation, package text/template). Steps, calls
 * and length are limited, so every template terminates.
 * @throws TemplateExecuteError
 */
export function* executeTemplate(
  template: Template,
  dot: Value,
  functions: TemplateFunctions,
  escape: Escape = (text) => text,
): Task<string> {
  const execution = new Execution(template, functions, escape);
  yield* execution.run(template.body, dot);
  return execution.output;
}
