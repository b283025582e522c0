import { useBetween, useTranslations } from '#components/translations.tsx';
import type { CallDto, InfrastructureDto, WorkloadDto } from '#lib/infrastructure/api/schema.ts';

interface TroubleText {
  /** The worst present problem in one short sentence; null: there is none. */
  readonly headline: string | null;
  /** Present problems, worst first, then those of the last minutes; empty: none. */
  readonly detail: string;
}

/** Returns a function that writes what is wrong with services. */
export const useTroubleText = (): ((
  seen: Pick<InfrastructureDto, 'workloads' | 'calls'>,
  /** How many problems it names. */
  most: number,
) => TroubleText) => {
  const t = useTranslations();
  const between = useBetween();
  const callText = ({ from, to, isFailing, isTcp, currentErrorShare, errorShare }: CallDto): TroubleText => {
    const names = { from: from.name || t('services.other-callers'), to: to.name || t('ui.state.unknown') };
    if (!isFailing)
      return { headline: null, detail: t('services.failed', { ...names, share: errorShare ?? 1 }) };
    return {
      headline: isTcp
        ? t('service.failing', { service: names.to, unit: 'connections' })
        : t('headline.requests-fail', { name: names.to }),
      detail:
        currentErrorShare === null
          ? t('services.silent', names)
          : t(isTcp ? 'services.connections-fail' : 'services.fails', { ...names, share: currentErrorShare }),
    };
  };
  const workloadText = ({ name, desired, ready }: WorkloadDto): TroubleText => ({
    headline: t('headline.replicas', { name }),
    detail: t('services.missing', { name, ready: ready ?? 0, desired: desired ?? 0 }),
  });
  return ({ workloads, calls }, most) => {
    const texts = [
      ...workloads.filter(({ isDegraded }) => isDegraded).map(workloadText),
      ...calls.filter(({ isFailing, hasFailed }) => isFailing || hasFailed).map(callText),
    ].slice(0, most);
    return { headline: texts[0]?.headline ?? null, detail: texts.map(({ detail }) => detail).join(between) };
  };
};
