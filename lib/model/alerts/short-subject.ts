/** The labels that distinguish alerts of the same rule. */
export const shortSubject = (labels: Readonly<Record<string, string>>): string =>
  labels.node ??
  labels.cluster ??
  labels.service ??
  labels.instance ??
  Object.entries(labels)
    .filter(([name]) => name !== 'alertname' && name !== 'severity')
    .map(([name, value]) => `${name}=${value}`)
    .join(' ');
