import type { Summary } from '#lib/events/projection.ts';
import { withoutLabel } from '#lib/messages/message.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { Text } from '#lib/model/text.ts';

/** A summary as the annotations `impact`, `cause` and `next_step`. Those with nothing to say are left out. */
export const summaryAnnotations = (
  { impact, cause, next }: Pick<Summary, 'impact' | 'cause' | 'next'>,
  render: (text: Text) => string,
): Labels =>
  Object.fromEntries(
    Object.entries({ impact, cause, next_step: next === null ? [] : [withoutLabel(next)] }).flatMap(
      ([name, texts]) => (texts.length === 0 ? [] : [[name, texts.map((text) => render(text)).join(' ')]]),
    ),
  );
