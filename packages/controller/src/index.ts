// Decides every change of the metadata. Start with quorum-controller.ts, which turns a request or a timer into records.
// runtime/active-controller.ts appends those to the metadata log, and responds when they are committed. Blocks of
// producer ids: producer-id-control.ts.
//
// runtime/        Requests that brokers forward: forward.ts. Their retries: request-deduplicator.ts. Failover:
//                 controller-host.ts.
// brokers/        Registration: broker-registration-control.ts. Heartbeats, fencing and controlled shutdown:
//                 broker-control.ts, broker-sessions.ts. Ids for joining nodes: assign-node-id.ts.
// partitions/     Creating, growing and deleting topics: topic-control.ts. The brokers of new replicas:
//                 replica-placement.ts. Leader elections and the ELR: partition-change.ts, which partition-control.ts
//                 applies when brokers come and go. ISR proposals: alter-partition.ts. Partitions without a leader:
//                 leaderless-partitions.ts. Requested elections: elect-leaders.ts. Planned leader changes:
//                 wanted-handovers.ts. Reassignments: reassignment-control.ts.
// configuration/  Dynamic configs: configuration-control.ts, topic-settings.ts. Feature levels: feature-control.ts,
//                 feature-gate.ts.
// balancer/       balancer.ts plans in rounds: replacing lost replicas (healing.ts), evening out brokers and disks
//                 (evening.ts), and moving leaders (leader-moves.ts). Why a move waits: move-guards.ts, move-slots.ts.
//                 Stuck copies: copy-progress.ts.
// nodes/          Decommissions: decommission-control.ts, decommission-checks.ts. Permission to restart a node:
//                 maintenance-control.ts, restart-safety.ts.
// voters/         Which nodes vote in the quorum: voter-plan.ts chooses a step, and voter-control.ts takes it.
// security/       Changes of ACLs, users and quotas: acl-control.ts, credential-control.ts, quota-control.ts.
// mirrors/        Mirrors: mirror-control.ts. Creating their topics: sync-mirror-topics.ts. Pause and promotion:
//                 alter-mirror-topics.ts.
// remote/         Turning tiered storage on and off: tiered-topics.ts. Committing uploads: remote-control.ts.
// recovery/       The first decision after `moldau quorum recover`: recovery-control.ts.

export type { ControllerEffect, Decision } from './decision.ts';
export { allInDoubt } from './partitions/leaderless-partitions.ts';
export { type ControllerOptions, QuorumController } from './quorum-controller.ts';
export type { RecoveryPlan } from './recovery/recovery-control.ts';
export { type PartitionFate, type SurvivorCopies, survivingPartitions } from './recovery/surviving-copies.ts';
export type { AdminName, CallName, ControllerCalls, ControllerInput } from './runtime/controller-calls.ts';
export { ControllerHost, type ControllerHostOptions, type ControllerHostPorts } from './runtime/controller-host.ts';
export { controllerServices } from './runtime/controller-services.ts';
export type { Founding, NodeAnnouncement } from './voters/quorum-view.ts';
