import { SectionHead } from '#components/marks/section-head.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { StatusMark } from '#components/marks/state.tsx';
import { nodeHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useJson } from '#components/shell/read.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { ApiError } from '#lib/view/client/http.ts';
import { phiText } from '#lib/view/format/number.ts';

/** State, suspicion, role and term of a node at a time. */
export const NodeThen = ({ node, at }: { node: string; at: string }) => {
  const t = useTranslations();
  const lang = useLang();
  const once = { revalidateOnFocus: false };
  const { data, error } = useJson(address('/api/nodes/{node}', { node, at, lang }), once);
  const [member] = data?.clusters ?? [];
  const { data: cluster } = useJson(
    member === undefined ? null : address('/api/clusters/{cluster}', { cluster: member.id, at, lang }),
    once,
  );
  const term = cluster?.members.find((each) => each.node === node)?.term ?? null;
  return (
    <section data-testid="node-then">
      <SectionHead title={t('traces.node-then')} />
      <p className="flex flex-wrap items-center gap-x-3">
        {data === undefined ? (
          <b>{node}</b>
        ) : (
          <Link href={`${nodeHref(node)}?at=${encodeURIComponent(at)}`} className="font-strong">
            {data.title ?? data.name}
          </Link>
        )}
        {error instanceof ApiError && error.status === 404 && (
          <span className="text-ink-3">{t('traces.unmonitored')}</span>
        )}
        {data !== undefined && (
          <>
            <StatusMark status={data.status} />
            <span className="text-ink-2">φ {phiText(data.suspicion.phi)}</span>
            {data.clusters.map(({ id, role }) => (
              <span key={id} className="text-ink-2">
                <Name kind="cluster" id={id} />, {t(`ui.role.${role}`)}
              </span>
            ))}
            {term !== null && <span className="text-ink-2">{t('logs.term', { term: term.text })}</span>}
          </>
        )}
      </p>
    </section>
  );
};
