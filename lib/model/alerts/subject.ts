type Labels = Readonly<Record<string, string>>;

/** The narrowest first. */
const SUBJECT_LABELS = [
  'node',
  'instance',
  'target',
  'service',
  'cluster',
  'watchdog',
  'site',
  'subject',
  'monitor',
  'job',
];

/** The label that says what an alert is about; undefined: it has none of the usual ones. */
export const subjectLabelOf = (labels: Labels): string | undefined =>
  SUBJECT_LABELS.find((name) => labels[name]);

/** Its value. */
export const subjectOf = (labels: Labels): string | null => labels[subjectLabelOf(labels) ?? ''] ?? null;

/** The same, or else all labels that distinguish alerts of the same rule. */
export const shortSubject = (labels: Labels): string =>
  subjectOf(labels) ??
  Object.entries(labels)
    .filter(([name]) => name !== 'alertname' && name !== 'severity')
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
