import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Name } from '#components/marks/short-name.tsx';
import { Overlay } from '#components/shell/dialog.tsx';
import { useSnapshot } from '#components/shell/live.ts';
import { useNameOf, useTranslations } from '#components/translations.tsx';

interface Props {
  /** The IDs of clusters. */
  readonly value: readonly string[];
  readonly onChange: (value: readonly string[]) => void;
}

const Clusters = ({ value, onChange }: Props) => {
  const t = useTranslations();
  const { clusters } = useSnapshot();
  const [chosen, setChosen] = useState(value);
  // Also those that aren't monitored any more, so that they can be removed.
  const ids = [...new Set([...clusters.map(({ id }) => id), ...value])].toSorted();
  if (ids.length === 0) return <p className="note">{t('accounts.editor-of-empty')}</p>;
  return (
    <div className="grid gap-3">
      <div className="grid max-h-72 overflow-y-auto">
        {ids.map((id) => (
          <label key={id} className="flex min-h-7 items-center gap-2 px-1">
            <input
              type="checkbox"
              checked={chosen.includes(id)}
              onChange={({ target }) =>
                setChosen(ids.filter((each) => (each === id ? target.checked : chosen.includes(each))))
              }
            />
            <Name kind="cluster" id={id} />
          </label>
        ))}
      </div>
      <Button className="primary justify-self-start" onClick={() => onChange(chosen)}>
        {t('accounts.editor-of-apply')}
      </Button>
    </div>
  );
};

/** Shows the clusters that a viewer or a token may change, and opens a dialog to choose them. */
export const EditorOfButton = ({ label, value, onChange }: Props & { label: string }) => {
  const t = useTranslations();
  const nameOf = useNameOf();
  const [isOpen, setOpen] = useState(false);
  const text =
    value.length === 0 ? t('accounts.editor-of-none') : value.map((id) => nameOf('cluster', id)).join(', ');
  return (
    <>
      <Button aria-label={`${label}: ${text}`} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <span className="max-w-48 truncate">{text}</span>
      </Button>
      <Overlay
        open={isOpen}
        onClose={() => setOpen(false)}
        title={t('accounts.editor-of')}
        note={t('accounts.editor-of-note')}
        shape="pop"
      >
        <Clusters
          value={value}
          onChange={(next) => {
            setOpen(false);
            onChange(next);
          }}
        />
      </Overlay>
    </>
  );
};

/** The same, as a field of a form. */
export const EditorOfField = (props: Props) => {
  const t = useTranslations();
  return (
    <div className="grid gap-1">
      <span className="note">{t('accounts.editor-of')}</span>
      <EditorOfButton label={t('accounts.editor-of')} {...props} />
    </div>
  );
};
