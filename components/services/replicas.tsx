import { useTranslations } from '#components/translations.tsx';
import type { WorkloadDto } from '#lib/infrastructure/api/schema.ts';

/** How Kubernetes writes the kinds of workloads, in every language. */
export const KIND_NAMES = {
  deployment: 'Deployment',
  statefulset: 'StatefulSet',
  daemonset: 'DaemonSet',
} as const;

/** How many replicas are ready. Nothing for a service that kube-state-metrics doesn't report. */
export const Replicas = ({ workload: { kind, ready, desired } }: { workload: WorkloadDto }) => {
  const t = useTranslations();
  if (kind === null) return null;
  return <>{t('services.replicas', { ready: String(ready ?? '?'), desired: String(desired ?? '?') })}</>;
};
