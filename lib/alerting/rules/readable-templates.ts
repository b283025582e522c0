import { quantityText } from '#lib/messages/unit-text.ts';
import { QUANTITY, UNIT } from '#lib/model/alerts/rule-annotations.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';

import { titledTemplate } from '../alert-titles.ts';
import type { TemplateData, Templates } from './alerting.ts';
import { defaultSummary } from './default-summary.ts';
import type { SummaryOptions } from './default-summary.ts';
import type { Rule } from './rule.ts';

/** Rule files mean what they do in Prometheus, and a user's description may have commands that need the ids. */
const showsTitles = ({ source }: Pick<Rule, 'source'>, annotation: string): boolean =>
  annotation === 'summary' ? source !== 'file' : annotation === 'description' && source === 'builtin';

const PRINTED_VALUE = /\{\{\s*\$value\s*\}\}/g;

/** A template that prints the value in the unit that its rule names. */
const withUnit = (template: string, rule: Rule, { value }: TemplateData): string =>
  template.replace(
    PRINTED_VALUE,
    () =>
      `{{ ${JSON.stringify(quantityText(value, quantityOf(rule).unit, 'en').replaceAll('\u00a0', ' '))} }}`,
  );

/** Templates whose sentences for people have titles and units, and that give a user's rule a summary if it has none. */
export const readable = (templates: Templates, options: SummaryOptions): Templates => ({
  ...templates,
  annotationOf: (rule, annotation, text, data) => {
    const titled = showsTitles(rule, annotation) ? titledTemplate(text, data.labels, options.named) : text;
    return annotation === 'summary' && UNIT in rule.annotations ? withUnit(titled, rule, data) : titled;
  },
  valueText: (rule, { labels, value }) =>
    quantityText(value, options.termsOf(rule, labels).unit ?? '', 'en').replaceAll('\u00a0', ' '),
  summaryOf: (rule, data, reason) =>
    rule.source === 'ui' || UNIT in rule.annotations || QUANTITY in rule.annotations
      ? defaultSummary(rule, data, options, reason)
      : null,
});
