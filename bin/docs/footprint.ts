import { SYSTEMS } from '#lib/systems/registry.ts';

import { pageOf } from './systems.ts';
import { page, table } from './markdown.ts';
import { requestsOf } from './requests.ts';
import { TRACES } from './traces.ts';

const rows = (): string[][] =>
  SYSTEMS.toSorted((a, b) => a.id.localeCompare(b.id, 'en')).map((system) => {
    const traces = TRACES[system.id];
    if (traces === undefined || (traces.written === undefined) !== (system.clients?.write === undefined))
      throw new Error(`say in bin/docs/traces.ts what ${system.id} and its write check leave`);
    return [
      `[${system.name}](../systems/${pageOf(system.id)})`,
      requestsOf(system).join('<br>'),
      traces.written === undefined ? traces.left : `${traces.left}<br>**Write check:** ${traces.written}`,
      traces.seen ?? 'only read',
    ];
  });

export const footprintPage = (): string =>
  page('Footprint', [
    'Use this table to tell the owner of a cluster what Quorate does there, or to recognize its lines in a log. For example, a member of ZooKeeper gets `srvr` every second, and logs each one. Quorate stores nothing in a system unless you turn on the [write check](../write-check.md), which runs every 5 s by default.',
    'The intervals are those of a [calm cluster](../load.md#calm-and-fast-pace). A [client check](../write-check.md) opens a new connection, and can be [slowed or turned off](../load.md#slow-the-read-or-turn-it-off). Log lines are those of one healthy member, at the default level.',
    `<!-- prettier-ignore -->\n${table(['System', 'Requests, by interval', 'What they leave', 'Seen with'], rows())}`,
    '¹ Only one member is asked. ² Only with credentials.',
    '## Exceptions',
    [
      '- **Only read** means that the entry comes from the system’s source code, and that no running server was looked at. For the others, the log of a real server was compared with and without Quorate.',
      '- Every request also counts in the system’s own statistics of requests and connections. A proxy, an audit log or a higher log level may record each one.',
      '- A system may log a login or a request that it refuses. [Where credentials go](../credentials.md) lists what each one gets.',
      '- With `system: auto`, and when you add a cluster in the UI, Quorate first [tries the requests of other systems](../load.md#when-the-system-is-unknown). The server may log those as errors.',
      '- A [TCP check](../heartbeats.md#tcp-checks) leaves a log line every 5 s in OpenSSH, and in MariaDB unless it has a [login](../heartbeats.md#mysql-and-mariadb).',
      '- A cluster in trouble is asked [more often](../load.md#calm-and-fast-pace), and gets [inspections](inspections.md). A member’s settings are read every ten minutes. Each [standby](../scaling.md) and [observer](../observers.md) that probes a member adds its own requests.',
      '- Quorate deletes nothing when you turn the write check off or remove a cluster. Delete its node, key, table, database or topic yourself.',
    ].join('\n'),
  ]);
