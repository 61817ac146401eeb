import type { messages } from '@moldau/rpc';

export type Progress = messages.peer.RecoveryProgress;
export type Attempt = messages.peer.RecoveryAttempt;
export type Step = messages.peer.RecoveryStep;

export const NO_PROGRESS: Progress = { isCanceling: false, canceled: [] };
const CANCELED_KEPT = 16;

/**
 * The rules by which a survivor takes part in a recovery (R30). Returns its progress after the step, or the reason for
 * rejecting it. The result is `progress` itself if the step has been taken before.
 *
 * `freeze` stops the node and binds it to one attempt. `decide` ends the freeze and moves the node to the new history;
 * on the chosen node it is the commit point. A cancellation first sends `abandon` to all survivors, which rules out the
 * commit point, and only then `thaw`.
 */
export function takeStep(progress: Progress, step: Step, hasLiveLeader: boolean): Progress | string {
  const { frozen, decided } = progress;
  const attempt = step.attempt ?? step.decision?.attempt;
  if (attempt === undefined) return 'the request names no attempt';
  const { quorumId } = attempt;
  const isOwn = frozen?.quorumId === quorumId;
  const isDecided = decided?.attempt?.quorumId === quorumId;
  switch (step.action) {
    case 'freeze':
      return isDecided ? progress : freeze(progress, attempt, step.after, hasLiveLeader);
    case 'decide':
      return isDecided ? progress : decide(progress, step, isOwn);
    case 'abandon':
      if (isDecided) return 'the recovery has passed its commit point; run the command without --cancel to finish it';
      if (progress.canceled.includes(quorumId)) return progress;
      return {
        ...progress,
        isCanceling: progress.isCanceling || isOwn,
        canceled: [...progress.canceled, quorumId].slice(-CANCELED_KEPT),
      };
    case 'thaw':
      if (!isOwn) return progress;
      return progress.isCanceling
        ? { ...progress, frozen: undefined, isCanceling: false }
        : 'it was not abandoned first';
    default:
      return `the step '${step.action}' is unknown`;
  }
}

function freeze(progress: Progress, attempt: Attempt, after: string, hasLiveLeader: boolean): Progress | string {
  const { frozen, decided, canceled } = progress;
  if (canceled.includes(attempt.quorumId)) return CANCELED;
  if (frozen?.quorumId === attempt.quorumId) return progress;
  if (frozen !== undefined) return `another operator has frozen it. ${describeAttempt(frozen)}`;
  if ((decided?.attempt?.quorumId ?? '') !== after) return 'another operator has just recovered the quorum';
  return hasLiveLeader ? 'the quorum has a leader again' : { ...progress, frozen: attempt };
}

function decide(progress: Progress, { nodeId, decision }: Step, isOwn: boolean): Progress | string {
  if (decision === undefined || !isOwn) return 'it is not frozen for this recovery';
  // A follower must accept the decision even now. The cancellation fails at the chosen node, which has committed.
  if (progress.isCanceling && decision.chosen === nodeId) return CANCELED;
  return { ...progress, frozen: undefined, isCanceling: false, decided: decision };
}

const CANCELED = 'another operator is canceling this recovery; finish that with --cancel, and then start again';

/** Says how to go on with an attempt that is under way. */
export function describeAttempt({ lost }: Attempt): string {
  const options = lost.length === 0 ? '--execute' : `--lost ${lost.join(',')} --execute`;
  return `To finish that recovery, run moldau quorum recover with ${options}; to end it, with --cancel`;
}
