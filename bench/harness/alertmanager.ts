import { writeFileSync } from 'node:fs';

import { startServer, isMissing } from './program.ts';

/** An installed Alertmanager, to compare with. */

export const hasAlertmanager = (): boolean => !isMissing('prometheus-alertmanager');

export const ALERTMANAGER_URL = 'http://monitor.example';

export interface Alertmanager {
  readonly pid: number;
  readonly url: string;
  /** Has its `alertmanager.yml`. */
  readonly folder: string;
  stop(): Promise<void>;
}

/** @param config its `alertmanager.yml` */
export const startAlertmanager = (config: object): Promise<Alertmanager> =>
  startServer('/-/ready', ({ folder, address }) => {
    writeFileSync(`${folder}/alertmanager.yml`, JSON.stringify(config));
    return [
      'prometheus-alertmanager',
      `--config.file=${folder}/alertmanager.yml`,
      `--storage.path=${folder}/data`,
      `--web.listen-address=${address}`,
      `--web.external-url=${ALERTMANAGER_URL}`,
      '--web.route-prefix=/',
      '--cluster.listen-address=',
    ];
  });
