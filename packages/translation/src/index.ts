// Translates the SDK's messages to Kafka requests, and the responses back. A broker uses it to serve gRPC with its
// Kafka handlers, and the SDK's Kafka transport to call Apache Kafka. Start with kafka-calls.ts, the interface through
// which both send the requests. The results of Produce and Fetch: records.ts. Topics and their offsets: topics.ts.
// Groups and their commits: groups.ts. Transactions: transactions.ts. Configs and features: configs.ts.

export * from './configs.ts';
export * from './groups.ts';
export type { KafkaCalls, Reply, Translation } from './kafka-calls.ts';
export * from './records.ts';
export * from './topics.ts';
export * from './transactions.ts';
