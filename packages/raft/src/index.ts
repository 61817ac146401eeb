// KRaft, the consensus protocol of the metadata quorum. Start with role.ts, which has the roles and their transitions.
// raft-node.ts takes messages and timeouts, passes them to the current role, and emits effects. quorum-replica.ts
// performs those on the log and the network, whose implementations are in server/src/quorum/.
//
// The search for a leader: unattached.ts. Pre-votes and elections: election.ts, voting.ts. Their timeouts:
// transition.ts. Replication: leader.ts, follower.ts, high-watermark.ts. Downloads of snapshots: snapshot-copier.ts.
// Resignation: resigned.ts. The data of DescribeQuorum: quorum-status.ts.
//
// membership/  Adding and removing a voter: voter-change.ts. Changed addresses: peer-addresses.ts. A second process on
//              a copied directory: duplicate-process.ts. Nodes of another cluster: foreign-nodes.ts.

export type { ForeignNode } from './membership/foreign-nodes.ts';
export {
  isForeignHistory,
  isSameHistory,
  NO_QUORUM_ID,
  newQuorumId,
  type QuorumIdOrigin,
  quorumIdOrigin,
} from './membership/quorum-id.ts';
export {
  checkVoterChange,
  type VoterChange,
  type VoterChangeCheck,
  type VoterChangeProblem,
  type VoterChangeRejection,
} from './membership/voter-change.ts';
export { VoterHistory, type VoterRecord } from './membership/voter-history.ts';
export { type Voter, type VoterKey, VoterSet } from './membership/voter-set.ts';
export type {
  BeginQuorumEpochRequest,
  BeginQuorumEpochResponse,
  EndQuorumEpochRequest,
  EndQuorumEpochResponse,
  EpochEnd,
  FetchSnapshotRequest,
  FetchSnapshotResponse,
  QuorumFetchRequest,
  QuorumFetchResponse,
  RaftRequest,
  RaftResponse,
  ResponseTo,
  SnapshotId,
  VoteRequest,
  VoteResponse,
} from './messages.ts';
export type { MembershipOptions, QuorumListener, QuorumOptions, QuorumPorts } from './quorum-ports.ts';
export { QuorumReplica } from './quorum-replica.ts';
export type { OwnStatus, QuorumStatus, ReplicaStatus } from './quorum-status.ts';
export type { RaftEffect, RaftInput } from './raft-effect.ts';
export type { RaftLog, RaftLogView, SnapshotWriter } from './raft-log.ts';
export { RaftNode } from './raft-node.ts';
export type { RaftTransport } from './raft-transport.ts';
export type { QuorumVote, VoteStore } from './vote-store.ts';
