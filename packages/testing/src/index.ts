// The entry point `moldau/testing`, for an application's tests. Start with start-cluster.ts. It takes ports
// (free-ports.ts), derives the nodes' settings (node-configurations.ts), and starts them in this process. The result is
// a cluster (test-cluster.ts) whose nodes can stop and restart (test-node.ts). Reading a whole topic: read-topic.ts.
// The nodes' logs: node-logger.ts. `moldau/testcontainers` is moldau-container.ts.

export type { LogFields, Logger } from '@moldau/core';
export type { GivenSettings } from './node-configurations.ts';
export type { ClusterLogger } from './node-logger.ts';
export { startCluster, type TestClusterOptions } from './start-cluster.ts';
export type { TestCluster } from './test-cluster.ts';
