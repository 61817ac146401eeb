const INT_MIN = -(2 ** 31);

/**
 * The partition of an internal topic that stores `key`. It matches Kafka's mapping, so that Kafka's data stays
 * readable.
 */
export function shardOf(key: string, partitions: number): number {
  const hash = stringHash(key);
  return hash === INT_MIN ? 0 : Math.abs(hash) % partitions;
}

/** Java's `String.hashCode`: 32 bits over UTF-16 code units. */
function stringHash(text: string): number {
  let hash = 0;
  for (let i = 0; i < text.length; i++) hash = (Math.imul(hash, 31) + text.charCodeAt(i)) | 0;
  return hash;
}
