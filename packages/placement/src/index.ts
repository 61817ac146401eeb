export { balanceLeaders } from './balance-leaders.ts';
export * from './balance-status.ts';
export { evenOut } from './even-out.ts';
export { PlacementError } from './placement-error.ts';
export { type CurrentPartition, planReassignment, type Reassignment, reassignmentTo } from './plan-reassignment.ts';
export { relieveDisk } from './relieve-disk.ts';
export { type PlacedPartition, type PlacementBroker, ReplicaPlacement } from './replica-placement.ts';
export { separateRacks } from './separate-racks.ts';
export { runSteps, type Steps } from './steps.ts';
