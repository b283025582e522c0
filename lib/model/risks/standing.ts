/**
 * Settings that make the next failure worse, which members report in their field `risks`. The message `risk.ID` says what
 * could happen, and `next.risk.ID` what to do.
 */
export const MEMBER_RISKS = ['no-persistence', 'single-copy', 'failing-archive', 'inactive-slot'] as const;
export type MemberRisk = (typeof MEMBER_RISKS)[number];
export const isMemberRisk = (name: string): name is MemberRisk => MEMBER_RISKS.some((each) => each === name);

/** The risks that keep filling a disk also have a warning, since Quorate may have no source for that disk. */
export const RISK_ALERTS = {
  'inactive-slot': 'ReplicationSlotInactive',
  'failing-archive': 'WalArchiveFailing',
} as const;

export const RISK_METRIC = 'quorate_member_risk';
export const VERSION_METRIC = 'quorate_member_version';
