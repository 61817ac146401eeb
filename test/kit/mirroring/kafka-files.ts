// Changes the log of a stopped Apache Kafka broker, to give it a history that one broker cannot get by itself.
import { readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import type { ApacheKafka } from '../clusters/apache-kafka.ts';

/** The first segment of the topic's first partition. */
export function firstSegment({ logDirectory }: ApacheKafka, topic: string): string {
  return join(logDirectory, `${topic}-0`, `${'0'.repeat(20)}.log`);
}

/** Makes the broker rebuild what it knows about the first partition of these topics at its next start. */
export function forceRecovery({ logDirectory }: ApacheKafka, topics: readonly string[]): void {
  for (const directory of topics.map((topic) => join(logDirectory, `${topic}-0`)))
    for (const name of readdirSync(directory)) if (/index$|snapshot$/.test(name)) rmSync(join(directory, name));
  for (const name of ['.kafka_cleanshutdown', 'recovery-point-offset-checkpoint'])
    rmSync(join(logDirectory, name), { force: true });
}

/** A log entry at offset 0 in the format of Kafka 0.10, without a key. */
export function messageV1(value: string): Buffer {
  const entry = Buffer.alloc(34 + value.length);
  entry.writeInt32BE(entry.length - 12, 8);
  entry.writeInt8(1, 16);
  entry.writeBigInt64BE(BigInt(Date.now()), 18);
  entry.writeInt32BE(-1, 26);
  entry.writeInt32BE(value.length, 30);
  entry.write(value, 34);
  entry.writeUInt32BE(crc32(entry.subarray(16)), 12);
  return entry;
}
