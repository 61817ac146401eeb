export { NamePattern, PatternFault } from '@moldau/coordinator';
export type { TrafficCounts } from './api/client-traffic.ts';
export { Broker, type BrokerOptions } from './broker.ts';
export { MarkerRounds } from './coordination/transactions/marker-rounds.ts';
export { MarkerWriter } from './coordination/transactions/marker-writer.ts';
export { TransactionGate } from './coordination/transactions/transaction-gate.ts';
export { type ClusterGroups, FigureCalls, type GroupsAsked } from './figures/figure-calls.ts';
export type { ClusterOffsets } from './figures/led-offsets.ts';
export type { QuorumView } from './quorum-view.ts';
