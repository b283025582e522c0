const GENERAL: ReadonlyMap<string, string> = new Map([
  ['RedisDataLost', 'DataLost'],
  ['KafkaUncleanLeaderElection', 'DataLost'],
]);

/** The general alert in whose place a system's own one fires. Routes, silences and overrides of that one apply to it. */
export const generalOf = (alertname = ''): string | undefined => GENERAL.get(alertname);
