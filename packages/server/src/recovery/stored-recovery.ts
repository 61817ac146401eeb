import type { RecoveryPlan } from '@moldau/controller';
import type { Random, StateStore } from '@moldau/core';
import { drillClusterId } from '@moldau/metadata';
import { identityChange, storedIdentity } from '../node-identity.ts';
import { NO_PROGRESS, type Progress } from './recovery-steps.ts';

const KEY = 'recovery/state';
const PLAN_KEY = 'recovery/plan';

export type Row = readonly [key: string, value: unknown];

/** What a node stores about recoveries and restores. A node that has seen neither has no such row. */
export interface StoredRecovery {
  readonly progress: Progress;
  /** Set while the directory is marked for `operations.version` only because the node is frozen. */
  readonly isMarkedByFreeze?: boolean;
  /** Set by `moldau node mark-restored`, until the node can no longer vote under its former key. */
  readonly isRestored?: boolean;
}

export function storedRecovery(state: StateStore): StoredRecovery {
  return (state.get(KEY) as StoredRecovery | undefined) ?? { progress: NO_PROGRESS };
}

export function recoveryRow(stored: StoredRecovery): Row {
  return [KEY, stored];
}

/** The chosen node keeps the plan from the commit point until its controller has carried it out. */
export function storedPlan(state: StateStore): RecoveryPlan | undefined {
  return state.get(PLAN_KEY) as RecoveryPlan | undefined;
}

export function planRow(plan: RecoveryPlan | undefined): Row {
  return [PLAN_KEY, plan];
}

/**
 * Returns the rows that mark a directory as a copy from a backup. The copy has forgotten the votes and records that the
 * node acknowledged later, so it gets a new directory id: to the cluster it is another disk. Older versions, which know
 * voters by id alone, can no longer open it.
 */
export function restoredRows(state: StateStore, random: Pick<Random, 'uuid'>): Row[] {
  const stored = storedRecovery(state);
  return [
    ...identityChange(state, { directoryId: random.uuid(), operationsVersion: 1 }),
    recoveryRow({ progress: { ...stored.progress, frozen: undefined, isCanceling: false }, isRestored: true }),
  ];
}

/**
 * Like `restoredRows`, for a copy that is to run beside its original. It gets another cluster id, and forgets an earlier
 * recovery, whose survivors are the original's nodes (R39).
 */
export function drillRows(state: StateStore, random: Pick<Random, 'uuid'>): Row[] {
  const clusterId = drillClusterId(storedIdentity(state)!.clusterId);
  return [
    ...identityChange(state, { clusterId, directoryId: random.uuid(), operationsVersion: 1 }, 'withDrill'),
    recoveryRow({ progress: NO_PROGRESS, isRestored: true }),
    planRow(undefined),
  ];
}
