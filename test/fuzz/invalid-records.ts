import { connect } from '@moldau/client';
import { Errors, errorInfo, type Timestamp, type TopicId } from '@moldau/core';
import { type Compression, encodeBatch, HEADER_BYTES, recompressBatch, sealBatch } from '@moldau/records';
import type { SeededRandom } from '@moldau/simulator';
import { KafkaConversation } from '../kit/protocol/kafka-conversation.ts';
import { damage } from '../kit/protocol/mutations.ts';

const TOPIC = 'invalid-records';
const LAST = 'the last, valid record';
const codecs: readonly Compression[] = ['none', 'gzip', 'snappy', 'lz4', 'zstd'];
/** The allowed errors for invalid records. A retriable error would make a producer resend them forever. */
const allowedErrors: readonly number[] = [Errors.INVALID_RECORD, Errors.INVALID_TIMESTAMP, Errors.MESSAGE_TOO_LARGE];

export interface BatchCounts {
  readonly acknowledged: number;
  readonly rejected: number;
}

/**
 * Sends batches whose records were corrupted before the checksum was computed, as a buggy client would. A consumer must
 * be able to read past every batch that is acknowledged.
 */
export async function sendInvalidRecords(port: number, random: SeededRandom, batches: number): Promise<BatchCounts> {
  const conversation = await KafkaConversation.open(port);
  const topics = [{ name: TOPIC, numPartitions: 1, replicationFactor: 1, assignments: [], configs: [] }];
  const created = await conversation.request('createTopics', { topics });
  const topicId = created.topics[0]!.topicId as TopicId;
  const produce = async (records: Buffer): Promise<number> => {
    const topicData = [{ topicId, partitionData: [{ index: 0, records }] }];
    const { responses } = await conversation.request('produce', { acks: -1, timeoutMs: 30_000, topicData });
    return responses[0]!.partitionResponses[0]!.errorCode;
  };
  let acknowledged = 0;
  for (let left = batches; left > 0; left--) {
    const error = await produce(invalidBatch(random));
    if (error === Errors.NONE) acknowledged++;
    else if (!allowedErrors.includes(error))
      throw new Error(`a batch with invalid records failed with the unexpected error ${errorInfo(error).name}`);
  }
  const value = Buffer.from(LAST);
  await produce(encodeBatch({ records: [{ timestamp: Date.now() as Timestamp, value }] }));
  conversation.close();
  await readToTheLast(port);
  return { acknowledged, rejected: batches - acknowledged };
}

async function readToTheLast(port: number): Promise<void> {
  await using client = await connect({ bootstrap: `127.0.0.1:${port}` });
  const consumer = client.consumer({ topics: [TOPIC], from: 'beginning', signal: AbortSignal.timeout(30_000) });
  for await (const { value } of consumer) if (String(value) === LAST) return;
  throw new Error('the consumer did not reach the last record');
}

/** Returns a batch with corrupted records, a random codec and a valid checksum. */
function invalidBatch(random: SeededRandom): Buffer {
  const valid = encodeBatch({
    records: Array.from({ length: 1 + random.integer(5) }, () => ({
      timestamp: (Date.now() - random.integer(1000)) as Timestamp,
      key: random.chance(0.5) ? Buffer.alloc(random.integer(20), 'k') : null,
      value: Buffer.alloc(random.integer(200), 'v'),
      headers: random.chance(0.3) ? [['header', Buffer.from('content')]] : [],
    })),
  });
  const records = damage(random, valid.subarray(HEADER_BYTES), valid);
  const batch = Buffer.concat([valid.subarray(0, HEADER_BYTES), records]);
  batch.writeInt32BE(batch.length - 12, 8);
  sealBatch(batch, 0);
  const codec = codecs[random.integer(codecs.length)]!;
  try {
    return codec === 'none' ? batch : recompressBatch(batch, codec);
  } catch {
    return batch; // too few bytes remain for the batch's record count
  }
}
