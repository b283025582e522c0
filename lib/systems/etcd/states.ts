import type { StateTable } from '#lib/consensus/readings/rules.ts';
import { WORKING } from '#lib/consensus/readings/states.ts';
import type { ListedState } from '#lib/consensus/readings/states.ts';

/** All members report the alarm of any one. The field `refusal` says what it stops, and has the remedy. */
const ALARM: ListedState = { ...WORKING, is: 'symptom', serves: false, meaning: 'state.etcd.alarm' };

/** From `Status` in etcdserver/api/v3rpc/maintenance.go, and `AlarmType` in rpc.proto. */
export const STATUS_STATES: StateTable = {
  errors: {
    read: { strings: 'errors[*]', match: String.raw`^(?:memberID:\s*\d+\s+)?(.*\S)` },
    values: {
      'etcdserver: no leader': {
        is: 'symptom',
        votes: false,
        serves: false,
        advances: false,
        meaning: 'state.etcd.no-leader',
      },
      'alarm:NOSPACE': ALARM,
      'alarm:CORRUPT': ALARM,
    },
  },
  isLearner: {
    read: { json: 'isLearner' },
    values: { false: WORKING, true: { ...WORKING, votes: false, serves: false } },
  },
  'downgradeInfo.enabled': {
    read: { json: 'downgradeInfo.enabled' },
    values: {
      false: WORKING,
      true: { ...WORKING, is: 'deliberate', meaning: 'state.etcd.downgrade', remedy: 'next.etcd.downgrade' },
    },
  },
};

/** It applies nothing meanwhile, so it couldn't take over. */
const BUSY = { is: 'passing', votes: false, serves: false, advances: false } as const;

/** From storage/backend/metrics.go and etcdserver/metrics.go. */
export const METRICS_STATES: StateTable = {
  etcd_disk_defrag_inflight: {
    read: { metric: 'etcd_disk_defrag_inflight' },
    values: { 0: WORKING, 1: { ...BUSY, meaning: 'state.etcd.defragmenting' } },
  },
  etcd_server_snapshot_apply_in_progress_total: {
    read: { metric: 'etcd_server_snapshot_apply_in_progress_total' },
    values: { 0: WORKING, 1: { ...BUSY, meaning: 'state.etcd.snapshot' } },
  },
};
