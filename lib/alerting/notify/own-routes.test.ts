import { transcripts } from './testdata/transcripts.ts';

const SLACK = 'slack_configs: [{ api_url: "http://127.0.0.1:1/", send_resolved: true }]';
const configWith = (route: string, integration = SLACK): string =>
  `notify: { route: { receiver: ops, ${route} }, receivers: [{ name: ops, ${integration} }] }`;
const AS_IN_FORM = 'group_by: [alertname], group_by_incident: true, group_wait: 5s';
const FORM = configWith(AS_IN_FORM);
const FILE = configWith('');

const inForm = transcripts('ui');
const inFile = transcripts('file');

for (const [notifies, config, where] of [
  [inForm, FORM, 'form'],
  [inFile, FILE, 'file'],
] as const)
  notifies(
    `with the defaults of the ${where}, deploys and the restart of a follower send nothing`,
    config,
    `
    0s   NodeDown node=shop cluster=shop severity=critical builtin incident=1
    17s  NodeDown node=shop resolved
    25s  NodeDown node=api cluster=api severity=critical builtin incident=2
    41s  NodeDown node=api resolved
    1m   NodeDown node=kv-1 cluster=kv severity=warning builtin incident=3
    75s  QuorumAtRisk cluster=kv severity=warning builtin incident=3 for=15s
    115s NodeDown node=kv-1 resolved
    116s QuorumAtRisk cluster=kv resolved
    1h   end
`,
  );

inForm(
  'a dead check rings after the time of a deploy, and its end is told at once',
  FORM,
  `
    0s   NodeDown node=shop cluster=shop severity=critical builtin incident=1
    10s  restart
      18s ops [1]: shop
    45s  NodeDown node=shop resolved
      50s ops [1]: resolved shop
    1h   end
`,
);

inFile(
  'an outage that begins during the wait for a deploy has a wait of its own, and no deploy rides along with it',
  FILE,
  `
    0s   NodeDown node=shop cluster=shop severity=critical builtin incident=1
    10s  NodeDown node=shop resolved
    20s  NodeDown node=api cluster=api severity=critical builtin incident=2
    45s  NodeDown node=shop cluster=shop severity=critical builtin incident=3
      50s ops []: api
    55s  NodeDown node=shop resolved
    2m   NodeDown node=api resolved
      2m5s ops []: resolved api
    1h   end
`,
);

inForm(
  'a wait below that of the form sends everything',
  configWith('group_wait: 1s'),
  `
    0s   NodeDown node=kv-1 cluster=kv severity=warning builtin
      1s ops []: kv-1
    3s   NodeDown node=kv-1 resolved
      4s ops []: resolved kv-1
    1h   end
`,
);

inForm(
  'a lost quorum is one message and one end, and only a member that stays away is told afterwards',
  FORM,
  `
    0s   NodeDown node=kv-1 cluster=kv severity=warning builtin incident=1
    0s   NodeDown node=kv-2 cluster=kv severity=warning builtin incident=1
    0s   QuorumLost cluster=kv severity=critical builtin incident=1
      5s ops [1]: QuorumLost
    16s  NoLeader cluster=kv severity=critical builtin incident=1 for=15s
    16s  QuorumAtRisk cluster=kv severity=warning builtin incident=1 for=15s
    21m  NodeDown node=kv-1 resolved
    21m  QuorumLost cluster=kv resolved
    21m2s NoLeader cluster=kv resolved
      21m7s ops [1]: resolved QuorumLost
      22m7s ops [1]: kv-2 QuorumAtRisk
    30m  NodeDown node=kv-2 resolved
    30m  QuorumAtRisk cluster=kv resolved
      30m5s ops [1]: resolved kv-2 QuorumAtRisk
    1h   end
`,
);

inForm(
  'a webhook still gets each alert, at the interval',
  configWith(AS_IN_FORM, 'webhook_configs: [{ url: "http://127.0.0.1:1/" }]'),
  `
    0s   QuorumLost cluster=kv severity=critical builtin incident=1
      5s ops [1]: QuorumLost
    16s  NoLeader cluster=kv severity=critical builtin incident=1 for=15s
      5m5s ops [1]: QuorumLost NoLeader
    1h   end
`,
);

inForm(
  'a dead follower warns once, and what gets worse afterwards is sent',
  FORM,
  `
    0s   NodeDown node=kv-1 cluster=kv severity=warning builtin incident=1
      1m ops [1]: kv-1
    61s  ClusterDegraded cluster=kv severity=warning builtin incident=1 for=1m
    20m  NodeDown node=kv-2 cluster=kv severity=warning builtin incident=1
    20m15s QuorumAtRisk cluster=kv severity=warning builtin incident=1 for=15s
      21m ops [1]: kv-1 ClusterDegraded kv-2 QuorumAtRisk
    30m  QuorumLost cluster=kv severity=critical builtin incident=1
      30m5s ops [1]: kv-1 ClusterDegraded kv-2 QuorumAtRisk QuorumLost
    31m  ClusterSplit cluster=kv severity=critical builtin incident=1
      31m5s ops [1]: kv-1 ClusterDegraded kv-2 QuorumAtRisk QuorumLost ClusterSplit
    1h   end
`,
);

inFile(
  'what ends within the wait is told only if writes failed for more than ten seconds, or data was lost',
  FILE,
  `
    0s   QuorumLost cluster=kv severity=critical builtin
    10s  QuorumLost cluster=kv resolved
    10m  QuorumLost cluster=kv severity=critical builtin
    10m11s QuorumLost cluster=kv resolved
    10m20s restart
      10m30s ops []: resolved QuorumLost
    20m  ClusterSplit cluster=kv severity=critical builtin
    20m2s ClusterSplit cluster=kv resolved
      20m30s ops []: resolved ClusterSplit
    1h   end
`,
);

inForm(
  'a slower check of the same outage shares a message, and a later outage in its incident rings',
  FORM,
  `
    0s   NodeDown node=a cluster=a severity=critical builtin incident=1
    9s   NodeDown node=b cluster=b severity=critical builtin incident=1
      18s ops [1]: a b
    50s  NodeDown node=c cluster=c severity=critical builtin incident=1
      5m18s ops [1]: a b c
    6m   NodeDown node=b resolved
    6m8s NodeDown node=c resolved
      7m ops [1]: a, resolved b c
    8m   NodeDown node=b cluster=b severity=critical builtin incident=1
      8m18s ops [1]: a b
    1h   end
`,
);

inFile(
  'an outage that outlasts its wait is told, even if it is over before its message is due',
  FILE,
  `
    0s   NodeDown node=a cluster=web severity=critical builtin
      30s ops []: a
    1m   NodeDown node=b cluster=web severity=critical builtin
    4m   NodeDown node=b resolved
      5m30s ops []: a, resolved b
    1h   end
`,
);

inForm(
  'the end is told under a silence, and what still fires when a silence ends is sent then',
  FORM,
  `
    0s   NodeDown node=a cluster=a severity=critical builtin incident=1
    0s   NodeDown node=b cluster=b severity=critical builtin incident=2
      18s ops [1]: a
      18s ops [2]: b
    1m   silence 10m node=~"a|b|c|d"
    2m   NodeDown node=a resolved
      2m5s ops [1]: resolved a
    3m   NodeDown node=c cluster=c severity=critical builtin incident=3
    3m   NodeDown node=d cluster=d severity=critical builtin incident=4
    8m   NodeDown node=d resolved
      11m ops [2]: b
      11m ops [3]: c
    1h   end
`,
);

inForm(
  'an alert that somebody takes care of isn’t sent again when its silence ends',
  FORM,
  `
    0s   NodeDown node=a cluster=a severity=critical builtin incident=1
      18s ops [1]: a
    1m   acknowledge
    1m   silence 10m node="a"
    1h   end
`,
);

inForm(
  'the ends of a rule that keeps flapping wait for the interval',
  FORM,
  `
    0s   Slow node=a
      5s ops [Slow]: a
    20s  Slow node=a resolved
      25s ops [Slow]: resolved a
    1m   Slow node=a
      1m5s ops [Slow]: a
    80s  Slow node=a resolved
      1m25s ops [Slow]: resolved a
    2m   Slow node=a
      2m5s ops [Slow]: a
    140s Slow node=a resolved
    3m   Slow node=a
    200s Slow node=a resolved
      7m5s ops [Slow]: resolved a
    1h   end
`,
);

inFile(
  'in the file, a rule that was written for Prometheus keeps the interval, but its end is told under a silence',
  FILE,
  `
    0s   Slow node=a
      30s ops []: a
    1m   silence 1h node="a"
    2m   Slow node=a resolved
      5m30s ops []: resolved a
    1h   end
`,
);

transcripts('alertmanager.yml')(
  'an imported route keeps Alertmanager’s timing for built-in alerts',
  configWith('group_wait: 10s'),
  `
    0s   NodeDown node=a cluster=a severity=critical builtin
    5s   NodeDown node=a resolved
    1m   NodeDown node=kv-1 cluster=kv severity=warning builtin
      1m10s ops []: kv-1
    2m   NodeDown node=kv-1 resolved
      6m10s ops []: resolved kv-1
    1h   end
`,
);

inForm(
  'the restart of a server without replicas has the wait of a deploy',
  FORM,
  `
    0s   QuorumLost cluster=wiki severity=critical builtin alone incident=1
    9s   QuorumLost cluster=wiki resolved
    10m  QuorumLost cluster=wiki severity=critical builtin alone incident=2
      10m18s ops [2]: QuorumLost
    1h   end
`,
);

inForm(
  'failed writes that work again before their message are told once, as over, unless they fail again',
  FORM,
  `
    10s  WritesFailing cluster=kv severity=critical builtin incident=1
    12s  WritesFailing cluster=kv kept
    27s  WritesFailing cluster=kv resolved
      30s ops [1]: resolved WritesFailing
    10m  WritesFailing cluster=db severity=critical builtin incident=2
    10m2s WritesFailing cluster=db kept
    10m13s WritesFailing cluster=db holds
      10m15s ops [2]: WritesFailing
    1h   end
`,
);

inForm(
  'a member that comes back soon after the quorum causes no further message',
  FORM,
  `
    0s   NodeDown node=kv-2 cluster=kv severity=warning builtin incident=1
    0s   QuorumLost cluster=kv severity=critical builtin incident=1
      5s ops [1]: QuorumLost
    45s  QuorumLost cluster=kv resolved
      50s ops [1]: resolved QuorumLost
    90s  NodeDown node=kv-2 resolved
    1h   end
`,
);
