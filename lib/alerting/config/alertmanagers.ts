import { compileRelabel } from '#lib/discovery/relabel/relabel.ts';
import type { RelabelRule } from '#lib/discovery/relabel/relabel.ts';
import type { Access } from '#lib/model/targets/access.ts';
import type { Ms } from '#lib/model/time.ts';

import type { AlertingConfig } from './alerting-keys.ts';

/** A server that gets our alerts, and how to reach it. */
export interface Alertmanager {
  readonly url: string;
  readonly timeoutMs: Ms;
  readonly alertRelabel: readonly RelabelRule[];
  readonly access: Access;
}

/** The Alertmanagers of a configuration, after relabeling. Those without a valid address are left out. */
export const alertmanagersOf = ({ alertmanagers }: AlertingConfig): readonly Alertmanager[] =>
  alertmanagers.flatMap(({ scheme, path, groups, relabel, timeoutMs, alertRelabel, access }) => {
    const change = compileRelabel(relabel);
    return groups.flatMap(({ targets, labels }) =>
      targets.flatMap((target): Alertmanager[] => {
        const found = change({ ...labels, __scheme__: scheme, __alerts_path__: path, __address__: target });
        const url = URL.parse(`${found?.__scheme__}://${found?.__address__}${found?.__alerts_path__}`);
        return found === null || url === null ? [] : [{ url: url.href, timeoutMs, alertRelabel, access }];
      }),
    );
  });
