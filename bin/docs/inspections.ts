import { SYSTEMS } from '#lib/systems/registry.ts';

import { page, table } from './markdown.ts';
import { pageOf } from './systems.ts';

const code = (text: string): string => `\`${text.replaceAll('|', String.raw`\|`)}\``;

const rows = (): string[][] =>
  SYSTEMS.toSorted((a, b) => a.id.localeCompare(b.id, 'en')).flatMap(({ id, name, inspections = {} }) =>
    Object.entries(inspections).map(([about, { command, grant }]) => [
      `[${name}](../systems/${pageOf(id)})`,
      about,
      code(command),
      grant === undefined ? '' : code(grant),
    ]),
  );

export const inspectionsPage = (): string =>
  page('Inspections', [
    'Use this table to see what Quorate [asks a member in trouble](../evidence.md#inspections), and what to grant for it. Each row has the command with which you would ask the same. Only `settings` is also asked of a healthy member, every ten minutes.',
    `<!-- prettier-ignore -->\n${table(['System', 'About', 'Like', 'Needs'], rows())}`,
    'Without an entry under **Needs**, the login from the system’s page is enough. Patroni and CloudNativePG get PostgreSQL’s questions only with a login for the database. Sentinels get none.',
  ]);
