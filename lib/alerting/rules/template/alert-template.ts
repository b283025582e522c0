import type { Labels } from '#lib/model/series/labels.ts';
import type { Ms } from '#lib/model/time.ts';
import type { VectorSample } from '#lib/query/promql/value.ts';
import { done } from '#lib/model/task.ts';
import type { Task } from '#lib/model/task.ts';
import type { TemplateData, Templates } from '#lib/alerting/rules/alerting.ts';
import { messageOf } from '#lib/model/message-of.ts';

import { alertFunctions } from './alert-functions.ts';
import type { Template } from './ast.ts';
import { executeTemplate, TemplateExecuteError } from './execute.ts';
import { TemplateSyntaxError } from './lex.ts';
import { parseTemplate } from './parse.ts';
import { stringMap } from './value.ts';
import type { StructValue, Value } from './value.ts';

/** Variables defined before every alert template (Prometheus documentation, "Alerting rules": Templating). */
const PRELUDE =
  '{{$labels := .Labels}}{{$externalLabels := .ExternalLabels}}{{$externalURL := .ExternalURL}}{{$value := .Value}}';
const DATA_TYPE =
  'struct { Labels map[string]string; ExternalLabels map[string]string; ExternalURL string; Value float64 }';

const FUNCTION_NAMES: ReadonlySet<string> = new Set(
  Object.keys(alertFunctions({ externalUrl: '', query: () => done([]) })),
);

/** There are few templates, but they are expanded at every evaluation. */
const MAX_PARSED = 1000;

/** The data that templates can use besides the alert itself. */
export interface TemplateSurroundings {
  readonly externalLabels: Labels;
  readonly externalUrl: string;
  /**
   * Evaluates an expression at a timestamp.
   * @throws Error
   */
  readonly query: (expr: string, at: Ms) => Task<readonly VectorSample[]>;
}

const parseText = (text: string): Template => parseTemplate(PRELUDE + text, FUNCTION_NAMES);

const encoder = new TextEncoder();

const lineOf = (text: string, at: number): { readonly line: number; readonly column: number } => {
  const lines = (PRELUDE + text).slice(0, at).split('\n');
  return { line: lines.length, column: encoder.encode(lines.at(-1)).length }; // Go counts bytes
};

const syntaxText = (name: string, text: string, { at, message }: TemplateSyntaxError): string =>
  `template: ${name}:${lineOf(text, at).line}: ${message}`;

const executeText = (name: string, text: string, { at, source, message }: TemplateExecuteError): string => {
  const { line, column } = lineOf(text, at);
  return `template: ${name}:${line}:${column}: executing ${JSON.stringify(name)} at <${source}>: ${message}`;
};

/** The syntax error in a template, with Go's message; null: none. Some errors occur only during expansion. */
export const checkTemplate = (text: string, alert: string): string | null => {
  try {
    parseText(text);
    return null;
  } catch (cause) {
    if (cause instanceof TemplateSyntaxError) return syntaxText(`__alert_${alert}`, text, cause);
    throw cause;
  }
};

const dataOf = ({ labels, value }: TemplateData, around: TemplateSurroundings): StructValue => ({
  kind: 'struct',
  type: DATA_TYPE,
  fields: new Map<string, Value>([
    ['Labels', stringMap(labels)],
    ['ExternalLabels', stringMap(around.externalLabels)],
    ['ExternalURL', around.externalUrl],
    ['Value', value],
  ]),
});

/** Expands label and annotation templates as Prometheus does. Errors become `<error expanding template: …>`. */
export const createTemplates = (around: TemplateSurroundings): Templates => {
  const parsed = new Map<string, Template>();
  const parse = (text: string): Template => {
    const known = parsed.get(text);
    if (known !== undefined) return known;
    const template = parseText(text);
    if (parsed.size >= MAX_PARSED) parsed.clear();
    parsed.set(text, template);
    return template;
  };
  const expand = (text: string, data: TemplateData, at: Ms): Task<string> => {
    const functions = alertFunctions({
      at,
      externalUrl: around.externalUrl,
      query: (expr) => around.query(expr, at),
    });
    return executeTemplate(parse(text), dataOf(data, around), functions);
  };
  const errorText = (name: string, text: string, cause: unknown): string => {
    if (cause instanceof TemplateSyntaxError)
      return `error parsing template ${name}: ${syntaxText(name, text, cause)}`;
    if (cause instanceof TemplateExecuteError)
      return `error executing template ${name}: ${executeText(name, text, cause)}`;
    return `error executing template ${name}: ${messageOf(cause)}`;
  };
  return {
    *expand(alert, text, data, at) {
      // Most labels and annotations are plain text.
      if (!text.includes('{{')) return text;
      const name = `__alert_${alert}`;
      try {
        return yield* expand(text, data, at);
      } catch (cause) {
        return `<error expanding template: ${errorText(name, text, cause)}>`;
      }
    },
  };
};
