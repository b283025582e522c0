import { z } from 'zod';

const PREFIX = 'quorate/';
export const SYSTEM_ANNOTATION = `${PREFIX}system`;
/** Longer values are wrong in any case, and every pod of a cluster would keep a copy. */
const MAX_VALUE = 600;

/** A time of the API, as milliseconds of the wall clock. */
export const instant = z.iso.datetime().transform((text) => Date.parse(text));

const textsByName = z.record(z.string(), z.string()).default({});

export const metadataShape = z.object({
  namespace: z.string().default(''),
  name: z.string(),
  uid: z.string(),
  creationTimestamp: instant,
  deletionTimestamp: instant.nullish(),
  finalizers: z.array(z.string()).default([]),
  labels: textsByName,
  annotations: textsByName,
  ownerReferences: z
    .array(
      z.object({
        apiVersion: z.string(),
        kind: z.string(),
        name: z.string(),
        controller: z.boolean().optional(),
      }),
    )
    .default([]),
});

/** The annotations that are meant for Quorate. */
export const ownAnnotations = ({ annotations }: z.infer<typeof metadataShape>): Record<string, string> =>
  Object.fromEntries(
    Object.entries(annotations)
      .filter(([name]) => name.startsWith(PREFIX))
      .slice(0, 20)
      .map(([name, value]) => [name, value.slice(0, MAX_VALUE).trim()]),
  );
