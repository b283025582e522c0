import { titleAnnotations } from '#lib/alerting/alert-titles.ts';
import type { Named } from '#lib/alerting/alert-titles.ts';
import { nodeClusters } from '#lib/alerting/node-clusters.ts';
import type { Topology } from '#lib/alerting/node-clusters.ts';
import { meets } from '#lib/model/rules/comparison.ts';
import { criticalLevelOf } from '#lib/model/rules/levels.ts';
import { quantityOf } from '#lib/model/rules/quantity.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Task } from '#lib/model/task.ts';
import type { Ms } from '#lib/model/time.ts';

import { activeOf } from './alerting.ts';
import type { TemplateData, Templates } from './alerting.ts';
import { sentLabels } from './cluster-label.ts';
import type { Alert, Rule } from './rule.ts';

const UNSAVED = {
  id: '',
  source: 'ui',
  file: null,
  version: 1,
  group: '',
  kind: 'alert',
  forMs: 0,
  keepFiringForMs: 0,
  enabled: true,
} as const;

/** The gravest alert that a draft would have for a series, as receivers would get it. */
export function* exampleAlert(
  draft: Pick<Rule, 'name' | 'expr' | 'labels' | 'annotations'>,
  series: TemplateData,
  at: Ms,
  {
    templates,
    named,
    externalLabels,
  }: { readonly templates: Templates; readonly named: Named & Topology; readonly externalLabels: Labels },
): Task<Pick<Alert, 'labels' | 'annotations'>> {
  const rule: Rule = { ...UNSAVED, ...draft };
  const critical = criticalLevelOf(rule);
  const limit = critical && quantityOf(critical).comparison;
  const level =
    critical !== null && limit !== null && meets(series.value, limit.op, limit.threshold) ? critical : rule;
  const alert = yield* activeOf(level, series, at, templates);
  const labels = sentLabels({ ...alert, clusters: nodeClusters(named, alert.labels) }, externalLabels);
  return { labels, annotations: { ...titleAnnotations(labels, named), ...alert.annotations } };
}
