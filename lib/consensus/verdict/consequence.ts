import type { MessageCode } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

/** The short forms take their parameters from the verdict. Other verdicts are short already. */
const SHORT: Readonly<Record<string, MessageCode>> = {
  'verdict.healthy': 'ui.heading.one-well',
  'verdict.by-design': 'ui.heading.one-well',
  'verdict.degraded': 'headline.degraded',
  'verdict.at-risk': 'headline.at-risk',
  'verdict.dependency-at-risk': 'headline.at-risk',
  'verdict.no-spare': 'headline.at-risk',
  'verdict.maybe-at-risk': 'headline.maybe-at-risk',
  'verdict.known-voters': 'headline.maybe-at-risk',
  'verdict.quorum-lost': 'headline.quorum-lost',
  'verdict.no-leader': 'headline.no-leader',
  'verdict.no-sentinel': 'headline.no-master',
  'verdict.contested': 'headline.contested',
  'verdict.split': 'headline.split',
  'verdict.refuses': 'headline.refuses',
  'verdict.write-fails': 'headline.no-writes',
  'verdict.stalled': 'headline.no-writes',
  'verdict.requests-fail': 'headline.no-writes',
  'verdict.some-writes-fail': 'headline.partly',
  'verdict.some-requests-fail': 'headline.partly',
  'verdict.write-unreachable': 'headline.unknown',
  'verdict.contradicted': 'headline.attention',
  'verdict.awaits': 'headline.awaits',
  'verdict.groups-leaderless': 'headline.partly',
  'verdict.replicas-down': 'headline.maybe-partly',
  'verdict.missing': 'headline.missing',
  'verdict.unread': 'headline.unknown',
  'verdict.no-broker': 'headline.unknown',
  'verdict.membership-unclear': 'headline.unknown',
  'verdict.unmonitored': 'headline.unknown',
  'verdict.unknown': 'headline.unknown',
  'verdict.undetected': 'headline.unknown',
  'verdict.data-unread': 'headline.unknown',
  'verdict.unreadable': 'headline.unreadable',
  'verdict.place-gone': 'headline.place-gone',
  'verdict.place-down': 'headline.place-down',
  'verdict.place-both': 'headline.place-down',
  'verdict.place-suspect': 'headline.place-suspect',
  'verdict.nodes-both': 'verdict.nodes-down',
} satisfies Partial<Record<MessageCode, MessageCode>>;

/** What these verdicts say besides their short form. */
const REST: Readonly<Record<string, MessageCode>> = {
  'verdict.place-gone': 'why.place-gone',
  'verdict.write-fails': 'why.write-fails',
  'verdict.requests-fail': 'why.requests-fail',
  'verdict.stalled': 'why.stalled',
} satisfies Partial<Record<MessageCode, MessageCode>>;

/** Where these are lacking, "has lost quorum" wouldn't say what clients notice. */
const NO_QUORUM = ['metadata', 'controllers', 'sentinels', 'servers', 'standby', 'component', 'lease'];
/** With a plain majority, these add only the numbers that the quorum marks show. */
const COUNTS_ONLY = ['verdict.healthy', 'verdict.degraded', 'verdict.at-risk', 'verdict.quorum-lost'];

/** A verdict's sentence in a few words: only what it means for those who use the cluster. */
export const consequenceOf = ({ code, params }: Text): Text => {
  const rule = NO_QUORUM.find((each) => each === params.lack);
  if (code === 'verdict.quorum-lost' && rule !== undefined)
    return { code: 'headline.no-leader', params: { ...params, rule } };
  return { code: SHORT[code] ?? code, params };
};

/** What to say below the consequence, so that nothing of the sentence is lost; null: nothing. */
export const detailOf = (sentence: Text): Text | null => {
  const { code, params } = sentence;
  const rest = REST[code];
  if (rest !== undefined) return { code: rest, params };
  if (code === 'verdict.at-risk' && params.lack === 'majority' && (params.reach ?? 'up') !== 'up')
    return { code: 'why.in-reach', params };
  const isCounted =
    COUNTS_ONLY.includes(code) &&
    (params.lack ?? params.rule) === 'majority' &&
    (params.reach ?? 'up') === 'up';
  return isCounted || SHORT[code] === undefined ? null : sentence;
};
