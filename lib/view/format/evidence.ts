import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

/** The page and the report word an incident's evidence alike. */

export type Evidence = IncidentPageDto['evidence'][number];
export type ShownAnswer = Evidence['looks'][number]['answers'][number];

/** Which replica has the most of a lost primary's log, and what promoting it would lose. */
export const successionTexts = ({
  primary,
  unit,
  replicas,
  unread,
}: NonNullable<Evidence['succession']>): Text[] => {
  const fit = replicas.filter(({ isFit }) => isFit);
  const [best] = fit.length > 0 ? fit : replicas;
  if (best === undefined) return [];
  const level = replicas.filter(({ position, isFit }) => position === best.position && isFit === best.isFit);
  const about = { nodes: level.map(({ node }) => node).join(', '), count: level.length, node: primary, unit };
  return [
    message('found.most', about),
    best.missing === null
      ? message('found.loss-unknown', about)
      : message('found.loss', { ...about, missing: best.missing }),
    ...replicas
      .filter((each) => !level.includes(each))
      .map(({ node, position, isFit }) =>
        isFit
          ? message('found.behind', { node, unit, missing: Number(BigInt(best.position) - BigInt(position)) })
          : message('found.unfit', { node }),
      ),
    ...(unread.length === 0 ? [] : [message('found.unread', { nodes: unread.join(', ') })]),
  ];
};

export const changeText = ({ nodes, what, name, from, to }: Evidence['changes'][number]): Text =>
  from === null || to === null
    ? message('member.secret-changed', { node: nodes.join(', '), name })
    : message('member.changed', { node: nodes.join(', '), what, name, from: from || '–', to: to || '–' });

/** @param hidden stands for the value of a secret */
export const differenceRows = (differences: Evidence['differences'], hidden: string) =>
  differences.map(({ name, values }) => ({
    name,
    values: values.map(({ value, nodes }) => ({ value: value === null ? hidden : value || '–', nodes })),
  }));

export const titleOf = ({ inspection, node }: ShownAnswer): Text =>
  message('found.inspection', { inspection, node });

/** The cells of a table, with each session of a chain below the one that it waits for. */
export const rowsOf = ({ rows, depths }: NonNullable<ShownAnswer['table']>): string[][] =>
  rows.map(([first = '', ...rest], i) => {
    const depth = depths?.[i] ?? 0;
    return [depth === 0 ? first : `${'\u00a0\u00a0'.repeat(depth - 1)}└ ${first}`, ...rest];
  });

/** The permissions that Quorate lacks, each with the commands that need it. */
export const grantsIn = (
  answers: readonly ShownAnswer[],
): { readonly grant: string; readonly text: Text }[] =>
  [
    ...Map.groupBy(
      answers.filter(({ outcome }) => outcome === 'denied'),
      ({ grant = '' }) => grant,
    ),
  ].map(([grant, denied]) => ({
    grant,
    text: message('found.denied', {
      commands: [...new Set(denied.map(({ command }) => command))].join(', '),
      hasGrant: String(grant !== ''),
    }),
  }));

/** Members that have logged the same share a line. */
export const sharedQuotes = (
  quotes: Evidence['quotes'],
): (Evidence['quotes'][number] & { readonly nodes: string[] })[] =>
  [...Map.groupBy(quotes, ({ line, isOld }) => `${isOld} ${line.replaceAll(/\d+/g, '')}`).values()]
    .flatMap(([first, ...others]) =>
      first === undefined
        ? []
        : {
            ...first,
            nodes: [...new Set([first, ...others].map(({ node }) => node))],
            count: others.reduce((sum, { count }) => sum + count, first.count),
          },
    )
    .sort(
      (a, b) =>
        Number(a.fault === undefined) - Number(b.fault === undefined) || a.firstAt.localeCompare(b.firstAt),
    );
