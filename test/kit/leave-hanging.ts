import { connect } from '@moldau/client';
import { Errors, type ProducerId, type Timestamp } from '@moldau/core';
import { encodeBatch } from '@moldau/records';
import { KafkaConversation } from './kafka-conversation.ts';
import { kafkaProducerId } from './kafka-producer-id.ts';
import { until } from './until.ts';

const HOUR_MS = 3_600_000;
/** The newest Produce whose producer has to announce its partitions itself. */
const ANNOUNCING = 11;
const BROKER = 4;
const [SET, DELETE] = [0, 1];

/**
 * Makes a topic whose first record is an hour old, and belongs to a transaction that no coordinator knows. Only a cluster that
 * does not verify lets such a record in, so verification is off meanwhile.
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
    await until('the leader takes a record that nobody announced', async () => {
      const { responses } = await leader.request('produce', request, ANNOUNCING);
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
  if (responses[0]!.errorCode !== Errors.NONE) throw new Error(`verification stays: ${responses[0]!.errorMessage}`);
}
