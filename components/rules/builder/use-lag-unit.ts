import { useRead } from '#components/shell/read.ts';
import { conditionOf } from '#lib/model/rules/condition.ts';
import { address } from '#lib/view/api.ts';

/** The unit of an expression for the replication lag of one cluster, which depends on its system. Empty for any other. */
export const useLagUnit = (expr: string): string => {
  const subject = conditionOf(expr)?.subject;
  const cluster = subject?.kind === 'signal' && subject.signal === 'lag' ? subject.scope : '';
  const { data } = useRead(cluster === '' ? null : address('/api/clusters/{cluster}', { cluster }), 0);
  const unit = data?.id === cluster ? data.commit?.unit : undefined;
  return unit === undefined ? '' : unit === 'byte' ? 'decbytes' : 'entries';
};
