export type { ControllerEffect, Decision } from './decision.ts';
export { allInDoubt } from './partitions/leaderless-partitions.ts';
export { type ControllerOptions, QuorumController } from './quorum-controller.ts';
export type { RecoveryPlan } from './recovery/recovery-control.ts';
export { type PartitionFate, type SurvivorCopies, survivingPartitions } from './recovery/surviving-copies.ts';
export type { AdminName, CallName, ControllerCalls, ControllerInput } from './runtime/controller-calls.ts';
export { ControllerHost, type ControllerHostOptions, type ControllerHostPorts } from './runtime/controller-host.ts';
export { controllerServices } from './runtime/controller-services.ts';
export type { Founding, NodeAnnouncement } from './voters/quorum-view.ts';
