import { Check, Copy } from 'lucide-react';
import { useState } from 'react';
import { toast } from 'sonner';

import { Button } from '#components/marks/button.tsx';
import { useTranslations } from '#components/translations.tsx';

/** The field stands beside the button, since a dialog lets nothing outside of it have the focus. */
const copySelected = (text: string, button: HTMLElement): boolean => {
  const field = Object.assign(document.createElement('textarea'), {
    value: text,
    readOnly: true,
    className: 'sr-only',
  });
  button.after(field);
  field.select();
  // oxlint-disable-next-line typescript/no-deprecated -- nothing else copies over plain HTTP
  const isCopied = document.execCommand('copy');
  button.focus();
  field.remove();
  return isCopied;
};

/** Browsers offer `navigator.clipboard` only on HTTPS and loopback pages. @returns whether it worked */
const copy = async (text: string, button: HTMLElement): Promise<boolean> => {
  try {
    await navigator.clipboard.writeText(text);
    return true;
  } catch {
    return copySelected(text, button);
  }
};

/** Copies a text to the clipboard, and says whether that worked. */
export const CopyButton = ({
  text,
  prepare,
  label,
  className = '',
}: {
  /** Null: only `prepare` knows it. */
  text: string | null;
  /** Runs first, and returns the text; null: it has failed, and has said so. */
  prepare?: (() => Promise<string | null>) | undefined;
  /** Default: “Copy”. */
  label?: string | undefined;
  className?: string;
}) => {
  const t = useTranslations();
  const [copied, setCopied] = useState<string | null>(null);
  const [isBusy, setBusy] = useState(false);
  const run = async (button: HTMLElement): Promise<void> => {
    const ready = prepare === undefined ? text : await prepare();
    if (ready === null) return;
    if (await copy(ready, button)) setCopied(ready);
    else toast.error(t('ui.copy-refused'));
  };
  const isCopied = label === undefined && text !== null && copied === text;
  const Icon = isCopied ? Check : Copy;
  return (
    <Button
      className={className}
      onClick={({ currentTarget }) => {
        if (isBusy) return;
        setBusy(true);
        void run(currentTarget).finally(() => setBusy(false));
      }}
    >
      <Icon size={14} strokeWidth={1.5} aria-hidden="true" />
      <span aria-live="polite">{isCopied ? t('ui.copied') : (label ?? t('ui.copy'))}</span>
    </Button>
  );
};
