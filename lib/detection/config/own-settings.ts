import type { AccessReader, Path } from '#lib/config/access.ts';
import type { OwnSetting } from '#lib/model/targets/system-form.ts';
import { systemsWith, takesSetting } from '#lib/systems/registry.ts';

/**
 * Reports a setting that was given to a system which doesn't take it.
 * @param at where the setting stands
 * @returns whether the system takes it
 */
export const checkSetting = (
  setting: OwnSetting,
  system: string,
  at: Path,
  reader: Pick<AccessReader, 'report'>,
): boolean => {
  if (takesSetting(system, setting)) return true;
  const ids = systemsWith(setting).map(({ id }) => id);
  reader.report(at, `${setting} needs system: ${ids.join(' or ')}; set that, or remove it`);
  return false;
};
