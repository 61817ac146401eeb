export type { Decision } from './decision.ts';
export { allInDoubt } from './partitions/leaderless-partitions.ts';
export { QuorumController } from './quorum-controller.ts';
export type { RecoveryPlan } from './recovery/recovery-control.ts';
export { type PartitionFate, type SurvivorCopies, survivingPartitions } from './recovery/surviving-copies.ts';
export type { CallName, ControllerCalls } from './runtime/controller-calls.ts';
export { ControllerHost } from './runtime/controller-host.ts';
export { controllerServices } from './runtime/controller-services.ts';
export type { Founding, NodeAnnouncement } from './voters/quorum-view.ts';
