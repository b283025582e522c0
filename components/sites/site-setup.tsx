import { useSnapshot } from '#components/shell/live.ts';
import { Snippets } from '#components/shell/snippets.tsx';
import { useBaseUrl } from '#components/shell/use-base-url.ts';
import { useTranslations } from '#components/translations.tsx';

/** What to run and to paste on a site. */
export const SiteSetup = ({ token }: { token: string }) => {
  const t = useTranslations();
  const baseUrl = useBaseUrl();
  const url = useSnapshot().status?.embed.externalUrl ?? baseUrl;
  return (
    <div className="grid gap-4 [&_pre]:break-all [&_pre]:whitespace-pre-wrap">
      <p>{t('sites.setup')}</p>
      {!url.startsWith('https:') && <p className="text-suspect-ink">{t('sites.setup.plain')}</p>}
      <Snippets
        snippets={[
          ['sites.setup.token', `(umask 077; echo ${token} > hub.token)`],
          ['sites.setup.config', `hub:\n  url: ${url}\n  authorization:\n    credentials_file: hub.token`],
          ['sites.setup.start', 'quorate serve --config quorate.yml'],
        ]}
      />
      <p className="text-ink-2">{t('sites.no-url')}</p>
    </div>
  );
};
