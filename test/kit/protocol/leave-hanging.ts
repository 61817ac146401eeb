import { connect } from '@moldau/client';
import { Errors, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { until } from '../until.ts';
import { KafkaConversation } from './kafka-conversation.ts';
import { kafkaProducerId } from './kafka-producer-id.ts';

const HOUR_MS = 3_600_000;
/** The newest Produce version in which a producer must add its partitions to the transaction explicitly. */
const PRODUCE_VERSION = 11;
const BROKER = 4;
const [SET, DELETE] = [0, 1];

/**
 * Creates a topic with a hanging transaction: its first record is an hour old, and no coordinator knows about it.
 * Transaction verification (KIP-890) would reject that record, so it is disabled for the write.
 */
export async function leaveHanging(bootstrap: string, topic: string): Promise<void> {
  await using client = await connect({ bootstrap });
  await client.admin.createTopic({ name: topic, partitions: 1 });
  const { brokers, topics } = await client.admin.metadata({ topics: [topic] });
  const { port } = brokers.find(({ id }) => id === topics[0]!.partitions[0]!.leader)!;
  const { coordinator, producer } = await kafkaProducerId(port, `lost in ${topic}`);
  coordinator.close();
  const records = encodeBatch({
    records: [{ timestamp: (Date.now() - HOUR_MS) as Timestamp, value: Buffer.from('hangs') }],
    producerId: producer.producerId as ProducerId,
    producerEpoch: producer.producerEpoch,
    baseSequence: 0,
    transactional: true,
  });
  const topicData = [{ name: topic, partitionData: [{ index: 0, records }] }];
  const request = { transactionalId: producer.transactionalId, acks: -1, timeoutMs: 30_000, topicData };
  const leader = await KafkaConversation.open(port);
  try {
    await changeVerification(leader, SET);
    await until('the leader accepts a record outside any known transaction', async () => {
      const { responses } = await leader.request('produce', request, PRODUCE_VERSION);
      return responses[0]!.partitionResponses[0]!.errorCode === Errors.NONE;
    });
    await changeVerification(leader, DELETE);
  } finally {
    leader.close();
  }
}

async function changeVerification(node: KafkaConversation, configOperation: number): Promise<void> {
  const configs = [{ name: 'transaction.partition.verification.enable', configOperation, value: 'false' }];
  const resources = [{ resourceType: BROKER, resourceName: '', configs }];
  const { responses } = await node.request('incrementalAlterConfigs', { resources, validateOnly: false });
  if (responses[0]!.errorCode !== Errors.NONE)
    throw new Error(`cannot change verification: ${responses[0]!.errorMessage}`);
}
