import 'server-only';

import { live } from '#lib/alerting/api/services.ts';
import { testedDto } from '#lib/alerting/receivers/api/receivers.ts';
import type { ReceiverTestDto } from '#lib/alerting/receivers/api/schema.ts';
import { testMessage } from '#lib/alerting/receivers/service/receiver-test.ts';
import { textsOf } from '#lib/alerting/receivers/text.ts';
import { actor } from '#lib/http/principal.ts';

import type { RuleExampleDto, RuleMessageDto } from './schema.ts';

const MAX_CHARACTERS = 2000;

/** What receivers would get for a draft. An error in a template becomes its text, as in a real message. */
export const previewMessage = async (
  example: RuleExampleDto,
  signal: AbortSignal,
): Promise<RuleMessageDto> => {
  const alert = await live().rules.example(example, signal);
  const { message, notice } = testMessage({ name: '' }, 'preview', 0, '', alert);
  const texts = textsOf(notice, message);
  // A real message has its links where this one would repeat the title.
  const text = texts.plain(MAX_CHARACTERS);
  return { ...alert, title: texts.title, text: text === notice.topics[0]?.title ? '' : text };
};

/** Sends that message under another name, so that neither people nor programs take it for the real alert. */
export const sendTestMessage = async (
  { receiver, ...example }: RuleExampleDto & { readonly receiver: string },
  signal: AbortSignal,
): Promise<ReceiverTestDto> => {
  const { labels, annotations } = await live().rules.example(example, signal);
  const alert = {
    labels: { ...labels, alertname: `Test of ${example.name}` },
    annotations: { ...annotations, summary: `Test: ${annotations.summary ?? ''}` },
  };
  return testedDto(await live().receivers.testWith(receiver, alert, actor()));
};
