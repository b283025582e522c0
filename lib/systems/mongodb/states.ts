import { z } from 'zod';

import type { Body, StateTable } from '#lib/consensus/readings/rules.ts';
import { IDLE, WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

const SELF = 'members[?self=true]';

/**
 * From `MemberState` in src/mongo/db/repl/member_state.h, and `prepareStatusResponse` in topology_coordinator.cpp. Members that
 * recover or roll back still vote in elections, but they neither take over nor confirm writes in time.
 */
export const STATUS_STATES: StateTable = {
  stateStr: {
    read: { json: `${SELF}.stateStr` },
    values: {
      PRIMARY: WORKING,
      SECONDARY: WORKING,
      ARBITER: { ...WORKING, serves: false, advances: false },
      STARTUP: { is: 'passing', ...IDLE },
      STARTUP2: { is: 'passing', ...IDLE, meaning: 'state.mongodb.syncing' },
      RECOVERING: { is: 'passing', ...IDLE },
      ROLLBACK: { is: 'passing', ...IDLE, meaning: 'state.mongodb.rollback' },
      REMOVED: { is: 'fault', ...IDLE, meaning: 'state.mongodb.removed' },
    },
  },
  tooStale: {
    read: { json: 'tooStale' },
    values: {
      false: WORKING,
      true: {
        is: 'fault',
        ...IDLE,
        meaning: 'state.mongodb.too-stale',
        remedy: 'next.mongodb.resync',
        remedyStops: true,
      },
    },
  },
  maintenanceMode: {
    // It counts the requests. A member that is too stale makes one itself.
    read: { json: `[?tooStale!=true].${SELF}.maintenanceMode`, map: { 0: false }, mapDefault: true },
    values: {
      false: WORKING,
      true: {
        is: 'deliberate',
        ...IDLE,
        meaning: 'state.mongodb.maintenance',
        remedy: 'next.mongodb.end-maintenance',
      },
    },
  },
};

/** A locked secondary confirms no writes, so it doesn't count even during a backup. */
const LOCKED: ListedState = {
  is: 'deliberate',
  ...IDLE,
  stops: 'writes',
  meaning: 'state.mongodb.locked',
  remedy: 'next.mongodb.unlock',
};

/** From `currentOp`, the only command that tells. */
export const LOCK_STATES: StateTable = {
  fsyncLock: { read: { json: 'fsyncLock' }, values: { false: WORKING, true: LOCKED } },
};

const StatusSchema = z.object({
  members: z.array(
    z.object({
      name: z.string(),
      self: z.boolean().catch(false),
      stateStr: z.string().catch(''),
      syncSourceHost: z.string().catch(''),
      infoMessage: z.string().catch(''),
      lastHeartbeatMessage: z.string().catch(''),
    }),
  ),
});

/** The innermost cause, without the numbers of requests, the durations and the times that change with each attempt. */
const lastingPart = (error: string): string =>
  (error.split(':: caused by ::').at(-1) ?? '')
    .replace(/(?:, (?:deadline|op) was| of \d+ ?ms).*|(?<=^ ?Request) \d+/gs, '')
    .trim();

/** Why a member's heartbeats to another one fail, or else why it has no source to replicate from. */
export const lastErrorIn = (body: Body): string | null => {
  const members = (body.kind === 'json' ? StatusSchema.safeParse(body.value).data?.members : null) ?? [];
  const failing = members.find(({ lastHeartbeatMessage }) => lastHeartbeatMessage !== '');
  if (failing !== undefined)
    return `heartbeat to ${failing.name}: ${lastingPart(failing.lastHeartbeatMessage)}`;
  const own = members.find(({ self }) => self);
  // The message stays for a while after the member has found a source, or has become the primary.
  const needsSource = own?.syncSourceHost === '' && !['PRIMARY', 'ARBITER'].includes(own.stateStr);
  return needsSource && own.infoMessage !== '' ? own.infoMessage : null;
};
