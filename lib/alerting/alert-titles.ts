import type { NodeStatus } from '#lib/events/projection.ts';
import { hostNamed, placeOf } from '#lib/model/clusters/place.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import { checkIn, titleIn } from '#lib/model/titles.ts';
import type { Naming } from '#lib/model/titles.ts';

/** Labels keep their ids, on which routes and silences depend. Only the texts of an alert have titles. */

export interface Named {
  readonly naming: Naming;
  readonly nodes: ReadonlyMap<string, NodeStatus>;
}

const hostTitle = ({ node, instance = node, host }: Labels, { naming, nodes }: Named): string | undefined => {
  const known = nodes.get(node ?? instance ?? '');
  const name = host ?? (known && placeOf(known).host) ?? hostNamed(instance ?? '');
  return titleIn(naming.titles, 'host', name) ?? titleIn(naming.titles, 'exporter', instance ?? '');
};

/** What people see instead of the value of a label; undefined: that value. */
export const labelTitle = (label: string, labels: Labels, named: Named): string | undefined => {
  const value = labels[label];
  if (value === undefined) return undefined;
  if (label === 'cluster' || label === 'node' || label === 'host')
    return titleIn(named.naming.titles, label, value);
  // A host may run several exporters.
  const title = label === 'instance' ? hostTitle(labels, named) : undefined;
  return title === undefined ? undefined : `${title} (${value})`;
};

/** The annotations `cluster_title`, `node_title`, `host_title` and `check_url`, as far as an alert has them. */
export const titleAnnotations = (labels: Labels, named: Named): Labels => {
  const check = checkIn(named.naming, labels.cluster ?? named.nodes.get(labels.node ?? '')?.job ?? '');
  const all = {
    cluster_title: labelTitle('cluster', labels, named),
    node_title: labelTitle('node', labels, named),
    host_title: hostTitle(labels, named),
    check_url: check?.url,
  };
  return Object.fromEntries(
    Object.entries(all).flatMap(([name, text]) => (text == null ? [] : [[name, text]])),
  );
};

/** An action that only prints a label, unless it continues a URL or an option. */
const PRINTED = /(?<![=/])\{\{\s*\$labels\.(\w+)\s*\}\}/g;

/** A template that prints titles where it printed their ids. Its conditions and queries still get the ids. */
export const titledTemplate = (template: string, labels: Labels, named: Named): string =>
  template.replace(PRINTED, (action, label: string) => {
    const title = labelTitle(label, labels, named);
    return title === undefined ? action : `{{ ${JSON.stringify(title)} }}`;
  });
