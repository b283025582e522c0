import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Choice } from '#components/marks/choice.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { TableHead } from '#components/marks/table-head.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { LoadingChart, showFailure } from '#components/shell/failure.tsx';
import { useJson } from '#components/shell/read.ts';
import { useClock } from '#components/shell/use-now.ts';
import { useLang, useTranslations } from '#components/translations.tsx';
import { address } from '#lib/view/api.ts';
import type { DemoDto, FaultRequest } from '#lib/status/demo-schema.ts';
import { request } from '#lib/view/client/http.ts';
import { sinceSpan } from '#lib/view/format/time.ts';

import { Lessons } from './lessons.tsx';
import { Outages } from './outages.tsx';
import { StopSample } from './stop-sample.tsx';

type Member = DemoDto['services'][number];

/** Faults that degrade a node without stopping it. */
const DEGRADATIONS = ['slow', 'drop', 'skew', 'disk-full'] as const;
type Degradation = (typeof DEGRADATIONS)[number];

const UNITS: Partial<Record<FaultRequest['kind'], string>> = { drop: '%', 'disk-fill': ' s' };

const Expectation = ({ kind }: { kind: 'kill' | 'stop' | 'partition' | Degradation }) => {
  const t = useTranslations();
  return <p className="note mb-2">{t(`ui.faults.expect-${kind}`)}</p>;
};

const named = (nodes: readonly string[]) => nodes.map((node) => [node, node] as const);

const CutForm = ({ nodes, act }: { nodes: readonly string[]; act: (fault: FaultRequest) => void }) => {
  const t = useTranslations();
  const [node, setNode] = useState(nodes[0] ?? '');
  const [peer, setPeer] = useState('');
  const [direction, setDirection] = useState<'both' | 'to'>('both');
  return (
    <form
      className="mb-2 grid grid-cols-2 gap-2"
      onSubmit={(event) => {
        event.preventDefault();
        act({ kind: 'partition', node, ...(peer === '' ? {} : { peer }), direction });
      }}
    >
      <Choice label={t('ui.faults.from')} value={node} options={named(nodes)} onChange={setNode} />
      <Choice
        label={t('ui.faults.to')}
        value={peer}
        options={[
          ['', t('ui.faults.everybody')],
          ['monitor', t('ui.monitor')],
          ...named(nodes.filter((each) => each !== node)),
        ]}
        onChange={setPeer}
      />
      <Choice
        label={t('ui.faults.direction')}
        value={direction}
        options={[
          ['both', t('ui.faults.both')],
          ['to', t('ui.faults.one-way')],
        ]}
        onChange={setDirection}
      />
      <Button type="submit" className="self-end justify-center">
        {t('ui.faults.cut')}
      </Button>
    </form>
  );
};

const DegradeForm = ({ demo, act }: { demo: DemoDto; act: (fault: FaultRequest) => void }) => {
  const t = useTranslations();
  const members = demo.groups.flatMap((group) => group.members);
  const [kind, setKind] = useState<Degradation>('slow');
  const [chosen, setNode] = useState('');
  // Services don't write to disk.
  const nodes = (kind === 'disk-full' ? members : [...members, ...demo.services]).map(({ node }) => node);
  const node = nodes.includes(chosen) ? chosen : (nodes[0] ?? '');
  return (
    <>
      <form
        className="mb-2 grid grid-cols-2 gap-2"
        onSubmit={(event) => {
          event.preventDefault();
          act({ kind, node });
        }}
      >
        <Choice label={t('ui.node')} value={node} options={named(nodes)} onChange={setNode} />
        <Choice
          label={t('ui.faults.kind')}
          value={kind}
          options={DEGRADATIONS.map((each) => [each, t(`ui.faults.${each}`)])}
          onChange={setKind}
        />
        <Button type="submit" className="col-start-2 justify-center">
          {t('ui.faults.inject')}
        </Button>
      </form>
      <Expectation kind={kind} />
    </>
  );
};

const MemberRow = ({
  member,
  stopped,
  act,
}: {
  member: Member;
  stopped: boolean;
  act: (fault: FaultRequest) => void;
}) => {
  const t = useTranslations();
  const { node } = member;
  return (
    <tr>
      <td>
        <span className="st">
          <Glyph name={!member.alive ? 'down' : stopped ? 'unknown' : 'up'} />
          {node}
        </span>
      </td>
      <td className="text-ink-3">
        {member.alive
          ? stopped
            ? t('ui.faults.paused')
            : t('ui.pid', { process: String(member.pid) })
          : t('ui.faults.dead')}
      </td>
      <td className="num">
        <span className="inline-flex gap-1">
          {member.alive && (
            <Button
              className="danger"
              aria-label={`${t('ui.faults.kill')} ${node}`}
              onClick={() => act({ kind: 'kill', node })}
            >
              {t('ui.faults.kill')}
            </Button>
          )}
          {member.alive && !stopped && (
            <Button aria-label={`${t('ui.faults.stop')} ${node}`} onClick={() => act({ kind: 'stop', node })}>
              {t('ui.faults.stop')}
            </Button>
          )}
        </span>
      </td>
    </tr>
  );
};

/** Injects faults into the sample cluster, and heals them. */
export const FaultDrawer = ({ open, onClose }: { open: boolean; onClose: () => void }) => {
  const lang = useLang();
  const t = useTranslations();
  const now = useClock();
  const [stopping, setStopping] = useState(false);
  const {
    data: demo,
    error,
    mutate,
  } = useJson(open ? address('/api/demo') : null, {
    refreshInterval: stopping ? 0 : 1000,
    shouldRetryOnError: false,
  });
  const run = (work: Promise<unknown>): void => {
    work.then(() => mutate(), showFailure);
  };
  const act = (fault: FaultRequest): void => run(request('post /api/demo/faults', { body: fault }));
  const members =
    demo === undefined ? [] : [...demo.groups.flatMap((group) => group.members), ...demo.services];
  const faults = demo?.faults ?? [];
  return (
    <Overlay
      open={open}
      onClose={onClose}
      title={t('ui.faults.title')}
      note={t('ui.faults.note')}
      shape="drawer"
    >
      <div className="head">
        <h3 className="font-head">{t('ui.faults.active')}</h3>
        <Button
          className="ml-auto"
          disabled={faults.length === 0}
          onClick={() => run(request('delete /api/demo/faults'))}
        >
          {t('ui.faults.heal-all')}
        </Button>
      </div>
      {demo === undefined ? (
        <LoadingChart error={error} className="mb-4 h-5" />
      ) : faults.length === 0 ? (
        <p className="mb-4 text-ink-2">{t('ui.faults.none')}</p>
      ) : (
        <ul className="mb-4">
          {faults.map((fault) => (
            <li key={fault.id} className="flex min-h-8 items-center gap-2 border-b border-line">
              <Glyph name="down" />
              <b>{fault.kind}</b> {fault.node}
              {fault.value !== undefined && ` ${fault.value}${UNITS[fault.kind] ?? ' ms'}`}
              {fault.peer !== undefined && ` ${fault.direction === 'to' ? '→' : '↔'} ${fault.peer}`}
              <span className="note ml-auto">{now === 0 ? '' : sinceSpan(fault.at, lang, now)}</span>
              <Button
                aria-label={`${t('ui.faults.heal')} ${fault.kind} ${fault.node}`}
                onClick={() => run(request('delete /api/demo/faults/{fault}', { fault: fault.id }))}
              >
                {t('ui.faults.heal')}
              </Button>
            </li>
          ))}
        </ul>
      )}
      {demo !== undefined && <Outages demo={demo} act={act} />}
      {demo !== undefined && <Lessons {...{ demo, act, onClose }} />}
      <table className="grid-table mb-2">
        <TableHead columns={['ui.node', 'ui.state']} action="ui.faults" />
        <tbody>
          {members.map((member) => (
            <MemberRow
              key={member.node}
              member={member}
              stopped={faults.some((fault) => fault.kind === 'stop' && fault.node === member.node)}
              act={act}
            />
          ))}
        </tbody>
      </table>
      <Expectation kind="kill" />
      <Expectation kind="stop" />
      {demo !== undefined && (
        <>
          <h3 className="mt-4 mb-2 font-head">{t('ui.faults.degrade')}</h3>
          <DegradeForm demo={demo} act={act} />
          <h3 className="mt-4 mb-2 font-head">{t('ui.faults.partition')}</h3>
          <CutForm nodes={members.map((member) => member.node)} act={act} />
          <Expectation kind="partition" />
          <StopSample onStopping={setStopping} onStopped={onClose} />
        </>
      )}
    </Overlay>
  );
};
