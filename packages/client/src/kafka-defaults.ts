import type { ClientOptions } from '@moldau/core';

/** The client settings whose defaults differ over Kafka's protocol. */
export function withKafkaDefaults<Options extends ClientOptions>(options: Options): Options {
  // Kafka announces neither new brokers nor new partitions.
  const { metadataMaxAgeMs = 30_000 } = options;
  return { ...options, metadataMaxAgeMs };
}
