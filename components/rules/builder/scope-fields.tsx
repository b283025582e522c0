import { useValues } from '#components/explore/use-answers.ts';
import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useDebounced } from '#components/shell/use-debounced.ts';
import { useNow } from '#components/shell/use-now.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';
import { hostNamed } from '#lib/model/clusters/place.ts';
import type { SignalSubject } from '#lib/model/rules/condition.ts';
import { listedHostsIn, ofHostsOf } from '#lib/model/rules/host-queries.ts';
import { listIn, scopeIn, withScope } from '#lib/model/rules/scope.ts';
import type { Scope } from '#lib/model/rules/scope.ts';
import { SIGNALS } from '#lib/model/rules/signals.ts';
import type { Labels } from '#lib/model/series/labels.ts';
import type { QuerySource } from '#lib/model/series/query-source.ts';
import { naturally } from '#lib/model/strings/natural.ts';

import { useLabelValues } from './use-label-values.ts';

/** Some systems count these in bytes, and others in entries. */
const UNIT_BY_SYSTEM = /quorate_member_(?:applied_lag|commit_index)\b/;

/** Returns a function that says what people call the value of a label. */
const useTitled = (): ((label: string, name: string) => string) => {
  const nameOf = useNameOf();
  return (label, name) => {
    if (label === 'node') return nameOf('subject', name);
    if (label !== 'instance') return label === 'cluster' ? nameOf(label, name) : name;
    const host = hostNamed(name);
    const title = nameOf('host', host) === host ? nameOf('subject', name) : nameOf('host', host);
    return title === name ? name : `${title} (${name})`;
  };
};

/** The cluster, host or service of a signal. */
export const SignalScope = ({
  subject,
  onChange,
}: {
  subject: SignalSubject;
  onChange: (subject: SignalSubject) => void;
}) => {
  const t = useTranslations();
  const titled = useTitled();
  const { scope: label, listedBy } = SIGNALS[subject.signal];
  const { clusters } = useSnapshot();
  const listed = useLabelValues(label, listedBy);
  // A cluster without the write check can be chosen, to turn it on.
  const others = SIGNALS[subject.signal].needs === 'write-check' ? clusters.map(({ id }) => id) : [];
  const names = [...new Set(['', ...listed, ...others, subject.scope])];
  return (
    <Choice
      label={t('builder.of')}
      value={subject.scope}
      options={names.map((name) => [name, titled(label, name) || t('builder.any', { label })] as const)}
      onChange={(scope) => onChange({ ...subject, scope })}
    />
  );
};

interface Props {
  readonly query: string;
  /** The rule's label; empty: it has none. */
  readonly cluster: string;
  readonly source: QuerySource | undefined;
  readonly onChange: (query: string) => void;
}

const OneOf = ({ query, scope, source, onChange }: Props & { scope: Scope }) => {
  const t = useTranslations();
  const titled = useTitled();
  const { clusters } = useSnapshot();
  const { data: [found] = [] } = useValues(
    [useDebounced(scope.choices)],
    useNow(),
    false,
    source === 'remote' ? 'default' : 'local',
  );
  const names = Object.keys(scope.labels);
  const systemOf = ({ cluster }: Labels) => clusters.find(({ id }) => id === cluster)?.system;
  const others = (found !== undefined && 'answer' in found ? found.answer.series : [])
    .map(({ labels }) => labels)
    .filter((labels) => names.every((name) => labels[name] !== undefined))
    .filter((labels) => !UNIT_BY_SYSTEM.test(query) || systemOf(labels) === systemOf(scope.labels));
  const keyOf = (labels: Labels): string => names.map((name) => labels[name]).join(' ');
  const byKey = new Map([...others, scope.labels].map((labels) => [keyOf(labels), labels]));
  const textOf = (labels: Labels): string => names.map((name) => titled(name, labels[name] ?? '')).join(', ');
  return (
    <Choice
      label={t('builder.of')}
      value={keyOf(scope.labels)}
      options={naturally(
        Array.from(byKey, ([key, labels]) => [key, textOf(labels)] as const),
        ([, text]) => text,
      )}
      onChange={(key) => onChange(withScope(query, byKey.get(key) ?? {}))}
    />
  );
};

const Listed = ({ label, count, children }: { label: string; count: number; children?: React.ReactNode }) => (
  <p
    className="col-span-full flex flex-wrap items-center gap-x-3 gap-y-1 text-12 text-suspect-ink"
    data-testid="listed"
  >
    {useTranslations()('builder.listed', { label, count })} {children}
  </p>
);

/** A list of hosts, with the offer to follow a cluster instead. */
const ListedHosts = ({ query, hosts, cluster, onChange }: Props & { hosts: readonly string[] }) => {
  const t = useTranslations();
  const titled = useTitled();
  const { clusters } = useSnapshot();
  const follow = (id: string): void => onChange(ofHostsOf(query, { cluster: id }));
  return (
    <>
      <Choice
        label={t('builder.of')}
        value=""
        options={[['', hosts.join(', ')], ...clusters.map(({ id }) => [id, titled('cluster', id)] as const)]}
        onChange={follow}
      />
      <Listed label="instance" count={hosts.length}>
        {cluster !== '' && (
          <Button onClick={() => follow(cluster)}>{t('builder.follow', { cluster })}</Button>
        )}
      </Listed>
    </>
  );
};

/** What any other query is about, if it names that. */
export const QueryScope = (props: Props) => {
  const { query, cluster, source } = props;
  const hosts = source === 'remote' ? null : listedHostsIn(query);
  if (hosts !== null && (hosts.length > 1 || cluster !== '')) return <ListedHosts {...props} hosts={hosts} />;
  const [scope, list] = [scopeIn(query), listIn(query)];
  return (
    <>
      {scope !== null && <OneOf {...props} scope={scope} />}
      {list !== null && <Listed label={list.label} count={list.values.length} />}
    </>
  );
};
