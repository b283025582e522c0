import { etcdSeries } from './etcd/by-metrics.ts';
import { consulExporterSeries, consulSeries, nomadSeries } from './hashicorp/by-metrics.ts';
import { kafkaSeries } from './kafka/by-metrics.ts';
import { mongodbSeries } from './mongodb/by-metrics.ts';
import { patroniSeries } from './patroni/by-metrics.ts';
import type { SeriesSource } from './series-source.ts';
import { vaultSeries } from './vault/by-metrics.ts';
import { zookeeperExporterSeries, zookeeperJmxSeries, zookeeperSeries } from './zookeeper/by-metrics.ts';

/** `docs/clusters-from-metrics.md` has a row for each. */
export const SERIES_SOURCES: readonly SeriesSource[] = [
  etcdSeries,
  zookeeperSeries,
  zookeeperJmxSeries,
  zookeeperExporterSeries,
  consulSeries,
  consulExporterSeries,
  nomadSeries,
  vaultSeries,
  patroniSeries,
  kafkaSeries,
  mongodbSeries,
];
