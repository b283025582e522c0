import { incidentHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import { WholeNames } from '#components/shell/whole-names.tsx';
import { useBetween, useText, useTranslations } from '#components/translations.tsx';
import type { IncidentDto } from '#lib/incidents/api/schema.ts';

/**
 * What broke, as far as it is known. If the incident is over, the text says so first. One that was merged into another
 * isn't over.
 */
export const Cause = ({
  incident: { state, partOf, title, news, isUnmonitored },
}: {
  incident: IncidentDto;
}) => {
  const t = useTranslations();
  const write = useText();
  const between = useBetween();
  const text = news
    .filter(({ code }) => code !== title.code)
    .map(write)
    .join(between);
  return (
    <WholeNames
      text={
        state === 'open' || partOf !== null
          ? text
          : t(isUnmonitored ? 'incidents.unmonitored' : 'incidents.resolved', { text })
      }
    />
  );
};

/** An incident in a list: its consequence, then its cause in plain weight. */
export const News = ({ incident }: { incident: IncidentDto }) => {
  const { title, news } = incident;
  // The news of a rack or zone begins with its title.
  if ('place' in title.params && news[0]?.code.startsWith('verdict.place'))
    return <Cause incident={incident} />;
  return (
    <>
      <WholeNames text={title.text} />{' '}
      <span className="font-normal text-ink-2">
        <Cause incident={incident} />
      </span>
    </>
  );
};

/** A link to the page of an incident, for use next to its summary. */
export const IncidentLink = ({ id }: { id: string }) => {
  const t = useTranslations();
  return (
    <Link
      href={incidentHref(id)}
      className="relative whitespace-nowrap text-ink-2 underline decoration-line-2 underline-offset-3 hover:text-ink hover:decoration-ink"
    >
      {t('incidents.one', { id })}
    </Link>
  );
};

/** The owner of an incident, or a note that it has none. */
export const OwnerName = ({
  incident: { owner, state },
}: {
  incident: Pick<IncidentDto, 'owner' | 'state'>;
}) => {
  const t = useTranslations();
  if (owner !== null) return <>{owner}</>;
  return (
    <span className={state === 'open' ? 'text-suspect-ink' : 'text-ink-3'}>{t('incidents.no-owner')}</span>
  );
};
