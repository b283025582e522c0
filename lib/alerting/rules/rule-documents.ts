import { z } from 'zod';

import type { PlacedYaml, YamlPath } from '#lib/model/yaml/place.ts';

/** What has the form of a rule file: a whole document, or the `spec` of a PrometheusRule. */
export interface RuleDocument {
  readonly yaml: PlacedYaml;
  /** The namespace and name of the PrometheusRule; null: it is none. */
  readonly object: string | null;
}

const objectKeys = z.object({
  kind: z.string(),
  metadata: z.object({ namespace: z.string().optional(), name: z.string().optional() }).catch({}),
  spec: z.unknown().optional(),
  items: z.array(z.looseObject({})).catch([]),
});

const partOf = (yaml: PlacedYaml, at: YamlPath, value: unknown): PlacedYaml => ({
  value,
  errors: [],
  placeOf: (path) => yaml.placeOf([...at, ...path]),
  placeInText: (path, offset) => yaml.placeInText([...at, ...path], offset),
});

/** The rules in a YAML document. Kubernetes objects of other kinds, as Helm writes them beside the rules, have none. */
export const ruleDocumentsIn = (yaml: PlacedYaml): RuleDocument[] => {
  const { data } = objectKeys.safeParse(yaml.value);
  if (data === undefined) return [{ yaml, object: null }];
  const { kind, metadata, spec, items } = data;
  if (kind.endsWith('List'))
    return items.flatMap((item, i) =>
      // The items of a PrometheusRuleList needn't repeat their kind.
      ruleDocumentsIn(partOf(yaml, ['items', i], { kind: kind.replace(/List$/, ''), ...item })),
    );
  if (kind.toLowerCase() !== 'prometheusrule') return [];
  const object = [metadata.namespace, metadata.name].filter(Boolean).join('/');
  return [{ yaml: partOf(yaml, ['spec'], spec), object }];
};
