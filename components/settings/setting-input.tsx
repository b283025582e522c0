import { useId, useRef, useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { useLang, useTranslations } from '#components/translations.tsx';
import type { ReceiverFormDto } from '#lib/alerting/receivers/api/schema.ts';
import { SECRET } from '#lib/model/rights/secret.ts';

/**
 * The input of a receiver's setting. The browser doesn't know a stored secret, so it is kept or fully replaced.
 */
export const SettingInput = ({
  setting,
  stored,
  value,
  invalid,
  onChange,
}: {
  setting: ReceiverFormDto['fields'][number];
  /** The value with its secret masked; empty for a new receiver. */
  stored: string;
  value: string;
  invalid: boolean;
  onChange: (text: string) => void;
}) => {
  const lang = useLang();
  const t = useTranslations();
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [isReplaced, setReplaced] = useState(false);
  const hasSecret = stored.includes(SECRET);
  const isKept = hasSecret && !isReplaced;
  const toggle = (): void => {
    setReplaced(isKept);
    onChange(isKept ? '' : stored);
    if (isKept) input.current?.focus();
  };
  return (
    <div className="grid gap-1">
      <label htmlFor={id} className="note">
        {setting.label[lang]}
      </label>
      <div className="flex gap-2">
        <input
          ref={input}
          name={`settings.${setting.name}`}
          value={value}
          onChange={(event) => onChange(event.target.value)}
          id={id}
          className={`field min-w-0 flex-1 font-mono ${isKept ? 'text-ink-2' : ''}`}
          placeholder={setting.example}
          autoComplete="off"
          spellCheck={false}
          readOnly={isKept}
          aria-invalid={invalid}
          {...(isKept ? { 'aria-describedby': `${id}-note` } : {})}
        />
        {hasSecret && (
          <Button onClick={toggle}>
            {t(isKept ? 'ui.receiver.secret-replace' : 'ui.receiver.secret-keep')}
          </Button>
        )}
      </div>
      {isKept && (
        <p id={`${id}-note`} className="note">
          {t(setting.input === 'url' ? 'ui.receiver.url-secret' : 'ui.receiver.secret')}
        </p>
      )}
    </div>
  );
};
