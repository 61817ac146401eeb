import { CommitOwnEpoch } from './commit-own-epoch.ts';
import { CommittedStays } from './committed-stays.ts';
import { IsolatedLeaderResigns } from './isolated-leader-resigns.ts';
import { LeaderCompleteness } from './leader-completeness.ts';
import { MajorityIsDurable } from './majority-is-durable.ts';
import { MatchingLogs } from './matching-logs.ts';
import { OneLeaderPerEpoch } from './one-leader-per-epoch.ts';
import { OneVotePerEpoch } from './one-vote-per-epoch.ts';
import type { QuorumCheck } from './quorum-check.ts';
import { StateMachineSafety } from './state-machine-safety.ts';
import { StoredEpochRises } from './stored-epoch-rises.ts';
import { WinnableElections } from './winnable-elections.ts';

/** Creates the checks that run on the metadata quorum after every event. */
export function quorumChecks(): QuorumCheck[] {
  return [
    // This check comes first because it updates the observed logs.
    new MatchingLogs(),
    new OneLeaderPerEpoch(),
    new OneVotePerEpoch(),
    new StoredEpochRises(),
    new WinnableElections(),
    new LeaderCompleteness(),
    new StateMachineSafety(),
    new CommitOwnEpoch(),
    new CommittedStays(),
    new MajorityIsDurable(),
    new IsolatedLeaderResigns(),
  ];
}
