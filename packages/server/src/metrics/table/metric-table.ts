// Every metric that a node exports. The `# HELP` and `# TYPE` lines and docs/reference/metrics.md are written from this table.
import { clusterMetrics } from './cluster-metrics.ts';
import type { MetricDefinition, MetricDefinitions } from './definition.ts';
import { deprecatedMetrics } from './deprecated-metrics.ts';
import {
  activeControllerMetrics,
  brokerMetrics,
  controllerMetrics,
  partitionMetrics,
  quorumMetrics,
  trafficMetrics,
} from './kafka-metrics.ts';
import {
  mirrorMetrics,
  remoteStorageMetrics,
  replicationMetrics,
  requestMetrics,
  shareMetrics,
  storageMetrics,
} from './moldau-metrics.ts';
import { processMetrics } from './process-metrics.ts';

export const metricSections = {
  broker: brokerMetrics,
  traffic: trafficMetrics,
  partition: partitionMetrics,
  quorum: quorumMetrics,
  controller: controllerMetrics,
  activeController: activeControllerMetrics,
  requests: requestMetrics,
  replication: replicationMetrics,
  storage: storageMetrics,
  shares: shareMetrics,
  remoteStorage: remoteStorageMetrics,
  mirrors: mirrorMetrics,
  process: processMetrics,
  cluster: clusterMetrics,
  deprecated: deprecatedMetrics,
} satisfies Record<string, MetricDefinitions>;

type Sections = typeof metricSections;

export type MetricName = { [Section in keyof Sections]: keyof Sections[Section] }[keyof Sections];

export const metricTable: ReadonlyMap<string, MetricDefinition> = new Map(
  Object.values(metricSections).flatMap((section) => Object.entries(section)),
);
