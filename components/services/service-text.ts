import { useBetween, useTranslations } from '#components/translations.tsx';
import type { CallDto, InfrastructureDto, WorkloadDto } from '#lib/infrastructure/api/schema.ts';

/** Returns a function that writes what is wrong with services, worst first; empty: nothing. */
export const useTroubleText = (): ((
  seen: Pick<InfrastructureDto, 'workloads' | 'calls'>,
  /** How many problems it names. */
  most: number,
) => string) => {
  const t = useTranslations();
  const between = useBetween();
  const callText = ({ from, to, errorShare }: CallDto): string => {
    const names = { from: from.name || t('services.unknown-caller'), to: to.name || t('ui.state.unknown') };
    return errorShare === null
      ? t('services.silent', names)
      : t('services.fails', { ...names, share: errorShare });
  };
  const workloadText = ({ name, desired, ready }: WorkloadDto): string =>
    t('services.missing', { name, ready: ready ?? 0, desired: desired ?? 0 });
  return ({ workloads, calls }, most) =>
    [
      ...workloads.filter(({ isDegraded }) => isDegraded).map(workloadText),
      ...calls.filter(({ isFailing }) => isFailing).map(callText),
    ]
      .slice(0, most)
      .join(between);
};
