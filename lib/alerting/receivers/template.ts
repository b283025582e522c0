import type { Template } from '#lib/alerting/rules/template/ast.ts';
import { executeTemplate } from '#lib/alerting/rules/template/execute.ts';
import type { Escape } from '#lib/alerting/rules/template/execute.ts';
import { parseTemplate } from '#lib/alerting/rules/template/parse.ts';
import { toMarkup } from '#lib/model/strings/markup.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { runSync } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import type { WebhookPayload } from '../notify/payload.ts';
import { DEFAULT_TEMPLATES } from './default-templates.ts';
import { dataOf } from './template-data.ts';
import { functionsAt } from './template-functions.ts';

/** The texts of a configuration file, which may be templates (Alertmanager documentation, "Notification template reference"). */

const FUNCTION_NAMES: ReadonlySet<string> = new Set(Object.keys(functionsAt(0)));

interface ExpandOptions {
  /** The content of the template files. Later definitions replace earlier ones. */
  readonly files?: readonly string[];
  /** Whether what actions write is escaped for HTML. */
  readonly isHtml?: boolean;
}

const escapeHtml: Escape = (text, action) => {
  const last = action.commands.at(-1)?.operands[0];
  if (last?.kind === 'pipe') return escapeHtml(text, last.pipe);
  const isMarkup = last?.kind === 'function' && (last.name === 'safeHtml' || last.name === 'html');
  return isMarkup ? text : toMarkup(text).replaceAll("'", '&#39;');
};

let defaults: Template | null = null;

/** @throws Error if the template is invalid, or doesn't fit the message */
export const expandOrThrow = (
  text: string,
  message: WebhookPayload,
  at: Ms,
  { files = [], isHtml = false }: ExpandOptions,
): string => {
  if (!text.includes('{{')) return text;
  defaults ??= parseTemplate(DEFAULT_TEMPLATES, FUNCTION_NAMES);
  const own = parseTemplate(text, FUNCTION_NAMES);
  const called = text.includes('template') ? files.map((file) => parseTemplate(file, FUNCTION_NAMES)) : [];
  const defined = new Map([defaults, ...called, own].flatMap((each) => [...each.defined]));
  return runSync(
    executeTemplate({ ...own, defined }, dataOf(message), functionsAt(at), isHtml ? escapeHtml : undefined),
  );
};

/**
 * Expands a text of the configuration file.
 * @returns null if it is empty or its template fails: the caller then uses its default text, since an alert must
 * arrive in any case
 */
export const expand = (
  text: string,
  message: WebhookPayload,
  at: Ms,
  options: ExpandOptions = {},
): string | null => {
  if (text === '') return null;
  try {
    return expandOrThrow(text, message, at, options);
  } catch {
    return null;
  }
};

/** Why a file of templates can't be parsed; null: it can. What is outside of its definitions is never expanded. */
export const syntaxProblem = (file: string): string | null => {
  try {
    parseTemplate(file, FUNCTION_NAMES);
    return null;
  } catch (cause) {
    return messageOf(cause);
  }
};

const SAMPLE_LABELS = { alertname: 'NodeDown', severity: 'critical', instance: '10.0.0.7:9100', job: 'node' };
const SAMPLE: WebhookPayload = {
  receiver: 'ops',
  status: 'firing',
  alerts: [
    {
      status: 'firing',
      labels: SAMPLE_LABELS,
      annotations: { summary: 'A node is down', description: 'It has not answered for a minute' },
      startsAt: '2026-01-01T00:00:00Z',
      endsAt: '0001-01-01T00:00:00Z',
      generatorURL: 'http://monitor.example/',
      fingerprint: '0',
    },
  ],
  groupLabels: { alertname: 'NodeDown' },
  commonLabels: SAMPLE_LABELS,
  commonAnnotations: {},
  externalURL: 'http://monitor.example',
  version: '4',
  groupKey: '{}:{alertname="NodeDown"}',
  truncatedAlerts: 0,
};

const RESOLVED_SAMPLE: WebhookPayload = {
  ...SAMPLE,
  status: 'resolved',
  alerts: SAMPLE.alerts.map((alert) => ({ ...alert, status: 'resolved', endsAt: '2026-01-01T00:05:00Z' })),
};

/** Why a template would fail, tried with a sample alert; null: it works. */
export const templateProblem = (
  text: string,
  files: readonly string[] = [],
  sendsResolved = false,
): string | null => {
  try {
    expandOrThrow(text, SAMPLE, 0, { files });
    if (sendsResolved) expandOrThrow(text, RESOLVED_SAMPLE, 0, { files });
    return null;
  } catch (cause) {
    return messageOf(cause);
  }
};
