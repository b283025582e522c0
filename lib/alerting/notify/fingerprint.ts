import { hashParts } from '#lib/model/alerts/fingerprint.ts';
import type { Labels } from '#lib/model/series/labels.ts';

/** Remembers a property of label sets. A large group needs it for each message to each webhook. */
const remembered = <T>(compute: (labels: Labels) => T): ((labels: Labels) => T) => {
  const known = new WeakMap<Labels, T>();
  return (labels) => {
    const found = known.get(labels) ?? compute(labels);
    known.set(labels, found);
    return found;
  };
};

export const sortedNames = remembered((labels) => Object.keys(labels).sort());

/**
 * The fingerprint of a label set, as in Prometheus and Alertmanager: a hash of the sorted names and their values.
 */
export const alertmanagerFingerprint = remembered((labels) =>
  hashParts(sortedNames(labels).flatMap((name) => [name, labels[name] ?? ''])),
);
