import type { RecoveryPlan } from '@moldau/controller';
import type { LeaderEpoch, Ports } from '@moldau/core';
import { isDrill, type MetadataLoader } from '@moldau/metadata';
import { type RaftLog, VoterSet } from '@moldau/raft';
import type { NodeIdentity } from '../node-identity.ts';
import { describeAttempt } from './recovery-steps.ts';
import { planRow, recoveryRow, storedPlan, storedRecovery } from './stored-recovery.ts';

/** How a recovery or a restore affects this start of a node. */
export interface RecoveryStart {
  /** Set if neither the quorum replica nor the broker may run. It says why, and what to do. */
  readonly stoppedReason: string | undefined;
  readonly observesUntilEpoch: LeaderEpoch | undefined;
  /** The address of the chosen node, until the log names it. */
  readonly seeds: readonly string[];
  readonly plan: RecoveryPlan | undefined;
}

/** Applies the stored state of a recovery. Call it when the metadata log is open, and before the quorum replica is. */
export function startRecovery(
  identity: NodeIdentity,
  log: RaftLog,
  loader: MetadataLoader,
  { state, logger }: Pick<Ports, 'state' | 'logger'>,
): RecoveryStart {
  const stored = storedRecovery(state);
  const { frozen, decided } = stored.progress;
  const { nodeId: id, directoryId } = identity;
  const isPending = decided !== undefined && log.lastEpoch < decided.epoch;
  if (isPending && decided.chosen === id && frozen === undefined && !stored.isRestored) {
    // A crash may lose this record. The next start then appends the same one at the same offset.
    log.appendVoters(decided.epoch as LeaderEpoch, new VoterSet([{ id, directoryId, address: decided.chosenAddress }]));
  }
  // Static voters are known by id, so the new directory id does not keep a restored one from voting.
  const isStaticVoter =
    log.voterHistory.at(log.committedOffset) === undefined && identity.voters?.includes(id) === true;
  const waitsForRecovery = stored.isRestored === true && (isStaticVoter || isDrill(identity.clusterId));
  if (stored.isRestored && !waitsForRecovery && !isPending)
    state.write([recoveryRow({ ...stored, isRestored: false })]);
  const waitReason = isDrill(identity.clusterId) ? RESTORED_FOR_DRILL : RESTORED_STATIC_VOTER;
  const stoppedReason =
    (frozen && `this node is frozen for a recovery of the quorum. ${describeAttempt(frozen)}`) ??
    (waitsForRecovery ? waitReason : undefined);
  const ownKey = log.voterHistory.latest?.voters.get(id)?.directoryId ?? directoryId;
  if (stoppedReason !== undefined) logger.warn(stoppedReason);
  else if (ownKey !== directoryId && !isPending) logger.warn(RESTORED_VOTER);
  const plan = storedPlan(state);
  if (plan !== undefined) {
    const stop = loader.listen((image) => {
      if (image.recovery?.quorumId !== plan.quorumId) return;
      stop();
      state.write([planRow(undefined)]);
    });
  }
  const observesUntilEpoch = decided?.epoch as LeaderEpoch | undefined;
  return { stoppedReason, observesUntilEpoch, seeds: isPending ? [decided.chosenAddress] : [], plan };
}

const RESTORED_VOTER =
  'this directory is not the one with which the node last voted, as after a restore from a backup, so the node waits for a leader among the other voters; if there are none, or a majority of them was restored, run moldau quorum recover';
const RESTORED_FOR_DRILL =
  'this node is a copy for a restore drill, so it waits for moldau quorum recover; start the other copies first';
const RESTORED_STATIC_VOTER =
  'this node was restored from a backup of a cluster with static voters, so it waits for moldau quorum recover; if the other voters still have a quorum, start it with an empty directory instead';
