import { Link } from '#components/shell/link.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { MessageCode } from '#lib/messages/message.ts';
import type { RuleDto } from '#lib/alerting/rules/api/schema.ts';

import type { RuleForm } from './draft.ts';
import { groupTitle } from '#components/marks/label-text.ts';

/** The name, kind, source and status of a rule. */
export const RuleHead = ({
  form,
  errors,
  rule,
  isReadOnly,
  isDirty,
  change,
  children,
}: {
  form: RuleForm;
  errors: Partial<Record<keyof RuleForm, MessageCode>>;
  /** Null for a new rule. */
  rule: RuleDto | null;
  isReadOnly: boolean;
  isDirty: boolean;
  change: (part: Partial<RuleForm>) => void;
  /** Shown below the name. */
  children: React.ReactNode;
}) => {
  const t = useTranslations();
  const fault = form.expr === '' && form.name === '' ? undefined : errors.name;
  return (
    <div className="min-w-[min(100%,300px)] flex-1">
      <p className="note">
        <Link href="/rules">{t('ui.rules')}</Link> / {groupTitle(form.folder, form.group)} /
      </p>
      <div className="flex flex-wrap items-center gap-2">
        {isReadOnly ? (
          <h1 className="verdict break-words">{form.name}</h1>
        ) : (
          <>
            <h1 className="sr-only">{form.name === '' ? t('ui.rules.new') : form.name}</h1>
            <input
              className="field verdict max-w-[420px]"
              aria-label={t('ui.rules.name')}
              placeholder={form.kind === 'alert' ? t('ui.rules.new') : 'cluster:metric:sum'}
              aria-invalid={fault !== undefined}
              {...(fault === undefined ? {} : { 'aria-describedby': 'name-fault' })}
              value={form.name}
              onChange={(event) => change({ name: event.target.value })}
            />
          </>
        )}
        {form.kind === 'record' && <span className="tag">{t('ui.rules.kind.record')}</span>}
        {rule !== null && <span className="tag">{t(`ui.rules.source.${rule.source}`)}</span>}
        {isReadOnly && rule?.source !== 'builtin' && <span className="tag">{t('ui.rules.read-only')}</span>}
        {rule !== null && <span className="tag">{t('ui.rules.version', { version: rule.version })}</span>}
        {rule !== null && isDirty && <span className="tag">{t('ui.rules.unsaved')}</span>}
        {!form.enabled && <span className="tag">{t('ui.rules.state.off')}</span>}
      </div>
      {/* Its line is reserved, so that the editor below doesn't move. */}
      {!isReadOnly && (
        <p id="name-fault" className="mt-1 min-h-[18px] text-12 text-suspect-ink">
          {fault !== undefined && t(fault, { name: form.name })}
        </p>
      )}
      {children}
    </div>
  );
};
