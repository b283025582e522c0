import { useState } from 'react';
import { useForm, useWatch } from 'react-hook-form';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import type {
  ReceiverDraftDto,
  ReceiverDto,
  ReceiverFormDto,
  ReceiverPreviewDto,
  ReceiverTestDto,
} from '#lib/alerting/receivers/api/schema.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { formatDuration, parseDuration } from '#lib/model/time.ts';
import { request } from '#lib/view/client/http.ts';

import { MessagePreview } from './message-preview.tsx';
import { PushSubscription } from './push-subscription.tsx';
import { SettingInput } from './setting-input.tsx';

/** The text in the fields: lists have one item per line, durations use Prometheus notation. */
interface Fields {
  readonly name: string;
  /** The settings of all types that the user has chosen so far. */
  readonly settings: Readonly<Record<string, string>>;
  readonly matchers: string;
  readonly groupBy: string;
  readonly byIncident: boolean;
  readonly groupWait: string;
  readonly groupInterval: string;
  readonly repeatInterval: string;
  readonly escalateAfter: string;
  readonly sendResolved: boolean;
}

/** The settings of this type come from the browser. */
const PUSH = 'webpush';

const NEW: Fields = {
  name: '',
  settings: {},
  matchers: '',
  groupBy: 'alertname',
  byIncident: true,
  groupWait: '5s',
  groupInterval: '5m',
  repeatInterval: '4h',
  escalateAfter: '0s',
  sendResolved: true,
};

/** The settings of a receiver by the names of its form. */
export const settingsOf = (
  receiver: Readonly<Record<string, unknown>>,
  form: ReceiverFormDto | undefined,
): Record<string, string> =>
  Object.fromEntries((form?.fields ?? []).map(({ name }) => [name, String(receiver[name] ?? '')]));

const fieldsOf = (receiver: ReceiverDto, form: ReceiverFormDto | undefined): Fields => ({
  name: receiver.name,
  settings: settingsOf(receiver, form),
  matchers: receiver.matchers.join('\n'),
  groupBy: receiver.groupBy.join(', '),
  byIncident: receiver.byIncident,
  groupWait: formatDuration(receiver.groupWaitMs),
  groupInterval: formatDuration(receiver.groupIntervalMs),
  repeatInterval: formatDuration(receiver.repeatIntervalMs),
  escalateAfter: formatDuration(receiver.escalateAfterMs),
  sendResolved: receiver.sendResolved,
});

const list = (text: string, separator: RegExp): string[] =>
  text
    .split(separator)
    .map((item) => item.trim())
    .filter((item) => item !== '');

/** An empty setting is left out, so that its default applies. */
const givenSettings = (fields: Fields, form: ReceiverFormDto | undefined): Record<string, string> =>
  Object.fromEntries(
    (form?.fields ?? []).flatMap(({ name }) => {
      const text = (fields.settings[name] ?? '').trim();
      return text === '' ? [] : [[name, text]];
    }),
  );

const draftOf = (fields: Fields, form: ReceiverFormDto | undefined): ReceiverDraftDto => ({
  name: fields.name.trim(),
  kind: form?.kind ?? '',
  ...givenSettings(fields, form),
  matchers: list(fields.matchers, /\n/),
  groupBy: list(fields.groupBy, /[\s,]+/),
  byIncident: fields.byIncident,
  groupWaitMs: parseDuration(fields.groupWait) ?? 0,
  groupIntervalMs: parseDuration(fields.groupInterval) ?? 0,
  repeatIntervalMs: parseDuration(fields.repeatInterval) ?? 0,
  escalateAfterMs: parseDuration(fields.escalateAfter) ?? 0,
  sendResolved: fields.sendResolved,
});

const isValidSetting = (text: string, { input, isRequired }: ReceiverFormDto['fields'][number]): boolean =>
  text.trim() === '' ? !isRequired : input !== 'url' || /^https?:\/\/\S+$/.test(text.trim());

const isSpan = (text: string): boolean => parseDuration(text.trim()) !== null;

const SPANS = [
  ['groupWait', 'ui.receiver.group-wait'],
  ['groupInterval', 'ui.receiver.group-interval'],
  ['repeatInterval', 'ui.receiver.repeat-interval'],
  ['escalateAfter', 'ui.receiver.escalate-after'],
] as const satisfies readonly (readonly [keyof Fields, MessageCode])[];

const TestResult = ({ result }: { result: ReceiverTestDto }) => {
  const t = useTranslations();
  return (
    <p role="status" className={`st ${result.ok ? 'text-ok-ink' : 'text-down-ink'}`}>
      <Glyph name={result.ok ? 'up' : 'down'} />
      {result.ok
        ? t('ui.receiver.test-ok', {
            status: String(result.status ?? 'none'),
            elapsedMs: Math.round(result.elapsedMs),
          })
        : (result.error ?? t('ui.receiver.failed'))}
    </p>
  );
};

/** Edits a receiver: its settings, which alerts it gets and how they are grouped. It can be tested before saving. */
export const ReceiverForm = ({
  forms,
  receiver,
  onSaved,
}: {
  forms: readonly ReceiverFormDto[];
  /** Null for a new receiver. */
  receiver: ReceiverDto | null;
  onSaved: () => void;
}) => {
  const t = useTranslations();
  const [kind, setKind] = useState(receiver?.kind ?? forms[0]?.kind);
  const form = forms.find((each) => each.kind === kind);
  const stored = receiver === null ? NEW : fieldsOf(receiver, form);
  const { register, handleSubmit, setFocus, setValue, control, formState } = useForm<Fields>({
    defaultValues: stored,
  });
  const endpoint = useWatch({ control, name: 'settings.endpoint' }) ?? '';
  const [result, setResult] = useState<ReceiverTestDto | null>(null);
  const [preview, setPreview] = useState<ReceiverPreviewDto | null>(null);
  const [error, setError] = useState<string | null>(null);
  const attempt = (work: (draft: ReceiverDraftDto) => Promise<void>) =>
    handleSubmit(async (fields) => {
      setError(null);
      setResult(null);
      try {
        await work(draftOf(fields, form));
      } catch (cause) {
        setError(messageOf(cause));
      }
    });
  const save = attempt(async (draft) => {
    if (receiver === null) await request('post /api/receivers', { body: draft });
    else {
      const { id, version } = receiver;
      await request('put /api/receivers/{receiver}', { receiver: id, body: draft, version });
    }
    onSaved();
  });
  const tryOut = attempt(async (draft) =>
    setResult(
      receiver === null
        ? await request('post /api/receivers/test', { body: draft })
        : await request('post /api/receivers/{receiver}/test', { receiver: receiver.id, body: { draft } }),
    ),
  );
  const look = attempt(async (draft) =>
    setPreview(await request('post /api/receivers/preview', { body: draft })),
  );
  const invalid = (name: keyof Fields): boolean => formState.errors[name] !== undefined;
  return (
    <form className="grid gap-3" onSubmit={(event) => void save(event)}>
      {receiver === null && (
        <Field label={t('ui.receiver.type')}>
          <select className="field" value={kind} onChange={(event) => setKind(event.target.value)}>
            {forms.map((each) => (
              <option key={each.kind} value={each.kind}>
                {each.name}
              </option>
            ))}
          </select>
        </Field>
      )}
      <Field label={t('ui.receiver.name')}>
        <input className="field" aria-invalid={invalid('name')} {...register('name', { required: true })} />
      </Field>
      {form?.fields.map((setting) => {
        const path = `settings.${setting.name}` as const;
        const field = register(path, { validate: (text) => isValidSetting(text ?? '', setting) });
        if (form.kind === PUSH) return <input key={setting.name} type="hidden" {...field} />;
        return (
          <SettingInput
            key={`${form.kind}.${setting.name}`}
            setting={setting}
            stored={stored.settings[setting.name] ?? ''}
            field={field}
            invalid={formState.errors.settings?.[setting.name] !== undefined}
            onReplace={(text) => {
              setValue(path, text);
              if (text === '') setFocus(path);
            }}
          />
        );
      })}
      {kind === PUSH && (
        <PushSubscription
          endpoint={endpoint}
          isMissing={formState.isSubmitted}
          onSubscribed={(settings) => {
            for (const [name, text] of Object.entries(settings))
              setValue(`settings.${name}`, text, { shouldValidate: true });
          }}
        />
      )}
      <Field label={t('ui.receiver.matchers')}>
        <textarea
          className="field font-mono"
          rows={2}
          placeholder={'severity="critical"'}
          {...register('matchers')}
        />
      </Field>
      <div className="grid grid-cols-2 gap-3">
        <Field label={t('ui.receiver.group-by')}>
          <input className="field font-mono" {...register('groupBy')} />
        </Field>
        {SPANS.map(([name, code]) => (
          <Field key={name} label={t(code)}>
            <input
              className="field font-mono"
              aria-invalid={invalid(name)}
              {...register(name, { validate: isSpan })}
            />
          </Field>
        ))}
      </div>
      <div>
        <label className="flex items-center gap-2">
          <input type="checkbox" aria-describedby="by-incident" {...register('byIncident')} />
          {t('ui.receiver.by-incident')}
        </label>
        <p id="by-incident" className="note ml-5.5">
          {t('ui.receiver.by-incident-note')}
        </p>
      </div>
      <label className="flex items-center gap-2">
        <input type="checkbox" {...register('sendResolved')} />
        {t('ui.receiver.send-resolved')}
      </label>
      {!formState.isValid && formState.isSubmitted && (
        <p className="text-12 text-suspect-ink">{t('ui.receiver.invalid')}</p>
      )}
      <div className="flex gap-2">
        <Button type="submit" className="primary" disabled={formState.isSubmitting}>
          {t('ui.receiver.save')}
        </Button>
        <Button disabled={formState.isSubmitting} onClick={(event) => void tryOut(event)}>
          {t('ui.receiver.test')}
        </Button>
        <Button disabled={formState.isSubmitting} onClick={(event) => void look(event)}>
          {t('ui.receiver.preview')}
        </Button>
      </div>
      {result !== null && <TestResult result={result} />}
      <Failure message={error} />
      {preview !== null && <MessagePreview preview={preview} />}
    </form>
  );
};
