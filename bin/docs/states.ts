import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { withoutLabel } from '#lib/messages/message.ts';
import { renderText } from '#lib/messages/render.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';
import type { System } from '#lib/systems/system.ts';

import { code, page, table } from './markdown.ts';

const tablesOf = ({ fields }: System): StateTable[] =>
  Object.values(fields).flatMap(({ states = [], peers = [] }) =>
    [states, peers].flat().flatMap((rule) => {
      if ('peers' in rule) return rule.fields.states?.table ?? [];
      return 'table' in rule ? [rule.table] : [];
    }),
  );

const said = (id: string | undefined): string =>
  id === undefined
    ? ''
    : renderText(withoutLabel({ code: id, params: { nodes: '_member_', count: 1 } }), 'en');

/** Values with the same meaning share a row. Those of a member that does all its work are left out. */
const rowsOf = (system: System): string[][] =>
  [...new Map(tablesOf(system).flatMap((each) => Object.entries(each)))].flatMap(([name, { values }]) =>
    [...Map.groupBy(Object.entries(values), ([, state]) => JSON.stringify(state)).values()].flatMap(
      (same) => {
        const state = same[0]?.[1];
        const does = (['votes', 'serves', 'advances'] as const).filter((work) => state?.[work]);
        if (state === undefined || (state.is === 'normal' && does.length === 3)) return [];
        const words = `${code(name)}: ${same.map(([value]) => code(value)).join(', ')}`;
        return [
          [
            words,
            state.is,
            does.join(', ') || 'nothing',
            `${said(state.meaning)} ${said(state.remedy)}`.trim(),
          ],
        ];
      },
    ),
  );

export const statesPage = (): string =>
  page('States of members', [
    'Use this page to look up a state that Quorate [quotes](../concepts.md#causes-and-next-steps). A member _votes_ if it counts toward the quorum or could take over, _serves_ if it answers clients, and _advances_ if it keeps up with new writes. The usual states, in which it does all three, aren’t listed.',
    table(
      ['Kind', 'What Quorate does'],
      [
        ['normal', 'It reports nothing.'],
        ['passing', 'After 5 s, it advises you to wait.'],
        ['deliberate', 'It names the switch.'],
        [
          'symptom',
          'After 5 s, it gives the state as the cause, unless a failed member or link explains it.',
        ],
        ['fault', 'It gives the state as the cause.'],
      ],
    ),
    'A passing or deliberate state in which the member still votes, such as a backup, leaves the cluster healthy for six hours. A read-only Galera server does so for good. A value that Quorate doesn’t know makes the cluster degraded, and ok-to-stop doesn’t count on that member.',
    ...SYSTEMS.toSorted((a, b) => a.name.localeCompare(b.name, 'en')).flatMap((system) => {
      const rows = rowsOf(system);
      return rows.length === 0
        ? []
        : [`## ${system.name}`, table(['State', 'Kind', 'The member', 'Meaning and remedy'], rows)];
    }),
  ]);
