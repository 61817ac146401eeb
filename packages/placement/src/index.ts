export { PlacementError } from './placement-error.ts';
export { type CurrentPartition, planReassignment, type Reassignment, reassignmentTo } from './plan-reassignment.ts';
export type { PlacementBroker } from './replica-placement.ts';
