import { ByteReader, crc32c } from '@moldau/records';

/** Kafka's `.index` maps offsets to byte positions in the segment. */
export function* dumpOffsetIndex(bytes: Buffer, baseOffset: number): Generator<string> {
  const reader = new ByteReader(bytes);
  while (reader.remaining > 0) yield `offset ${baseOffset + reader.int32()} at ${reader.int32()}`;
}

/** Kafka's `.timeindex` has the largest timestamp up to certain offsets. */
export function* dumpTimeIndex(bytes: Buffer, baseOffset: number): Generator<string> {
  const reader = new ByteReader(bytes);
  while (reader.remaining > 0)
    yield `${new Date(reader.int64()).toISOString()} up to offset ${baseOffset + reader.int32()}`;
}

/** Kafka's `.txnindex` lists the aborted transactions. */
export function* dumpAborted(bytes: Buffer): Generator<string> {
  const reader = new ByteReader(bytes);
  while (reader.remaining > 0) {
    const version = reader.int16();
    if (version !== 0) reader.fail(`unknown transaction index version ${version}`);
    const transaction = `producer ${reader.int64()}, aborted from offset ${reader.int64()} to ${reader.int64()}`;
    yield `${transaction}, last stable offset then ${reader.int64()}`;
  }
}

/** Kafka's `.snapshot` and Moldau's `.producers` contain the state of each idempotent producer. */
export function* dumpProducerSnapshot(bytes: Buffer): Generator<string> {
  const reader = new ByteReader(bytes);
  const version = reader.int16();
  if (version !== 1) reader.fail(`unknown producer snapshot version ${version}`);
  if (reader.int32() !== (crc32c(bytes.subarray(reader.position)) | 0))
    reader.fail('the producer snapshot fails its CRC check');
  for (let left = reader.int32(); left > 0; left--) {
    const producer = `producer ${reader.int64()} epoch ${reader.int16()}`;
    const sequence = `last sequence ${reader.int32()} at offset ${reader.int64()}`;
    const batch = `batch of ${reader.int32() + 1}`;
    const time = new Date(reader.int64()).toISOString();
    reader.int32();
    const transaction = reader.int64();
    yield `${producer}, ${sequence}, ${batch}, ${time}${transaction < 0 ? '' : `, open since ${transaction}`}`;
  }
}
