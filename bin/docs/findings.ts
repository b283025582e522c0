import type { Kind } from '#lib/consensus/findings/kind.ts';
import { KINDS } from '#lib/consensus/findings/registry.ts';
import { asStep } from '#lib/consensus/findings/step.ts';
import { withoutLabel } from '#lib/messages/message.ts';
import { renderText } from '#lib/messages/render.ts';
import { LEVEL_OF_EFFECT } from '#lib/model/clusters/finding.ts';

import { withRunbook } from './lists.ts';
import { code, page, table } from './markdown.ts';

const PLACEHOLDERS = {
  cluster: { name: '', system: '' },
  subjects: [],
  nodeOf: () => undefined,
  name: '_cluster_',
  system: '',
  nodes: '_members_',
  count: 2,
  reason: '',
  command: '',
  dependency: '_dependency_',
};

const alertsCell = ({ alerts = [] }: Kind): string =>
  'none' in alerts
    ? `None. ${alerts.none}`
    : alerts.map((alert) => withRunbook(typeof alert === 'string' ? alert : alert.name)).join(', ');

const stepCell = ({ next }: Kind): string => {
  if (next === undefined) return '';
  return typeof next === 'function'
    ? renderText(withoutLabel(asStep(next(PLACEHOLDERS)).text), 'en')
    : `None. ${next.none}`;
};

export const findingsPage = (): string =>
  page('Findings', [
    'A [finding](../concepts.md#findings) is one problem in a cluster. The API lists them in `verdict.findings`, and rules can read them as `quorate_cluster_finding`. A release may add kinds, so match their `effect` in scripts and rules.',
    'An alert fires once its finding has lasted for the [duration of its rule](alerts.md). Heartbeat jobs only have the alerts about nodes. A message may have a better next step than the one below, if the diagnosis, the `reason` of a refusal or the [state of a member](states.md) tells more. The basis says how it is known: a member or the platform has `stated` it, a request has `measured` it, or it is `inferred`. In the API, a limit that may have nothing to do with the member is `coincident`, and `isRemark` marks a finding whose repair wouldn’t help. The last column says whether a [maintenance](../maintenance.md#what-is-withheld) can explain the finding.',
    ...Object.entries(LEVEL_OF_EFFECT).flatMap(([effect, level]) => [
      `## ${effect}`,
      `If this effect decides the verdict, the level of the cluster is ${code(level)}.`,
      table(
        ['Kind', 'Meaning', 'Basis', 'Alerts', 'Next step', 'Can be planned'],
        Object.entries(KINDS)
          .filter(([, kind]) => kind.effect === effect)
          .map(([name, kind]) => [
            code(name),
            kind.meaning,
            kind.basis ?? 'stated',
            alertsCell(kind),
            stepCell(kind),
            kind.canBePlanned === undefined ? '' : 'yes',
          ]),
      ),
    ]),
  ]);
