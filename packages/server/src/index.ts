// One node, as a broker, a controller or both. Start with node.ts, which wires the node from I/O ports, and which the
// simulator runs too. main.ts reads the settings, and io/server.ts gives the node real sockets and files. A node
// establishes its identity, opens its logs, follows the metadata quorum, and then serves clients.
//
// Listeners and advertised addresses: listeners.ts. A directory of another node or cluster: node-identity.ts. Copied
// directories: original-process.ts. Stopping: controlled-shutdown.ts. Limits on connections: connection-limits.ts,
// connection-rates.ts. `ulimit -n`: descriptor-shares.ts. `sendfile`: region-sender.ts. Whether a node can load
// the files that a dynamic setting names: settings-check.ts.
//
// founding/           A new node searches for a cluster (cluster-search.ts), and founds one (founding-rule.ts) or joins
//                     it (joining-rule.ts).
// quorum/             The metadata log: metadata-log.ts, snapshot-files.ts. Applying it: metadata-follower.ts. Older
//                     nodes: node-versions.ts.
// recovery/           `moldau quorum recover`: quorum-recovery.ts. Lost nodes that return: history-guard.ts. Drills:
//                     drill-isolation.ts.
// maintenance/        Readiness in a rollout: rollout-readiness.ts. The wait before a stop: node-maintenance.ts,
//                     restart-permission.ts.
// metrics/            Names and help texts: table/. Values: broker-families.ts, quorum-families.ts, and
//                     cluster-families.ts for lag.
// diagnostics/        A node's report for `moldau doctor`: node-diagnostics.ts. Secrets in support bundles:
//                     without-secrets.ts. The settings that nodes must agree on: security-digests.ts.
// stats/              The stats of all nodes, for the console and the metrics: cluster-stats.ts.
// watch/              The live state of replicas, for the console: watch-service.ts.
// authentication/     SASL on gRPC (grpc-authenticator.ts) and logins on the HTTP port (http-authenticator.ts).
// io/authentication/  TLS: tls-listener.ts. Reloading keys: listener-keys.ts, applied-stores.ts.
//                     SASL listeners: node-authentication.ts,
//                     listener-jaas.ts. OAuth keys: token-keys.ts. Between nodes: peer-authenticator.ts.
// io/net/             Binding: port.ts. Accepting: accept-batcher.ts, capped-port.ts. Kafka or gRPC:
//                     detect-protocol.ts. Sockets: socket-stream.ts, tls-stream.ts. Ports that a container publishes:
//                     published-port.ts.
// io/disk/            Data directories: node-directories.ts, directory-locks.ts. `state.mdb`: state-store.ts. Writes:
//                     system-file.ts.
// io/http/            Health checks and routing: http-pages.ts. Scrapes: metrics-pages.ts. The registry's port:
//                     registry-listener.ts.
// io/object-store/    S3: s3-store.ts, its errors in s3-failures.ts, and proxies in s3-route.ts. A directory:
//                     directory-store.ts.
// io/console/         The console's worker, which fetches schemas in schema-registry.ts. Decoding and encoding, also
//                     for the command: schema-codec.ts. CEL filters: record-filter.ts.
// io/registry/        The schema registry's start (serve-registry.ts), and the time limit of its worker
//                     (schema-worker.ts).
// io/worker/          Starts and limits those worker processes: worker-process.ts.
// io/process/         Log output: pino-logger.ts. Sources of settings: configuration-sources.ts. Garbage collection:
//                     reclaim-memory.ts.
// io/native/          Native system calls, and the probes that turn them off: probe-native-calls.ts.

export { OPERATIONS_SETTING, supportsOperations } from '@moldau/metadata';
export type { Survey, SurveyedNode } from '@moldau/operations';
export { surveyNodes } from './diagnostics/survey-nodes.ts';
export * as founding from './founding/index.ts';
export { httpRequiresAuthentication, nodeListeners } from './listeners.ts';
export { MoldauNode } from './node.ts';
export type { NodeEndpoint, NodeOptions } from './node-options.ts';
export { callPeer } from './peer-call.ts';
export { QuorumRecovery, type RecoverySummary } from './recovery/quorum-recovery.ts';
export { nodesText, RecoveryFailure } from './recovery/recovery-failure.ts';
export { recoveryPeers } from './recovery/recovery-peers.ts';
export { drillRows, restoredRows } from './recovery/stored-recovery.ts';
export { type Outlet, RegionSender, RegionTraffic } from './region-sender.ts';
export { acceptsClients, isCaughtUp } from './serving-guards.ts';
export { watchedState } from './watch/watched-state.ts';
