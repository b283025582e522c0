import type { MetricMetadata } from '#lib/metrics/exposition/metadata.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { hasFeature } from '#lib/model/series/features.ts';

/** The endings of a family's series, for types with several series. */
const PART = /_(?:bucket|sum|count|total|created|info)$/;

/**
 * Adds the labels `__type__` and `__unit__` to a page's series, with the feature `type-and-unit-labels` (Prometheus
 * documentation, "Feature flags"). The metadata are read when the first new series asks for them.
 */
export const typeLabels = (metadata: () => readonly MetricMetadata[]): ((labels: Labels) => Labels) => {
  let families: Map<string, Labels> | null = null;
  return (labels) => {
    if (!hasFeature('type-and-unit-labels')) return labels;
    const { __name__: name = '' } = labels;
    families ??= new Map(
      metadata().map(({ metric, type, unit }) => [
        metric,
        { ...(type === 'unknown' ? {} : { __type__: type }), ...(unit === '' ? {} : { __unit__: unit }) },
      ]),
    );
    return { ...labels, ...(families.get(name) ?? families.get(name.replace(PART, ''))) };
  };
};
