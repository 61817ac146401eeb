// Serves clients. Start with broker.ts, which wires the parts. A request arrives in kafka/ or grpc/, passes
// requests/request-pipeline.ts, and reaches its handler in api/. The handler calls a replica or a coordinator, or
// forwards the request to the controller.
//
// kafka/             One connection: kafka-connection.ts. SASL: sasl-authenticator.ts. Idle connections:
//                    client-connections.ts.
// grpc/              One stream of the SDK: grpc-client.ts. Calls that the console forwards: forwarded-calls.ts.
// requests/          Order and backpressure: request-queue.ts. Fairness: request-scheduler.ts. Throttling:
//                    client-quotas.ts.
// api/               A Kafka API's handler has its name, in the folder of its subject. api-handlers.ts lists the
//                    handlers, and access-rules.ts the ACLs that each needs. Forwarding: forward-to-controller.ts.
//                    Internal topics: create-internal-topic.ts.
// api/records/       produce.ts, fetch.ts, fetch-sessions.ts, list-offsets.ts, delete-records.ts. The SDK's streams:
//                    data-service.ts. Error codes for old clients: error-downgrade.ts.
// api/cluster/       Metadata and the automatic creation of topics: metadata.ts. Also api-versions.ts,
//                    describe-configs.ts and describe-log-dirs.ts. The SDK's admin calls: admin-service.ts.
// api/groups/        find-coordinator.ts, offset-commit.ts, offset-fetch.ts. Their ACLs: group-rules.ts. An SDK
//                    member's stream: member-stream.ts. Its removal after a disconnect: leave-after-grace.ts.
// api/share/         Kafka's share consumers: share-fetch.ts. The SDK's workers: consume-stream.ts. Progress:
//                    describe-queue.ts.
// api/transactions/  init-producer-id.ts, end-txn.ts, txn-offset-commit.ts. Their ACLs: transaction-rules.ts.
// api/security/      Describing ACLs, quotas and users. The SDK's calls for them: security-methods.ts.
// coordination/      Runs the coordinators: groups/group-coordinator.ts, transactions/transaction-coordinator.ts.
//                    Markers: transactions/marker-sender.ts. The check of transactional writes:
//                    transactions/transaction-verifier.ts.
// lifecycle/         Registration, heartbeats and controlled shutdown: broker-lifecycle.ts. Calls to the controller:
//                    controller-call.ts. Taking a hanging disk offline: stalled-directories.ts.
// stats/             For the console and the metrics. Consumer lag: group-stats.ts. Its status: lag-status.ts. Queues:
//                    queue-stats.ts.

export type { TrafficCounts } from './api/client-traffic.ts';
export type { CheckNodeSettings } from './api/cluster/check-node-settings.ts';
export { OperationsRelay } from './api/cluster/operations-relay.ts';
export { Broker, type BrokerOptions } from './broker.ts';
export { MarkerSender } from './coordination/transactions/marker-sender.ts';
export { MarkerWriter } from './coordination/transactions/marker-writer.ts';
export { TransactionVerifier } from './coordination/transactions/transaction-verifier.ts';
export { ControllerChannel } from './lifecycle/controller-channel.ts';
export type { QuorumView } from './quorum-view.ts';
export type { ClusterOffsets } from './stats/leader-offsets.ts';
export { type ClusterGroups, type GroupStatsQuery, StatsCollector } from './stats/stats-collector.ts';
