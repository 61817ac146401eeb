export { NamePattern, PatternSyntaxError } from '@moldau/coordinator';
export type { TrafficCounts } from './api/client-traffic.ts';
export { Broker, type BrokerOptions } from './broker.ts';
export { MarkerSender } from './coordination/transactions/marker-sender.ts';
export { MarkerWriter } from './coordination/transactions/marker-writer.ts';
export { TransactionVerifier } from './coordination/transactions/transaction-verifier.ts';
export type { QuorumView } from './quorum-view.ts';
export type { ClusterOffsets } from './stats/leader-offsets.ts';
export { type ClusterGroups, type GroupStatsQuery, StatsCollector } from './stats/stats-collector.ts';
