import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useBetween, useText } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';

export interface Warning {
  readonly text: string;
  /** No value can pass its threshold. */
  readonly isUnreachable: boolean;
  /** It has its data, but doesn't do all that it seems to. */
  readonly isMisleading: boolean;
}

/** Why rules can't fire or their overrides can't act, by rule id. Only the present is known. */
export const useWarnings = (isWanted = true): ReadonlyMap<string, Warning> => {
  const text = useText();
  const between = useBetween();
  const { isPast } = useInstant();
  const { data } = useRead(isPast || !isWanted ? null : address('/api/rules/warnings'), 15_000);
  return new Map(
    isPast
      ? []
      : data?.rules.map(({ id, warnings }) => [
          id,
          {
            text: warnings.map(text).join(between),
            isUnreachable: warnings.some(({ code }) => code === 'rule.unreachable'),
            isMisleading: warnings.every(
              ({ code }) => code === 'rule.listed-hosts' || code === 'rule.other-unit',
            ),
          },
        ]),
  );
};
