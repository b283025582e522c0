/** A node that never sends a heartbeat. If one is recorded for it, it was forged. */
export const SILENT_NODE = 'silent-node';

export interface ConfigurationOptions {
  readonly goodPorts: readonly number[];
  readonly badPort: number;
  readonly badPaths: readonly string[];
  readonly intervalSeconds: number;
  /** Credentials that must not appear in any response. */
  readonly secret: string;
  /** File with the token that heartbeats of the silent node require. */
  readonly tokenFile: string;
}

/** Good and misbehaving targets, scraped and probed side by side. No HTTP request can change the file. */
export const configurationOf = (options: ConfigurationOptions): string => {
  const { goodPorts, badPort, badPaths, intervalSeconds, secret, tokenFile } = options;
  const good = [{ targets: goodPorts.map((port) => `127.0.0.1:${port}`) }];
  const bad = [{ targets: [`127.0.0.1:${badPort}`] }];
  // JSON is YAML.
  return JSON.stringify({
    // The misbehaving targets use up their share within a minute, so that memory can be compared from then on.
    storage: { max_series: 200_000 },
    global: { scrape_interval: `${intervalSeconds}s`, scrape_timeout: `${intervalSeconds}s` },
    scrape_configs: [
      { job_name: 'good', static_configs: good },
      ...badPaths.map((path) => ({
        job_name: `bad${path}`,
        metrics_path: path,
        scrape_interval: '5s',
        authorization: { credentials: secret },
        static_configs: bad,
      })),
    ],
    clusters: [{ name: 'bad-huge', system: 'etcd', seeds: [`127.0.0.1:${badPort}`] }],
    heartbeats: [
      { name: 'good', interval: '1s', pull: { path: '/' }, static_configs: good },
      { name: 'pushed', push: {} },
      { name: 'guarded', push: { token_file: tokenFile }, static_configs: [{ targets: [SILENT_NODE] }] },
      ...badPaths.map((path) => ({
        name: `bad-${path.slice(1)}`,
        interval: '1s',
        pull: { path },
        static_configs: [{ targets: [`localhost:${badPort}`] }],
      })),
    ],
  });
};
