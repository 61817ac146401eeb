// Plans reassignments, as pure functions. Start with plan-reassignment.ts. It loads the brokers and replicas into
// replica-placement.ts, applies the steps of its goal, and returns the new assignments. Replicas that share a rack:
// separate-racks.ts. Equal numbers of replicas: even-out.ts. Preferred leaders: balance-leaders.ts. Full disks:
// relieve-disk.ts. The balancer's state and its wording: balance-status.ts, balance-sentences.ts.
//
// The replicas of new partitions are chosen in controller/src/partitions/replica-placement.ts.

export { balanceLeaders } from './balance-leaders.ts';
export { brokerList, reasonOf, waitSentence } from './balance-sentences.ts';
export * from './balance-status.ts';
export { evenOut } from './even-out.ts';
export { PlacementError } from './placement-error.ts';
export { type CurrentPartition, planReassignment, type Reassignment, reassignmentTo } from './plan-reassignment.ts';
export { relieveDisk } from './relieve-disk.ts';
export { type PlacedPartition, type PlacementBroker, ReplicaPlacement } from './replica-placement.ts';
export { separateRacks } from './separate-racks.ts';
export { runSteps, type Steps } from './steps.ts';
