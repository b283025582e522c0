import type { Text } from '#lib/model/text.ts';

import type { MessageParams } from './params.ts';

export type MessageCode = keyof MessageParams;

/** The parameters of a message; none if it has no placeholders. */
export type ParamsOf<K extends MessageCode> =
  Readonly<Record<never, never>> extends MessageParams[K]
    ? [params?: Readonly<MessageParams[K]>]
    : [params: Readonly<MessageParams[K]>];

/** A message before translation. Its code and parameters are checked against `en.json`. */
export const message = <K extends MessageCode>(code: K, ...[params]: ParamsOf<K>): Text => ({
  code,
  params: params ?? {},
});

/** A message of `next.*` without its "Next:", for places that label it themselves. */
export const withoutLabel = ({ code, params }: Text): Text => ({
  code,
  params: { ...params, labelled: false },
});
