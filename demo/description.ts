import type { Ms } from '#lib/model/time.ts';

/** What the sample cluster reports about itself, and the faults it supports. */

export interface FaultCommand {
  readonly kind: string;
  readonly node: string;
  readonly peer?: string | undefined;
  readonly direction?: 'both' | 'to' | 'from' | undefined;
  readonly value?: number | undefined;
}

export interface DemoMember {
  readonly node: string;
  readonly pid: number | null;
  readonly address: string;
  readonly zone: string;
  readonly alive: boolean;
}

export interface DemoDescription {
  readonly groups: readonly { readonly id: string; readonly members: readonly DemoMember[] }[];
  readonly services: readonly DemoMember[];
  readonly faults: readonly (FaultCommand & { readonly id: string; readonly at: Ms })[];
}
