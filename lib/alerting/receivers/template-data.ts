import { asText } from '#lib/alerting/rules/template/function.ts';
import { stringMap } from '#lib/alerting/rules/template/value.ts';
import type { ListValue, MapValue, StructValue, Value } from '#lib/alerting/rules/template/value.ts';
import type { Labels } from '#lib/model/series/labels.ts';

import type { WebhookPayload } from '../notify/payload.ts';

export const itemsOf = (value: Value | undefined): readonly Value[] =>
  value !== null && typeof value === 'object' && value.kind === 'list' ? value.items : [];

export const texts = (items: readonly string[]): ListValue => ({
  kind: 'list',
  type: '[]string',
  items,
  methods: { Join: ([separator]) => items.join(asText(separator)) },
});

const struct = (type: string, fields: Readonly<Record<string, Value>>): StructValue => ({
  kind: 'struct',
  type,
  fields: new Map(Object.entries(fields)),
});

/** Sorted by name, with `alertname` first. */
const sortedPairs = (labels: Labels): (readonly [string, string])[] => {
  const rank = (name: string): string => (name === 'alertname' ? '' : name);
  return Object.entries(labels).sort(([a], [b]) => (rank(a) < rank(b) ? -1 : 1));
};

const labelMap = (labels: Labels): MapValue => {
  const pairs = sortedPairs(labels);
  const lists = {
    String: () => pairs.map((pair) => pair.join('=')).join(', '),
    Names: () => texts(pairs.map(([name]) => name)),
    Values: () => texts(pairs.map(([, value]) => value)),
  };
  return {
    ...stringMap(labels),
    type: 'template.KV',
    methods: {
      ...lists,
      SortedPairs: () => ({
        kind: 'list',
        type: 'template.Pairs',
        items: pairs.map(([name, value]) => struct('template.Pair', { Name: name, Value: value })),
        methods: lists,
      }),
      Remove: ([names]) => {
        const removed = new Set(itemsOf(names));
        return labelMap(Object.fromEntries(pairs.filter(([name]) => !removed.has(name))));
      },
    },
  };
};

const alertList = (alerts: WebhookPayload['alerts']): ListValue => ({
  kind: 'list',
  type: 'template.Alerts',
  items: alerts.map((alert) =>
    struct('template.Alert', {
      Status: alert.status,
      Labels: labelMap(alert.labels),
      Annotations: labelMap(alert.annotations),
      StartsAt: { kind: 'time', unixMs: Date.parse(alert.startsAt) },
      EndsAt: { kind: 'time', unixMs: Date.parse(alert.endsAt) },
      GeneratorURL: alert.generatorURL,
      Fingerprint: alert.fingerprint,
    }),
  ),
  methods: {
    Firing: () => alertList(alerts.filter(({ status }) => status === 'firing')),
    Resolved: () => alertList(alerts.filter(({ status }) => status === 'resolved')),
  },
});

/** A message as templates see it. */
export const dataOf = (message: WebhookPayload): StructValue =>
  struct('*template.Data', {
    Receiver: message.receiver,
    Status: message.status,
    Alerts: alertList(message.alerts),
    GroupLabels: labelMap(message.groupLabels),
    CommonLabels: labelMap(message.commonLabels),
    CommonAnnotations: labelMap(message.commonAnnotations),
    ExternalURL: message.externalURL,
    AcknowledgeURL: message.acknowledgeURL ?? '',
  });
