import { titledTemplate } from '../alert-titles.ts';
import type { Named } from '../alert-titles.ts';
import type { Templates } from './alerting.ts';
import type { Rule } from './rule.ts';

/** Rule files mean what they do in Prometheus, and a user's description may have commands that need the ids. */
const showsTitles = ({ source }: Pick<Rule, 'source'>, annotation: string): boolean =>
  annotation === 'summary' ? source !== 'file' : annotation === 'description' && source === 'builtin';

/** Templates whose sentences for people have titles instead of ids. */
export const withTitles = (templates: Templates, named: Named): Templates => ({
  ...templates,
  annotationOf: (rule, annotation, text, labels) =>
    showsTitles(rule, annotation) ? titledTemplate(text, labels, named) : text,
});
