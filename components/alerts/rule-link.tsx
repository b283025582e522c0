import { ruleHref } from '#components/shell/hrefs.ts';
import { Link } from '#components/shell/link.tsx';
import type { AlertDto } from '#lib/alerting/api/schema.ts';

/** A link to the rule of an alert. Other programs have their own pages for theirs, or none. */
export const RuleLink = ({
  alert: { ruleId, generatorUrl, isExternal },
  className,
  children,
}: {
  alert: Pick<AlertDto, 'ruleId' | 'generatorUrl' | 'isExternal'>;
  className: string;
  children: React.ReactNode;
}) => {
  if (!isExternal)
    return (
      <Link href={ruleHref(ruleId)} className={className}>
        {children}
      </Link>
    );
  return generatorUrl === null ? (
    <span className="font-strong">{children}</span>
  ) : (
    <a href={generatorUrl} className={className} target="_blank" rel="noreferrer">
      {children}
    </a>
  );
};
