import { useRights } from '#components/accounts/rights.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import type { AlertDto } from '#lib/alerting/api/schema.ts';
import type { SilenceDto } from '#lib/alerting/silences/api/schema.ts';
import { alertScope, joinScopes, matchersScope } from '#lib/model/rights/cluster-scope.ts';
import { labelOf } from '#lib/model/series/labels.ts';
import { matcherText } from '#lib/model/series/matcher-text.ts';
import type { Matcher } from '#lib/model/series/matcher.ts';
import { matchersFor } from '#lib/model/alerts/silence-matchers.ts';

type Alerts = readonly Pick<AlertDto, 'labels'>[];

/** The matchers that can confine a silence, as the API writes them. */
const CONFINING = /^(cluster|node)=(~?)"(.*)"$/;

const confining = (text: string): Matcher[] => {
  const [, name, tilde, value = ''] = CONFINING.exec(text) ?? [];
  return name === undefined
    ? []
    : [{ name, op: tilde === '' ? '=' : '=~', value: value.replaceAll('\\\\', '\\') }];
};

/** What the reader may do about alerts and silences. */
export const useAlertRights = () => {
  const { isEditor, isAnyEditor, editorOf, mayChange } = useRights();
  const { nodes } = useSnapshot();
  const clustersOf = (node: string): string[] => nodes.get(node)?.clusters.map(({ id }) => id) ?? [];
  return {
    /** Without alerts: whether they may change any. */
    mayChangeAlerts: (alerts: Alerts): boolean =>
      isEditor ||
      (alerts.length === 0
        ? isAnyEditor
        : mayChange(joinScopes(alerts.map(({ labels }) => alertScope(labels, clustersOf))))),
    mayChangeSilence: ({ matchers }: Pick<SilenceDto, 'matchers'>): boolean =>
      mayChange(matchersScope(matchers.flatMap(confining), clustersOf)),
    /** The matchers that a new silence starts with. Those of a cluster's editor always say which `cluster` is meant. */
    matchersFor: (alerts: Alerts): string => {
      const text = matchersFor(alerts);
      if (isEditor || alerts.some(({ labels }) => labelOf(labels, 'cluster') !== '')) return text;
      const value = alerts.length === 0 ? (editorOf[0] ?? '') : '';
      return `${text}\n${matcherText({ name: 'cluster', op: '=', value })}`.trimStart();
    },
  };
};
