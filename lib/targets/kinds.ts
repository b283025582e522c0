import { GENERAL_KINDS } from '#lib/model/targets/target-kinds.ts';
import { SYSTEMS } from '#lib/systems/registry.ts';

/** What a target can be monitored as: a member of a known system, by its id, or one of the general kinds. */
export const TARGET_KINDS: readonly string[] = [...SYSTEMS.map(({ id }) => id), ...GENERAL_KINDS];
