export { PlacementError } from './placement-error.ts';
export { type HeldPartition, type Move, moveTo, planReassignment } from './plan-reassignment.ts';
export type { BrokerPlace } from './replica-placement.ts';
