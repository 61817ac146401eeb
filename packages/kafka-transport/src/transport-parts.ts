import type { KafkaClientPorts, KafkaClientSettings } from '@moldau/kafka-client';
import type { ConnectionPool, PoolOptions } from './connection-pool.ts';
import type { KnownTopics } from './known-topics.ts';

export type { ConnectionFault } from './connection-pool.ts';

export interface KafkaTransportOptions extends PoolOptions {
  readonly settings: KafkaClientSettings & { readonly requestTimeoutMs: number };
  /** How often a member of a classic group matches its pattern against the topics. */
  readonly metadataMaxAgeMs: number;
}

/** What the streams of one transport share. */
export interface TransportParts {
  readonly ports: KafkaClientPorts;
  readonly options: KafkaTransportOptions;
  readonly pool: ConnectionPool;
  readonly topics: KnownTopics;
}
