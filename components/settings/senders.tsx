'use client';

import { useIsReadOnly } from '#components/accounts/rights.tsx';
import { Table } from '#components/marks/table.tsx';
import { Loading, showFailure } from '#components/shell/failure.tsx';
import { Headline } from '#components/shell/headline.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useJson } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

const REFRESH_MS = 5000;

/** Which node each sender of spans and log lines belongs to. Users can assign those that weren't recognized. */
export const Senders = () => {
  const t = useTranslations();
  const isReadOnly = useIsReadOnly();
  const nodes = [...useSnapshot().nodes.values()];
  const { data, error, mutate } = useJson(address('/api/senders'), { refreshInterval: REFRESH_MS });
  if (data === undefined)
    return (
      <Loading error={error}>
        <div className="skeleton h-96" />
      </Loading>
    );
  const { senders, spans, lines, aliases } = data;
  const assign = (name: string, node: string | null): void => {
    request('post /api/senders', { body: { name, node } }).then(() => mutate(), showFailure);
  };
  const total = spans.total + lines.total;
  const listed = [
    ...senders,
    ...aliases
      .filter(({ name }) => !senders.some((sender) => sender.name === name))
      .map(({ name, node }) => ({ name, node, service: '', spans: 0, lines: 0 })),
  ];
  return (
    <>
      <Headline>
        {total === 0
          ? t('senders.none')
          : t('senders.verdict', {
              share: Math.floor((100 * (spans.ofNodes + lines.ofNodes)) / total) / 100,
            })}
      </Headline>
      <p className="lede mt-1 mb-5">{t('senders.lede')}</p>
      {listed.length > 0 && (
        <Table
          label={t('senders.title')}
          testId="senders"
          columns={[
            'senders.name',
            'traces.service',
            ['traces.spans', 'num'],
            ['logs.lines', 'num'],
            ['ui.node', 'pl-4'],
          ]}
        >
          {listed.map((sender) => {
            const alias = aliases.find(({ name }) => name === sender.name);
            return (
              <tr key={`${sender.name} ${sender.service}`}>
                <td className="font-mono text-12 wrap-anywhere">{sender.name || t('traces.unnamed')}</td>
                <td>{sender.service}</td>
                <td className="num">{sender.spans.toLocaleString('en')}</td>
                <td className="num">{sender.lines.toLocaleString('en')}</td>
                <td className="pl-4">
                  {sender.name !== '' && (sender.node === null || alias !== undefined) ? (
                    <select
                      className="select"
                      aria-label={t('senders.assign', { name: sender.name })}
                      value={alias?.node ?? ''}
                      disabled={isReadOnly}
                      onChange={({ target }) =>
                        assign(sender.name, target.value === '' ? null : target.value)
                      }
                    >
                      <option value="">{t('senders.no-node')}</option>
                      {nodes.map(({ id, name }) => (
                        <option key={id} value={id}>
                          {name}
                        </option>
                      ))}
                    </select>
                  ) : (
                    (nodes.find(({ id }) => id === sender.node)?.name ?? sender.node)
                  )}
                </td>
              </tr>
            );
          })}
        </Table>
      )}
    </>
  );
};
