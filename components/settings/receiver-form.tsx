import { useRef, useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Glyph } from '#components/marks/glyphs.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type {
  ReceiverDraftDto,
  ReceiverDto,
  ReceiverFormDto,
  ReceiverPreviewDto,
  ReceiverTestDto,
} from '#lib/alerting/receivers/api/schema.ts';
import { LANG_NAMES, LANGS } from '#lib/messages/lang.ts';
import type { Lang } from '#lib/messages/lang.ts';
import type { MessageCode } from '#lib/messages/message.ts';
import { messageOf } from '#lib/model/message-of.ts';
import { formatDuration } from '#lib/model/time.ts';
import { parseSpan } from '#lib/model/units/parse-quantity.ts';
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
  readonly language: Lang;
}

/** The settings of this type come from the browser. */
const PUSH = 'webpush';

const NEW: Omit<Fields, 'language'> = {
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
  language: receiver.language,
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
  groupWaitMs: parseSpan(fields.groupWait) ?? 0,
  groupIntervalMs: parseSpan(fields.groupInterval) ?? 0,
  repeatIntervalMs: parseSpan(fields.repeatInterval) ?? 0,
  escalateAfterMs: parseSpan(fields.escalateAfter) ?? 0,
  sendResolved: fields.sendResolved,
  language: fields.language,
});

const isValidSetting = (text: string, { input, isRequired }: ReceiverFormDto['fields'][number]): boolean =>
  text.trim() === '' ? !isRequired : input !== 'url' || /^https?:\/\/\S+$/.test(text.trim());

/** The name, with a number if it is taken. */
const freeName = (name: string, taken: readonly string[]): string => {
  let free = name;
  for (let number = 2; taken.includes(free); number += 1) free = `${name} ${number}`;
  return free;
};

const isSpan = (text: string): boolean => parseSpan(text) !== null;

const SPANS = [
  ['groupWait', 'ui.receiver.group-wait'],
  ['groupInterval', 'ui.receiver.group-interval'],
  ['repeatInterval', 'ui.receiver.repeat-interval'],
  ['escalateAfter', 'ui.receiver.escalate-after'],
] as const satisfies readonly (readonly [keyof Fields, MessageCode])[];

/** The names of the inputs that must be corrected, from the top. */
const invalidIn = (fields: Fields, form: ReceiverFormDto | undefined): string[] => [
  ...(form?.fields ?? [])
    .filter((setting) => !isValidSetting(fields.settings[setting.name] ?? '', setting))
    .map(({ name }) => `settings.${name}`),
  ...SPANS.map(([name]) => name).filter((name) => !isSpan(fields[name])),
];

/** The values of the form, and the props that bind inputs to them. */
const useFields = (stored: Fields) => {
  const [fields, setFields] = useState(stored);
  const change = (part: Partial<Fields>): void => setFields((before) => ({ ...before, ...part }));
  return {
    fields,
    setSettings: (part: Fields['settings']): void =>
      setFields((before) => ({ ...before, settings: { ...before.settings, ...part } })),
    text: (name: 'name' | 'matchers' | 'groupBy' | 'language' | (typeof SPANS)[number][0]) => ({
      name,
      value: fields[name],
      onChange: ({ target }: React.ChangeEvent<HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement>) =>
        change({ [name]: target.value }),
    }),
    checkbox: (name: 'byIncident' | 'sendResolved') => ({
      name,
      checked: fields[name],
      onChange: ({ target }: React.ChangeEvent<HTMLInputElement>) => change({ [name]: target.checked }),
    }),
  };
};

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
  takenNames,
  onSaved,
}: {
  forms: readonly ReceiverFormDto[];
  /** Null for a new receiver. */
  receiver: ReceiverDto | null;
  takenNames: readonly string[];
  onSaved: (name: string) => void;
}) => {
  const t = useTranslations();
  const [kind, setKind] = useState(receiver?.kind ?? forms[0]?.kind);
  const form = forms.find((each) => each.kind === kind);
  const language = useLang();
  const stored = receiver === null ? { ...NEW, language } : fieldsOf(receiver, form);
  const element = useRef<HTMLFormElement>(null);
  const { fields, setSettings, text, checkbox } = useFields(stored);
  const [isSubmitted, setSubmitted] = useState(false);
  const [isBusy, setBusy] = useState(false);
  const [result, setResult] = useState<ReceiverTestDto | null>(null);
  const [preview, setPreview] = useState<ReceiverPreviewDto | null>(null);
  const [error, setError] = useState<string | null>(null);
  const defaultName = receiver?.name ?? freeName(form?.name ?? '', takenNames);
  const mistakes = invalidIn(fields, form);
  const attempt =
    (work: (draft: ReceiverDraftDto) => Promise<void>) => async (event: React.SyntheticEvent) => {
      event.preventDefault();
      setSubmitted(true);
      if (mistakes.length > 0) {
        element.current?.querySelector<HTMLElement>(`[name="${mistakes[0]}"]`)?.focus();
        return;
      }
      setBusy(true);
      setError(null);
      setResult(null);
      try {
        await work(draftOf({ ...fields, name: fields.name.trim() || defaultName }, form));
      } catch (cause) {
        setError(messageOf(cause));
      }
      setBusy(false);
    };
  const save = attempt(async (draft) => {
    if (receiver === null) await request('post /api/receivers', { body: draft });
    else {
      const { id, version } = receiver;
      await request('put /api/receivers/{receiver}', { receiver: id, body: draft, version });
    }
    onSaved(draft.name);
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
  const invalid = (name: string): boolean => isSubmitted && mistakes.includes(name);
  return (
    <form ref={element} className="grid gap-3" onSubmit={(event) => void save(event)}>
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
        <input className="field" placeholder={defaultName} {...text('name')} />
      </Field>
      {kind === PUSH ? (
        <PushSubscription
          endpoint={fields.settings.endpoint ?? ''}
          isMissing={isSubmitted}
          onSubscribed={setSettings}
        />
      ) : (
        form?.fields.map((setting) => (
          <SettingInput
            key={`${form.kind}.${setting.name}`}
            setting={setting}
            stored={stored.settings[setting.name] ?? ''}
            value={fields.settings[setting.name] ?? ''}
            invalid={invalid(`settings.${setting.name}`)}
            onChange={(value) => setSettings({ [setting.name]: value })}
          />
        ))
      )}
      <Field label={t('ui.receiver.matchers')}>
        <textarea
          className="field font-mono"
          rows={2}
          placeholder={'severity="critical"'}
          {...text('matchers')}
        />
      </Field>
      <div className="grid grid-cols-2 items-end gap-3">
        <Field label={t('ui.receiver.group-by')}>
          <input className="field font-mono" {...text('groupBy')} />
        </Field>
        {SPANS.map(([name, code]) => (
          <Field key={name} label={t(code)}>
            <input className="field font-mono" aria-invalid={invalid(name)} {...text(name)} />
          </Field>
        ))}
        <Field label={t('ui.receiver.language')}>
          <select className="field" {...text('language')}>
            {LANGS.map((each) => (
              <option key={each} value={each}>
                {LANG_NAMES[each]}
              </option>
            ))}
          </select>
        </Field>
      </div>
      <div>
        <label className="flex items-center gap-2">
          <input type="checkbox" aria-describedby="by-incident" {...checkbox('byIncident')} />
          {t('ui.receiver.by-incident')}
        </label>
        <p id="by-incident" className="note ml-5.5">
          {t('ui.receiver.by-incident-note')}
        </p>
      </div>
      <label className="flex items-center gap-2">
        <input type="checkbox" {...checkbox('sendResolved')} />
        {t('ui.receiver.send-resolved')}
      </label>
      {isSubmitted && mistakes.length > 0 && (
        <p className="text-12 text-suspect-ink">{t('ui.receiver.invalid')}</p>
      )}
      <div className="flex gap-2">
        <Button type="submit" className="primary" disabled={isBusy}>
          {t('ui.receiver.save')}
        </Button>
        <Button disabled={isBusy} onClick={(event) => void tryOut(event)}>
          {t('ui.receiver.test')}
        </Button>
        <Button disabled={isBusy} onClick={(event) => void look(event)}>
          {t('ui.receiver.preview')}
        </Button>
      </div>
      {result !== null && <TestResult result={result} />}
      <Failure message={error} />
      {preview !== null && <MessagePreview preview={preview} />}
    </form>
  );
};
