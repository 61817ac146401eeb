export * from './configs.ts';
export * from './groups.ts';
export type { KafkaCalls, Reply, Translation } from './kafka-calls.ts';
export * from './records.ts';
export * from './topics.ts';
export * from './transactions.ts';
