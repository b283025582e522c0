import { useState } from 'react';
import { toast } from 'sonner';

import { ForEditors } from '#components/accounts/rights.tsx';
import { Button } from '#components/marks/button.tsx';
import { SectionHead } from '#components/marks/section-head.tsx';
import { CopyButton } from '#components/shell/copy-button.tsx';
import { Failure, LoadingChart, useSubmit } from '#components/shell/failure.tsx';
import { useInstant } from '#components/shell/instant.tsx';
import { useRead } from '#components/shell/read.ts';
import { useTranslations } from '#components/translations.tsx';
import { formatDuration } from '#lib/model/time.ts';
import type { Ms } from '#lib/model/time.ts';
import { address } from '#lib/view/api.ts';
import { request } from '#lib/view/client/http.ts';

import { LimitChart } from './limit-chart.tsx';
import { useSensitivity } from './use-sensitivity.ts';

interface Picked {
  cluster: string;
  silenceMs: Ms;
}

const Snippet = ({ cluster, silenceMs }: Picked) => {
  const t = useTranslations();
  const limit = formatDuration(silenceMs);
  const yaml = `detection: { tolerate: ${limit}, max_silence: ${limit} }`;
  return (
    <>
      <p className="note">{t('sensitivity.paste', { name: cluster })}</p>
      <pre className="well whitespace-pre-wrap">{yaml}</pre>
      <CopyButton text={yaml} className="justify-self-start" />
    </>
  );
};

/** Saves the limit of an added target. For one from the file, shows what to paste there. */
const ApplyLimit = ({ cluster, silenceMs, onSaved }: Picked & { onSaved: () => void }) => {
  const t = useTranslations();
  const added = useRead(address('/api/targets'));
  const target = added.data?.targets.find(({ name }) => name === cluster)?.id;
  const { error, isBusy, submit } = useSubmit(async () => {
    if (target === undefined) return;
    await request('put /api/targets/{target}', {
      target,
      body: { tolerateMs: silenceMs, maxSilenceMs: silenceMs, budget: null },
    });
    toast(t('sensitivity.saved', { name: cluster, silenceMs }));
    onSaved();
  });
  if (added.data === undefined) return <Failure message={added.error?.message} />;
  if (target === undefined) return <Snippet cluster={cluster} silenceMs={silenceMs} />;
  return (
    <ForEditors>
      <Button className="primary justify-self-start" disabled={isBusy} onClick={submit}>
        {t('ui.watch.save')}
      </Button>
      <Failure message={error} />
    </ForEditors>
  );
};

const Limits = ({ cluster }: { cluster: string }) => {
  const { data: report, error, mutate } = useSensitivity(cluster);
  const [pickedMs, setPickedMs] = useState<Ms | null>(null);
  if (report === undefined || error !== undefined) return <LoadingChart error={error} className="h-32" />;
  const saved = (): void => {
    setPickedMs(null);
    void mutate();
  };
  return (
    <>
      <LimitChart report={report} pickedMs={pickedMs} onPick={setPickedMs} />
      {pickedMs !== null && <ApplyLimit cluster={cluster} silenceMs={pickedMs} onSaved={saved} />}
    </>
  );
};

/** The choice of a limit of silence on the page of a cluster or job. Past times have no record of gaps. */
export const ClusterSensitivity = ({ cluster }: { cluster: string }) => {
  const t = useTranslations();
  if (useInstant().isPast) return null;
  return (
    <section className="grid max-w-xl grid-cols-1 gap-3">
      <SectionHead title={t('sensitivity.title')} className="mb-0" />
      <Limits key={cluster} cluster={cluster} />
    </section>
  );
};
