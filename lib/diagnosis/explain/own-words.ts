import type { NodeLookup } from '#lib/consensus/findings/safe-step.ts';
import type { MemberStatus } from '#lib/events/projection.ts';
import { message } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

const MAX_QUOTES = 2;

/** Whether a sentence has the words of a member, which may contain anything from its data. */
export const isQuote = ({ params }: Text): boolean => 'words' in params;

/** Quotes the first members that say something unusual. Those that say the same share a sentence. */
export const quotesOf = (members: readonly MemberStatus[], nodeOf: NodeLookup): Text[] =>
  [...Map.groupBy(members, ({ words = [] }) => words.join('; ').replace(/\.$/, ''))]
    .filter(([words]) => words !== '')
    .slice(0, MAX_QUOTES)
    .map(([words, same]) =>
      message('why.says', {
        nodes: same.map(({ node }) => nodeOf(node)?.name ?? node).join(', '),
        count: same.length,
        words,
      }),
    );
