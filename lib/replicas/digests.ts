/** A digest for each part of what a replica has loaded, by the name that users know. */
export type Digests = Readonly<Record<string, string>>;

export const VERSION_PART = 'version';
export const DISCOVERED_PART = 'discovered targets';

/** The parts that only decide what happens to alerts and data, and not whether an alert fires. */
const DOWNSTREAM: ReadonlySet<string> = new Set([
  'notify',
  'alerting',
  'remote_write',
  'forward',
  'auth',
  'embed',
]);

export const affectsAlerts = (part: string): boolean => !DOWNSTREAM.has(part);

/** The parts that differ, or that only one has. Releases parse the same files differently, so theirs aren't compared. */
export const differingParts = (own: Digests, other: Digests): string[] =>
  own[VERSION_PART] === other[VERSION_PART]
    ? Object.keys({ ...own, ...other }).filter((part) => own[part] !== other[part])
    : [VERSION_PART];
