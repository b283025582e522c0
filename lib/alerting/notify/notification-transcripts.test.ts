import { transcripts } from './testdata/transcripts.ts';

const notifies = transcripts('alertmanager.yml');

const receivers = (...names: readonly string[]): string =>
  `  receivers: [${names.map((name) => `{ name: ${name}, webhook_configs: [{ url: "http://127.0.0.1:1/${name}" }] }`).join(', ')}]\n`;

const OPS = `notify:
  route: { receiver: ops, group_by: [alertname], group_wait: 30s, group_interval: 5m, repeat_interval: 4h }
${receivers('ops')}`;

notifies(
  'alerts that start together arrive together, later ones at the group interval, and all of them again after 4 hours',
  OPS,
  `
    0s   DiskFull node=a
    10s  DiskFull node=b
      30s ops [DiskFull]: a b
    1m   DiskFull node=c
    2m   NodeDown node=a
      2m30s ops [NodeDown]: a
      5m30s ops [DiskFull]: a b c
    10m  DiskFull node=b resolved
      10m30s ops [DiskFull]: a c, resolved b
      4h2m30s ops [NodeDown]: a
      4h10m30s ops [DiskFull]: a c
    5h   end
`,
);

notifies(
  'an alert that fires again before its resolution was sent is no news, nor is one that came and went unreported',
  OPS,
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1m   DiskFull node=a resolved
    2m   DiskFull node=a
    8m   DiskFull node=b
    9m   DiskFull node=b resolved
    20m  DiskFull node=a resolved
      20m30s ops [DiskFull]: resolved a
    1h   end
`,
);

notifies(
  'an alert goes to the first route that matches, and on from there only with continue',
  `notify:
  route:
    receiver: ops
    group_by: [alertname]
    group_wait: 10s
    routes:
      - { matchers: ['severity="page"'], receiver: pager, group_wait: 0s, continue: true }
      - { matchers: ['team=~"db|kv"'], receiver: storage, group_by: [alertname, zone] }
      - { matchers: ['severity="page"'], receiver: never }
${receivers('ops', 'pager', 'storage', 'never')}`,
  `
    0s   NodeDown node=a severity=page team=db zone=z1
      0s pager [NodeDown]: a
    1s   NodeDown node=b severity=page team=db zone=z2
    2s   NodeDown node=c
    3s   NodeDown node=d team=web
      10s storage [NodeDown z1]: a
      11s storage [NodeDown z2]: b
      12s ops [NodeDown]: c d
      5m pager [NodeDown]: a b
    10m  end
`,
);

notifies(
  'after a restart nothing is sent twice, and what changed meanwhile is sent at the next interval',
  OPS,
  `
    0s   DiskFull node=a
    5s   DiskFull node=b
      30s ops [DiskFull]: a b
    1m   restart
    2m   DiskFull node=a resolved
    3m   restart
      5m30s ops [DiskFull]: b, resolved a
    6m   restart
    20m  DiskFull node=b resolved
    20m  restart
      20m30s ops [DiskFull]: resolved b
    5h   end
`,
);

notifies(
  'a receiver that fails gets the alerts at each interval until it accepts them, resolutions included',
  OPS,
  `
    0s   ops fails
    0s   DiskFull node=a
      30s ops [DiskFull]: a (failed)
    1m   DiskFull node=b
      5m30s ops [DiskFull]: a b (failed)
    6m   ops works
      10m30s ops [DiskFull]: a b
    11m  ops fails
    12m  DiskFull node=a resolved
    12m  DiskFull node=b resolved
      15m30s ops [DiskFull]: resolved a b (failed)
    16m  ops works
      20m30s ops [DiskFull]: resolved a b
    1h   end
`,
);

notifies(
  'a restart within group_wait doesn’t start it again, and a later one sends at once',
  OPS,
  `
    0s   DiskFull node=a
    10s  stop
    20s  restart
      30s ops [DiskFull]: a
    1m   NodeDown node=a
    70s  stop
    4m   restart
      4m ops [NodeDown]: a
    1h   end
`,
);

notifies(
  'after an outage the changes of before are sent once, and those of after it at the next interval',
  OPS,
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1m   DiskFull node=b
    2m   stop
    18m  restart
      18m ops [DiskFull]: a b
    19m  DiskFull node=a resolved
      20m30s ops [DiskFull]: b, resolved a
    1h   end
`,
);

notifies(
  'an outage over the time of a repetition delays it, and the next one follows after repeat_interval',
  OPS,
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1h   stop
    5h   restart
      5h ops [DiskFull]: a
      9h30s ops [DiskFull]: a
    10h  end
`,
);

notifies(
  'without group_by all alerts of a route are one group, and with `...` each is its own',
  `notify:
  route:
    receiver: ops
    group_wait: 10s
    routes: [{ matchers: [kind="apart"], receiver: apart, group_by: ['...'] }]
${receivers('ops', 'apart')}`,
  `
    0s   DiskFull node=a
    1s   NodeDown node=b
    2s   DiskFull node=c kind=apart
    3s   DiskFull node=d kind=apart
      10s ops []: a b
      12s apart [DiskFull apart c]: c
      13s apart [DiskFull apart d]: d
    1m   end
`,
);

notifies(
  'a route takes every setting that it lacks from its parent, and its alerts form groups of their own',
  `notify:
  route:
    receiver: ops
    group_by: [alertname]
    group_wait: 10s
    group_interval: 1m
    routes:
      - matchers: [team="db"]
        receiver: db
        group_interval: 10m
        routes: [{ matchers: [severity="page"], group_wait: 0s }]
${receivers('ops', 'db')}`,
  `
    0s   NodeDown node=a team=db severity=page
      0s db [NodeDown]: a
    1s   NodeDown node=b team=db
    2s   NodeDown node=c
      11s db [NodeDown]: b
      12s ops [NodeDown]: c
    5m   NodeDown node=d team=db
    6m   NodeDown node=e
      6m12s ops [NodeDown]: c e
      10m11s db [NodeDown]: b d
    20m  end
`,
);

notifies(
  'continue goes on to the next sibling, not to those of the parent',
  `notify:
  route:
    receiver: ops
    group_wait: 0s
    routes:
      - matchers: [team="db"]
        receiver: db
        routes:
          - { matchers: [severity="page"], receiver: pager, continue: true }
          - { matchers: [zone="z1"], receiver: zone }
      - { matchers: [team="db"], receiver: never }
${receivers('ops', 'db', 'pager', 'zone', 'never')}`,
  `
    0s   NodeDown node=a team=db severity=page zone=z1
      0s pager []: a
      0s zone []: a
    1s   DiskFull node=b team=db zone=z1
    2s   DiskFull node=c team=db
      2s db []: c
    3s   DiskFull node=d
      3s ops []: d
      5m zone []: a b
    6m   end
`,
);

notifies(
  'a receiver without an address takes alerts off the others, as people do with Watchdog',
  `notify:
  route:
    receiver: ops
    group_wait: 0s
    routes: [{ matchers: [alertname="Watchdog"], receiver: "null" }]
  receivers: [{ name: "null" }, { name: ops, webhook_configs: [{ url: "http://127.0.0.1:1/" }] }]
`,
  `
    0s   Watchdog node=a
    1s   DiskFull node=a
      1s ops []: a
      4h1s ops []: a
    5h   end
`,
);

notifies(
  'a receiver with send_resolved: false hears of no end, but of the alert when it fires again',
  `notify:
  route:
    receiver: ops
    group_by: [alertname]
    group_wait: 0s
    group_interval: 1m
    routes: [{ receiver: quiet, continue: true }, { receiver: ops }]
  receivers:
    - { name: ops, webhook_configs: [{ url: "http://127.0.0.1:1/" }] }
    - { name: quiet, webhook_configs: [{ url: "http://127.0.0.1:1/", send_resolved: false }] }
`,
  `
    0s   DiskFull node=a
    0s   DiskFull node=b
      0s quiet [DiskFull]: a b
      0s ops [DiskFull]: a b
    10s  DiskFull node=a resolved
      1m ops [DiskFull]: b, resolved a
    70s  DiskFull node=b resolved
      2m ops [DiskFull]: resolved b
    3m   DiskFull node=a
      3m quiet [DiskFull]: a
      3m ops [DiskFull]: a
    10m  end
`,
);

notifies(
  'a repetition waits for the next group_interval after repeat_interval',
  `notify:
  route: { receiver: ops, group_wait: 0s, group_interval: 5m, repeat_interval: 7m }
${receivers('ops')}`,
  `
    0s   DiskFull node=a
      0s ops []: a
      10m ops []: a
      20m ops []: a
    21m  DiskFull node=b
      25m ops []: a b
      35m ops []: a b
    36m  end
`,
);

notifies(
  'while one receiver fails, the others hear everything in time',
  `notify:
  route:
    receiver: ops
    group_wait: 0s
    group_interval: 1m
    routes: [{ receiver: pager, continue: true }, { receiver: ops }]
${receivers('ops', 'pager')}`,
  `
    0s   pager fails
    0s   DiskFull node=a
      0s pager []: a (failed)
      0s ops []: a
    30s  DiskFull node=a resolved
      1m ops []: resolved a
    90s  DiskFull node=b
      1m30s pager []: b (failed)
      1m30s ops []: b
    100s pager works
      2m30s pager []: b
    5m   end
`,
);

notifies(
  'a silenced alert is left out of messages, until its silence ends while it still fires',
  OPS,
  `
    0s   silence 1h node="a"
    10s  DiskFull node=a
    20s  DiskFull node=b
      40s ops [DiskFull]: b
      1h40s ops [DiskFull]: a b
    2h   end
`,
);

notifies(
  'an alert that is silenced after its notification is not repeated, but notified again after the silence',
  OPS,
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1h   silence 4h node="a"
      5h30s ops [DiskFull]: a
    6h   end
`,
);

notifies(
  'an alert that resolves while it is silenced is reported as resolved only if the silence ends before the next message is due',
  OPS,
  `
    0s   DiskFull node=a
    0s   NodeDown node=b
      30s ops [DiskFull]: a
      30s ops [NodeDown]: b
    1m   silence 2m node="a"
    1m   silence 1h node="b"
    2m   DiskFull node=a resolved
    2m   NodeDown node=b resolved
      5m30s ops [DiskFull]: resolved a
    8h   end
`,
);

for (const [title, restart] of [
  ['', ''],
  [', even after a restart', '    90m  restart\n'],
])
  notifies(
    `a receiver that was not notified of a silenced resolution hears of the alert again at the repeat interval${title}`,
    OPS,
    `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1m   silence 1h node="a"
    10m  DiskFull node=a resolved
${restart}    2h   DiskFull node=a
      4h30s ops [DiskFull]: a
    5h   end
`,
  );

/** Times of a transcript count from midnight. */
const withInterval = (kind: 'mute' | 'active', from: string, to: string): string => `notify:
  time_intervals: [{ name: some, time_intervals: [{ times: [{ start_time: "${from}", end_time: "${to}" }] }] }]
  route:
    receiver: ops
    group_by: [alertname]
    routes: [{ receiver: ops, ${kind}_time_intervals: [some] }]
${receivers('ops')}`;

notifies(
  'in a muted interval nothing is sent, and afterwards what still fires',
  withInterval('mute', '01:00', '03:00'),
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    61m  DiskFull node=b
    62m  DiskFull node=c
    90m  DiskFull node=c resolved
      3h30s ops [DiskFull]: a b
      7h30s ops [DiskFull]: a b
    8h   end
`,
);

notifies(
  'a route with active intervals sends only within them',
  withInterval('active', '02:00', '04:00'),
  `
    0s   DiskFull node=a
    1h   DiskFull node=b
    90m  DiskFull node=b resolved
      2h30s ops [DiskFull]: a
    3h   DiskFull node=a resolved
      3h30s ops [DiskFull]: resolved a
    5h   DiskFull node=a
      1d2h30s ops [DiskFull]: a
    27h  end
`,
);

notifies(
  'an alert that ends in a muted interval is not reported as over, and is news again after repeat_interval',
  withInterval('mute', '01:00', '03:00'),
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    2h   DiskFull node=a resolved
    210m DiskFull node=a
      4h30s ops [DiskFull]: a
    5h   end
`,
);

notifies(
  'an acknowledged alert is not repeated, but another one in its group is news, and so is its end',
  OPS,
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1m   acknowledge
    9h   DiskFull node=b
      9h30s ops [DiskFull]: a b
    10h  DiskFull node=b resolved
      10h30s ops [DiskFull]: a, resolved b
    20h  DiskFull node=a resolved
      20h30s ops [DiskFull]: resolved a
    21h  DiskFull node=a
      21h30s ops [DiskFull]: a
      1d1h30s ops [DiskFull]: a
    26h  end
`,
);

notifies(
  'an Alertmanager gets an acknowledged alert again, since it would take it for resolved',
  OPS.replace('webhook_configs', 'alertmanager_configs'),
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1m   acknowledge
      4h30s ops [DiskFull]: a
      8h30s ops [DiskFull]: a
    9h   end
`,
);

notifies(
  'messages repeat again as soon as an acknowledgement ends without the alert having resolved',
  OPS,
  `
    0s   DiskFull node=a
      30s ops [DiskFull]: a
    1h   acknowledge 8h
    2h   restart
      9h30s ops [DiskFull]: a
      13h30s ops [DiskFull]: a
    14h  end
`,
);

const ESCALATION = `notify:
  route:
    receiver: chat
    group_by: [alertname]
    group_wait: 0s
    group_interval: 5m
    repeat_interval: 4h
    routes:
      - { receiver: chat, continue: true }
      - { receiver: phone, escalate_after: 10m, continue: true }
      - { receiver: manager, escalate_after: 30m }
${receivers('chat', 'phone', 'manager')}`;

notifies(
  'an alert that nobody acknowledges escalates step by step, also if Quorate was stopped meanwhile',
  ESCALATION,
  `
    0s   NodeDown node=a
      0s chat [NodeDown]: a
    5m   stop
    20m  restart
      20m phone [NodeDown]: a
      30m manager [NodeDown]: a
    42m  NodeDown node=a resolved
      45m chat [NodeDown]: resolved a
      45m phone [NodeDown]: resolved a
      45m manager [NodeDown]: resolved a
    1h   end
`,
);

notifies(
  'an acknowledged alert does not escalate, and its end is reported only to those who know of it',
  ESCALATION,
  `
    0s   NodeDown node=a
      0s chat [NodeDown]: a
      10m phone [NodeDown]: a
    15m  acknowledge
    2h   NodeDown node=a resolved
      2h chat [NodeDown]: resolved a
      2h phone [NodeDown]: resolved a
    3h   end
`,
);

notifies(
  'when an acknowledgement ends, escalation starts again; another alert escalates by itself',
  ESCALATION,
  `
    0s   NodeDown node=a
      0s chat [NodeDown]: a
    2m   acknowledge 1h
    20m  NodeDown node=b
      20m chat [NodeDown]: a b
      30m phone [NodeDown]: b
      50m manager [NodeDown]: b
      1h15m phone [NodeDown]: a b
      1h35m manager [NodeDown]: a b
    3h   end
`,
);

notifies(
  'receivers of a rotation take turns, and the next one gets what nobody acknowledged',
  `notify:
  rotations:
    - name: ops
      receivers: [ann, ben]
      starts: 1970-01-01T09:00
      every: day
      overrides: [{ receiver: ann, from: 1970-01-02T20:00:00Z, to: 1970-01-02T22:00:00Z }]
  route:
    receiver: ann
    group_by: [alertname]
    group_wait: 0s
    group_interval: 5m
    repeat_interval: 1d
    routes:
      - { receiver: ann, continue: true }
      - { receiver: ben }
${receivers('ann', 'ben')}`,
  `
    10h2m DiskFull node=a
      10h2m ann [DiskFull]: a
      1d9h ben [DiskFull]: a
      1d20h ann [DiskFull]: a
    1d21h NodeDown node=b
      1d21h ann [NodeDown]: b
      1d22h ben [NodeDown]: b
    1d22h30m NodeDown node=c
      1d22h30m ben [NodeDown]: b c
    1d23h acknowledge
    3d   end
`,
);
