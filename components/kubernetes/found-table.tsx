import { ManualLinks } from '#components/shell/manual-links.tsx';
import { Marked } from '#components/marks/glyphs.tsx';
import type { GlyphName } from '#components/marks/glyphs.tsx';
import { Table } from '#components/marks/table.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { clusterHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { FoundClusterDto } from '#lib/kubernetes/api/schema.ts';

/** None of these says anything about a cluster's health. */
const GLYPHS: Readonly<Record<FoundClusterDto['state'], GlyphName>> = {
  monitored: 'up',
  configured: 'up',
  creating: 'unknown',
  checking: 'unknown',
  'needs-login': 'degraded',
  unreadable: 'degraded',
  stopped: 'maintenance',
};

const Login = ({ commands, isNeeded }: { commands: readonly string[]; isNeeded: boolean }) => {
  const t = useTranslations();
  const text = commands.join('\n');
  return (
    <details open={isNeeded}>
      <summary className="cursor-pointer text-ink-2">{t('kubernetes.login')}</summary>
      <div className="my-1 flex items-center justify-between gap-2">
        <span className="note">
          <ManualLinks text={t('kubernetes.login-note')} />
        </span>
        <CopyButton text={text} className="ghost" />
      </div>
      <pre className="well wrap-anywhere whitespace-pre-wrap">{text}</pre>
    </details>
  );
};

const Row = ({ cluster }: { cluster: FoundClusterDto }) => {
  const t = useTranslations();
  const { id, state, configuredAs, systemName, foundBy, pods, error, problems, loginCommands } = cluster;
  const page = state === 'monitored' ? id : configuredAs;
  const hasDetails = error !== null || problems.length + loginCommands.length > 0;
  return (
    <>
      <tr className={hasDetails ? 'has-why' : ''} data-found={id}>
        <td className="wrap wrap-anywhere">
          {page === null ? id : <Link href={clusterHref(page)}>{id}</Link>}
        </td>
        <td className="wrap">
          <Marked glyph={GLYPHS[state]} ink="" word={t(`kubernetes.state.${state}`)} />
          {configuredAs !== null && <span className="note ml-2">{configuredAs}</span>}
        </td>
        <td className="wide">
          {systemName ?? '?'} <span className="note">{foundBy}</span>
        </td>
        <td className="num">
          {pods.ready} / {pods.wanted}
        </td>
      </tr>
      {hasDetails && (
        <tr className="why">
          <td colSpan={4}>
            {error !== null && <p className="font-mono wrap-anywhere text-suspect-ink">{error}</p>}
            {problems.map(({ text }) => (
              <p key={text} className="wrap-anywhere">
                {text}
              </p>
            ))}
            {loginCommands.length > 0 && (
              <Login commands={loginCommands} isNeeded={state === 'needs-login'} />
            )}
          </td>
        </tr>
      )}
    </>
  );
};

export const FoundTable = ({ clusters }: { clusters: readonly FoundClusterDto[] }) => (
  <Table columns={['ui.cluster', 'ui.state', ['kubernetes.system', 'wide'], ['kubernetes.ready', 'num']]}>
    {clusters.map((cluster) => (
      <Row key={cluster.id} cluster={cluster} />
    ))}
  </Table>
);
