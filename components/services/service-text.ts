import { useBetween, useTranslate } from '#components/translations.tsx';
import type { InfrastructureDto } from '#lib/infrastructure/api/schema.ts';
import { servicesTrouble } from '#lib/status/summaries/services.ts';

/** Returns a function that writes what `servicesTrouble` finds. */
export const useTroubleText = (): ((
  seen: Pick<InfrastructureDto, 'workloads' | 'calls'>,
  most: number,
) => { readonly headline: string | null; readonly detail: string }) => {
  const translate = useTranslate();
  const between = useBetween();
  return (seen, most) => {
    const { title, details } = servicesTrouble(seen, most, translate);
    return {
      headline: title && translate(title),
      detail: details.map((each) => translate(each)).join(between),
    };
  };
};
