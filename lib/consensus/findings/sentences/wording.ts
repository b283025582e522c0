import type { ClusterStatus } from '#lib/events/projection.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import type { Text } from '#lib/model/text.ts';

/** A verdict in one sentence, and in two parts for a headline. Both parts take the parameters of the sentence. */
export interface Wording extends Pick<ClusterStatus, 'sentence'> {
  /** Absent: the sentence is short enough. */
  readonly parts?: { readonly headline: MessageCode; readonly detail: MessageCode | 'sentence' | null };
}

/**
 * @param headline only what it means for those who use the cluster
 * @param detail what stands below that, so that nothing of the sentence is lost
 */
export const worded = (
  sentence: Text,
  headline?: MessageCode,
  detail: MessageCode | 'sentence' | null = 'sentence',
): Wording => (headline === undefined ? { sentence } : { sentence, parts: { headline, detail } });

type Worded = Pick<ClusterStatus, 'sentence' | 'parts'>;

/** A verdict in a few words. One that an earlier release stored has only its whole sentence. */
export const headlineOf = ({ sentence, parts }: Worded): Text =>
  parts === undefined ? sentence : { code: parts.headline, params: sentence.params };

/** What to say below the headline; null: nothing. */
export const detailOf = ({ sentence, parts }: Worded): Text | null => {
  const detail = parts?.detail ?? null;
  if (detail === null) return null;
  return detail === 'sentence' ? sentence : { code: detail, params: sentence.params };
};
