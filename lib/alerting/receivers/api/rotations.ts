import 'server-only';

import type { z } from 'zod';

import { live } from '#lib/alerting/api/services.ts';
import { iso } from '#lib/http/dto.ts';
import { actor } from '#lib/http/principal.ts';
import { Problem } from '#lib/http/problem.ts';
import { TimeSchema } from '#lib/http/query.ts';
import { parsed } from '#lib/http/request.ts';

import type { RotationDraft, RotationView } from '../service/rotations.ts';
import type { RotationDraftSchema, RotationDto } from './schema.ts';

const rotationDto = ({ id, source, version, draft, shift }: RotationView): RotationDto => ({
  ...draft,
  id,
  source,
  version,
  receivers: [...draft.receivers],
  overrides: draft.overrides.map(({ receiver, from, to }) => ({ receiver, from: iso(from), to: iso(to) })),
  shift: shift === null ? null : { ...shift, until: iso(shift.until) },
});

export const readRotations = async (): Promise<{ rotations: RotationDto[] }> => ({
  rotations: (await live().receivers.rotations()).map(rotationDto),
});

const find = async (id: string): Promise<RotationView> => {
  const found = (await live().receivers.rotations()).find((rotation) => rotation.id === id);
  if (found === undefined) throw new Problem('not-found', `no rotation has the id "${id}"`);
  return found;
};

/**
 * Creates or edits a rotation.
 * @param id null for a new one
 */
export const saveRotation = async (
  id: string | null,
  { overrides, ...others }: z.output<typeof RotationDraftSchema>,
  expected: number | null,
): Promise<RotationDto> => {
  const draft: RotationDraft = {
    ...others,
    overrides: overrides.map(({ receiver, from, to }) => ({
      receiver,
      from: parsed(TimeSchema, from, 'from'),
      to: parsed(TimeSchema, to, 'to'),
    })),
  };
  const change = id === null ? 'created' : 'edited';
  return rotationDto(
    await find(await live().receivers.editRotation({ id, change, draft, expected, actor: actor() })),
  );
};

export const deleteRotation = async (id: string, expected: number | null): Promise<undefined> => {
  const { draft } = await find(id);
  await live().receivers.editRotation({ id, change: 'deleted', draft, expected, actor: actor() });
};
