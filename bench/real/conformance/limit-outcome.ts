import type { Approach } from '#bench/harness/cluster/secured-system.ts';
import { LIMIT_PAGE, LIMIT_WARNINGS } from '#lib/model/risks/limit.ts';
import type { Ms } from '#lib/model/time.ts';
import { systemOf } from '#lib/systems/registry.ts';

import { CAUSES, STEPS } from './claims.ts';
import { idOf, standingIn } from './explanation.ts';
import type { Finding, Mistake, Watched } from './outcome.ts';

/** What happened at a limit. */
export interface LimitCourse {
  readonly system: string;
  readonly limit: Pick<Approach, 'resource' | 'holders'>;
  /** When the first write failed, or a member if no write did. */
  readonly failedAt: Ms;
  /** The codes of the messages with which its risks were explained before. */
  readonly explanations: ReadonlySet<string>;
}

/** Adds what one Quorate has said about a limit, before and after the failure. */
export const withLimit = (
  { alert, mistakes }: Finding,
  { system, limit: { resource, holders }, failedAt, explanations }: LimitCourse,
  { verdicts, notices }: Pick<Watched, 'verdicts' | 'notices'>,
): Finding => {
  const own = systemOf(system)?.rules?.filter(({ limit }) => limit === resource) ?? [];
  const names = [LIMIT_PAGE, ...LIMIT_WARNINGS, ...own.map(({ name }) => name)];
  const warning = notices().find(
    ({ name, isFiring, at }) => isFiring && at < failedAt && names.includes(name),
  );
  const shown = verdicts.flatMap(({ at, summary }) =>
    summary === undefined ? [] : { at: at - failedAt, summary },
  );
  const { cause = [], next } = shown.at(-1)?.summary ?? {};
  const last = [cause, next ?? []].flat().map(idOf);
  // The reason for a refusal is in the verdict itself, and selects its next step.
  const naming =
    resource === 'disk' ? [...CAUSES['full-disk'], 'next.refusal:resources'] : [`next.refusal:${resource}`];
  const made: readonly (readonly [Mistake, boolean])[] = [
    ['no warning before the limit', warning === undefined],
    [
      'didn’t say what holds the limit',
      holders?.some((kind) => explanations.has(`holder.${kind}`)) === false,
    ],
    ['didn’t name the limit', !last.some((id) => naming.includes(id))],
    [
      'advised a restart',
      [...standingIn(shown), ...last].some((id) => STEPS[id]?.includes('stopped') === true),
    ],
  ];
  return {
    alert,
    ...(warning && { warning: { name: warning.name, seconds: Math.round((failedAt - warning.at) / 1000) } }),
    mistakes: [...mistakes, ...made.flatMap(([mistake, isMade]) => (isMade ? mistake : []))],
  };
};
