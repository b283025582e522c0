import { isMap, isSeq } from 'yaml';
import type { Document } from 'yaml';

import { isAlertmanagerConfig } from '#lib/alerting/config/notify-source.ts';

const entriesOf = (node: unknown): readonly unknown[] =>
  isMap(node) ? node.items.map(({ value }) => value) : isSeq(node) ? node.items : [];

const someHas = (node: unknown, key: string): boolean =>
  entriesOf(node).some((each) => isMap(each) && each.has(key));

/** What to do with another file of a Prometheus setup that was given as the configuration; null: it is none of them. */
export const foreignFileAdvice = (document: Document): string | null => {
  if (isAlertmanagerConfig(document))
    return 'this is a configuration of Alertmanager; name it by --alertmanager.config.file, or by alertmanager_config_file in quorate.yml';
  if (isSeq(document.contents) && someHas(document.contents, 'targets'))
    return 'this is a list of targets; name it in file_sd_configs of a job in quorate.yml';
  if (entriesOf(document.contents).length !== 1) return null;
  if (someHas(document.get('modules'), 'prober'))
    return 'this is a configuration of the blackbox exporter, which Quorate doesn’t read; keep the exporter and give Quorate the prometheus.yml that scrapes it, or write its probes as heartbeats: see docs/moving-over.md#the-blackbox-exporter';
  return someHas(document.get('groups'), 'rules')
    ? 'this is a rule file; name it in rule_files of quorate.yml, or check it with quorate check-rules'
    : null;
};
