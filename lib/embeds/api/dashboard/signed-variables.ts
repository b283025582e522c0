import { ALL, paramOf } from '#lib/dashboards/choices.ts';
import type { Variable } from '#lib/dashboards/dashboard.ts';
import type { Dashboard } from '#lib/dashboards/service/dashboards.ts';
import type { Option } from '#lib/dashboards/variables.ts';
import { Withheld } from '#lib/dashboards/withheld.ts';
import type { EmbedOptions } from '#lib/embeds/api/options.ts';

/** A token opens a dashboard with the values that its maker saw, and never falls back to others. */

type Signed = Pick<EmbedOptions, 'variables' | 'signedAt'>;

const valuesIn = ({ variables }: Signed, { name }: Variable): string[] =>
  new URLSearchParams(variables ?? '').getAll(paramOf(name));

const isFromData = ({ from, query }: Variable): boolean => from !== null || query !== undefined;

const hasFixedDefault = (variable: Variable): boolean => {
  const { preferred = [], value, hasAll } = variable;
  return !isFromData(variable) || (preferred.length === 0 && (value !== '' || hasAll));
};

/** Tokens of version 0.4.0 lack the defaults. They may use one that can't have changed since. */
const isUncertain = (dashboard: Dashboard, signed: Signed, variable: Variable): boolean => {
  if (signed.signedAt === null || valuesIn(signed, variable).length > 0) return false;
  const changedAt = dashboard.variablesChangedAt ?? dashboard.changedAt;
  return changedAt > signed.signedAt || !hasFixedDefault(variable);
};

/** The names of signed variables that the dashboard doesn't have. Its queries are no longer limited by them. */
export const removedVariables = ({ draft }: Dashboard, { variables }: Signed): string[] =>
  [...new Set(new URLSearchParams(variables ?? '').keys())]
    .flatMap((param) => /^var-(.*)/.exec(param)?.[1] ?? [])
    .filter((name) => !draft.variables.some((variable) => variable.name === name));

/** The names of the variables because of which a snippet must be made again. */
export const outdatedVariables = (dashboard: Dashboard, signed: Signed): string[] => [
  ...removedVariables(dashboard, signed),
  ...dashboard.draft.variables.filter((each) => isUncertain(dashboard, signed, each)).map(({ name }) => name),
];

/** Whether a value is valid without being among the options. Options with `$__range` and the like change by themselves. */
const needsNoOption = (variable: Variable, value: string): boolean =>
  value === '' ||
  value === ALL ||
  value.startsWith('$__auto') ||
  variable.isText === true ||
  variable.options.some((option) => /\$\{?__/.test(option)) ||
  (!isFromData(variable) && value === variable.value);

/**
 * The values that a token has for a variable; none: its default.
 * @throws Withheld if they aren't certain, or are gone
 */
export const signedValues = (
  dashboard: Dashboard,
  signed: Signed,
  variable: Variable,
  options: readonly Option[],
): string[] => {
  if (isUncertain(dashboard, signed, variable)) throw new Withheld('unsigned', variable.name);
  const values = valuesIn(signed, variable);
  const gone = values.filter(
    (value) => !needsNoOption(variable, value) && !options.some((option) => option.value === value),
  );
  // One of several hosts that has no series must not hide the others.
  const areOthersLeft = isFromData(variable) && gone.length < values.length;
  if (gone.length > 0 && !areOthersLeft) throw new Withheld('gone', gone.join(', '));
  return values;
};
