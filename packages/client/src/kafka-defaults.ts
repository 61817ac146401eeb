import type { ClientOptions } from '@moldau/core';

/** The client settings whose defaults differ over Kafka's protocol. */
export function withKafkaDefaults<Options extends ClientOptions>(options: Options): Options {
  // Kafka announces neither new brokers nor new partitions. A classic group is the fallback of the consumer protocol.
  const { metadataMaxAgeMs = 30_000, groupProtocol = 'consumer' } = options;
  return { ...options, metadataMaxAgeMs, groupProtocol };
}
