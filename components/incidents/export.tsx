import { Download } from 'lucide-react';

import { CopyButton } from '#components/shell/copy-button.tsx';
import { DialogButton } from '#components/shell/dialog.tsx';
import { incidentHref } from '#components/shell/hrefs.ts';
import { useLang, useTranslations, useTranslatorFor } from '#components/translations.tsx';
import type { IncidentPageDto } from '#lib/incidents/api/schema.ts';
import { withBasePath } from '#lib/model/base-path.ts';
import { incidentMarkdown } from '#lib/view/client/incident-markdown.ts';

const useReport = (incident: IncidentPageDto): string => {
  const lang = useLang();
  const translatorFor = useTranslatorFor();
  return incidentMarkdown(incident, {
    lang,
    translatorFor,
    zone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    url: location.origin + withBasePath(incidentHref(incident.id)),
  });
};

const Markdown = ({ incident, text }: { incident: IncidentPageDto; text: string }) => {
  const t = useTranslations();
  return (
    <>
      <textarea
        className="well h-[44vh] w-full"
        aria-label={t('incidents.export')}
        data-testid="markdown"
        readOnly
        value={text}
        onFocus={(event) => event.currentTarget.select()}
      />
      <div className="mt-3 flex gap-2">
        <CopyButton text={text} className="primary" />
        <a
          className="btn"
          download={`incident-${incident.id}.md`}
          href={`data:text/markdown;charset=utf-8,${encodeURIComponent(text)}`}
        >
          <Download size={14} strokeWidth={1.5} aria-hidden="true" />
          {t('incidents.download')}
        </a>
      </div>
    </>
  );
};

/** The incident as Markdown for a post-mortem. */
export const ReportButtons = ({ incident }: { incident: IncidentPageDto }) => {
  const t = useTranslations();
  const text = useReport(incident);
  return (
    <>
      <CopyButton text={text} label={t('incidents.copy-report')} />
      <DialogButton
        label={t('incidents.export')}
        title={t('incidents.one', { id: incident.id })}
        note={t('incidents.export-note')}
        shape="pop"
      >
        {() => <Markdown incident={incident} text={text} />}
      </DialogButton>
    </>
  );
};
