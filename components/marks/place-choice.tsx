import { Segments } from './segments.tsx';
import { useTranslations } from '#components/translations.tsx';
import type { PlaceKind } from '#lib/view/topology/groups.ts';

/** Chooses between zones, racks and hosts. Nothing unless there are several of these kinds. */
export const PlaceChoice = ({
  kinds,
  chosen,
  choose,
}: {
  kinds: readonly PlaceKind[];
  chosen: PlaceKind | undefined;
  choose: (kind: PlaceKind) => void;
}) => {
  const t = useTranslations();
  const [first, second] = kinds;
  if (first === undefined || second === undefined) return null;
  return (
    <Segments
      label={t('ui.place')}
      values={kinds}
      chosen={chosen ?? first}
      choose={choose}
      textOf={(each) => t(each === 'rack' ? 'fleet.rack' : `ui.${each}`)}
    />
  );
};
