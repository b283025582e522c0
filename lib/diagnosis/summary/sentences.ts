import type { ClusterStatus, Subject, Summary } from '#lib/events/projection.ts';
import { MAX_LISTED } from '#lib/model/strings/listed.ts';
import type { Text } from '#lib/model/text.ts';

const MAX_NODES = 100;
const MAX_CAUSES = 4;
/** The parameters that are lists of names. */
const LISTS = ['nodes', 'others', 'links'];

/** What a sentence counts them as: checks if each is a check of one address. */
export const countedAs = (
  all: readonly (Pick<ClusterStatus, 'system' | 'members'> | undefined)[],
): 'check' | 'cluster' =>
  all.every((each) => each?.system === 'heartbeats' && each.members.length === 1) ? 'check' : 'cluster';

/** The names in a list of a sentence. */
const namesIn = ({ params }: Text, list = 'nodes'): string[] => {
  const value = params[list];
  return typeof value === 'string' && value !== '' ? value.split(', ') : [];
};

/** A list may end in a count already. */
const shortList = (names: readonly string[]): string => {
  const rest = names
    .slice(MAX_LISTED)
    .reduce((sum, name) => sum + Number(/^\+(\d+)$/.exec(name)?.[1] ?? 1), 0);
  return [...names.slice(0, MAX_LISTED), `+${rest}`].join(', ');
};

/** A sentence that names the first few of each list, and counts the rest. */
export const shortened = (text: Text): Text => {
  const long = LISTS.filter((list) => namesIn(text, list).length > MAX_LISTED);
  if (long.length === 0) return text;
  return {
    ...text,
    params: {
      ...text.params,
      ...Object.fromEntries(long.map((list) => [list, shortList(namesIn(text, list))])),
    },
  };
};

/** Each sentence once, with short lists. */
export const distinct = (texts: readonly Text[]): Text[] => [
  ...new Map(texts.map(shortened).map((text) => [JSON.stringify(text), text])).values(),
];

export const subjectsOf = (
  kind: Subject['kind'],
  all: readonly { readonly id: string; readonly name: string }[],
): Subject[] =>
  all.slice(0, kind === 'node' ? MAX_NODES : Infinity).map(({ id, name }) => ({ kind, id, name }));

/** Keeps a summary short, and lets it state each fact once. */
export const concise = ({ title, impact, cause, next, subjects }: Summary): Summary => {
  const said = distinct([title, ...impact]);
  return {
    title: shortened(title),
    impact: said.slice(1),
    cause: distinct([...said, ...cause]).slice(said.length, said.length + MAX_CAUSES),
    next: next && shortened(next),
    subjects,
  };
};
