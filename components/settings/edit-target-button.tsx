import dynamic from 'next/dynamic';

import { DialogButton } from '#components/shell/dialog.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isCheck } from '#lib/model/targets/target-kinds.ts';
import type { AddedTargetsDto } from '#lib/targets/api/schema.ts';

import type { WriteSettings } from './write-check-fields.tsx';

const EditTarget = dynamic(async () => (await import('./edit-target.tsx')).EditTarget, {
  loading: () => <div className="skeleton h-56" />,
});

/** Edits a target that was added in the UI. @param proposed what the form begins with, before it is saved */
export const EditTargetButton = ({
  target,
  label,
  proposed = {},
  onSaved,
}: {
  target: AddedTargetsDto['targets'][number];
  label?: string;
  proposed?: WriteSettings;
  onSaved: () => void;
}) => {
  const t = useTranslations();
  return (
    <DialogButton label={label ?? t('ui.watch.edit')} title={target.title ?? target.name} shape="drawer">
      {(close) => (
        <EditTarget
          target={target}
          proposed={proposed}
          onSaved={() => {
            close();
            onSaved();
          }}
        />
      )}
    </DialogButton>
  );
};

/** Adds a check that begins with the settings of this one. Nothing for other targets. */
export const DuplicateCheckButton = ({
  target,
  onSaved,
}: {
  target: AddedTargetsDto['targets'][number];
  onSaved: () => void;
}) => {
  const t = useTranslations();
  if (!isCheck(target.kind)) return null;
  return (
    <DialogButton
      label={t('ui.watch.duplicate')}
      title={t('ui.watch.duplicate-title', { name: target.name })}
      shape="drawer"
    >
      {(close) => (
        <EditTarget
          target={target}
          proposed={{}}
          isCopy
          onSaved={() => {
            close();
            onSaved();
          }}
        />
      )}
    </DialogButton>
  );
};
