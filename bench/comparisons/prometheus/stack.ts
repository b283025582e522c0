import { writeFileSync } from 'node:fs';

import { stringify } from 'yaml';

import { startAlertmanager } from '#bench/harness/alertmanager.ts';
import { startServer } from '#bench/harness/program.ts';

import type { Fleet } from './fleet.ts';
import { startPrometheus } from './peers.ts';
import type { Peer } from './peers.ts';

const startBlackboxExporter = (): ReturnType<typeof startServer> =>
  startServer('/', ({ folder, address }) => {
    const modules = { tcp: { prober: 'tcp', tcp: { preferred_ip_protocol: 'ip4' } } };
    writeFileSync(`${folder}/blackbox.yml`, stringify({ modules }));
    return ['prometheus-blackbox-exporter', '--config.file=blackbox.yml', `--web.listen-address=${address}`];
  });

/**
 * Starts Prometheus, Alertmanager and the blackbox exporter, in this order in the result. Like Quorate, they scrape a
 * fleet, evaluate its rules, and connect to each target once per scrape interval.
 * @param running stops them
 */
export const startStack = async (
  { alerting }: Fleet,
  running: AsyncDisposableStack,
): Promise<readonly [Peer, Peer, Peer]> => {
  const keep = <Started extends Peer>(peer: Started): Started => running.adopt(peer, () => peer.stop());
  const blackbox = keep(await startBlackboxExporter());
  const alertmanager = keep(
    await startAlertmanager({ route: { receiver: 'none' }, receivers: [{ name: 'none' }] }),
  );
  const probes = {
    job_name: 'probes',
    metrics_path: '/probe',
    params: { module: ['tcp'] },
    file_sd_configs: alerting.scrape_configs.flatMap((job) => job.file_sd_configs),
    relabel_configs: [
      ...['__param_target', 'instance'].map((label) => ({
        source_labels: ['__address__'],
        target_label: label,
      })),
      { target_label: '__address__', replacement: blackbox.address },
      { target_label: '__scheme__', replacement: 'http' },
    ],
  };
  const config = {
    ...alerting,
    scrape_configs: [...alerting.scrape_configs, probes],
    alerting: { alertmanagers: [{ static_configs: [{ targets: [new URL(alertmanager.url).host] }] }] },
  };
  return [keep(await startPrometheus(stringify(config))), alertmanager, blackbox];
};
