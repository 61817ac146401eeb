export type { LogFields, Logger } from '@moldau/core';
export type { GivenSettings } from './node-configurations.ts';
export type { ClusterLogger } from './node-logger.ts';
export { startCluster, type TestClusterOptions } from './start-cluster.ts';
export type { TestCluster } from './test-cluster.ts';
