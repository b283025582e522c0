import { useState } from 'react';

import { Button } from '#components/marks/button.tsx';
import { Field } from '#components/marks/field.tsx';
import { Failure } from '#components/shell/failure.tsx';
import { useTranslations } from '#components/translations.tsx';
import { isImageUrl } from '#lib/model/image-url.ts';
import { MAX_LOGO } from '#lib/model/status-page-limits.ts';

/** In pixels: twice the size at which a page shows it. */
const MAX_WIDTH = 480;
const MAX_HEIGHT = 96;
const MAX_FILE_BYTES = 20_000_000;

const dataUrlOf = (file: Blob): Promise<string> =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.addEventListener('load', () => resolve(typeof reader.result === 'string' ? reader.result : ''));
    reader.addEventListener('error', () => reject(new Error('unreadable')));
    reader.readAsDataURL(file);
  });

/** A file as a logo that is small enough to store. @throws if it is no image */
const logoOf = async (file: File): Promise<string> => {
  if (file.size > MAX_FILE_BYTES) throw new Error('too large');
  const image = new Image();
  image.src = await dataUrlOf(file);
  await image.decode();
  if (file.type === 'image/svg+xml' && image.src.length <= MAX_LOGO && isImageUrl(image.src))
    return image.src;
  const scale = Math.min(1, MAX_WIDTH / image.width, MAX_HEIGHT / image.height);
  const canvas = document.createElement('canvas');
  canvas.width = Math.max(1, image.width * scale);
  canvas.height = Math.max(1, image.height * scale);
  canvas.getContext('2d')?.drawImage(image, 0, 0, canvas.width, canvas.height);
  const encoded = ['png', 'webp', 'jpeg'].map((type) => canvas.toDataURL(`image/${type}`, 0.8));
  return encoded.find(({ length }) => length <= MAX_LOGO) ?? canvas.toDataURL('image/jpeg', 0.3);
};

export const LogoField = ({
  logo,
  onChange,
}: {
  logo: string | null;
  onChange: (logo: string | null) => void;
}) => {
  const t = useTranslations();
  const [isRefused, setRefused] = useState(false);
  const choose = ({ target }: React.ChangeEvent<HTMLInputElement>): void => {
    const [file] = target.files ?? [];
    setRefused(false);
    if (file !== undefined) logoOf(file).then(onChange, () => setRefused(true));
  };
  return (
    <div className="grid justify-items-start gap-2">
      <Field label={t('status.logo')}>
        <input
          key={Number(logo === null)}
          type="file"
          accept="image/*"
          className="field h-auto py-1.5 file:mr-2 file:font-strong"
          onChange={choose}
        />
      </Field>
      {logo !== null && (
        <span className="flex items-center gap-2">
          {/* oxlint-disable-next-line nextjs/no-img-element -- it is in the URL itself */}
          <img src={logo} alt={t('status.logo')} className="max-h-12 max-w-60 rounded-1 bg-white" />
          <Button onClick={() => onChange(null)}>{t('status.logo-remove')}</Button>
        </span>
      )}
      <Failure message={isRefused ? t('status.logo-invalid') : null} />
    </div>
  );
};
