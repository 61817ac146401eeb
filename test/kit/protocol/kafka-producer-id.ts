import { Errors } from '@moldau/core';
import { until } from '../until.ts';
import { KafkaConversation } from './kafka-conversation.ts';

const INIT_PRODUCER_ID_VERSION = 5;

/** The fields that identify a transactional producer in its requests. */
export interface NamedProducer {
  readonly transactionalId: string;
  readonly producerId: number;
  readonly producerEpoch: number;
}

/**
 * Initializes a transactional producer through the Kafka protocol. It finds the coordinator through the node at `port`.
 * The caller must close `coordinator`.
 */
export async function kafkaProducerId(
  port: number,
  transactionalId: string,
): Promise<{ readonly coordinator: KafkaConversation; readonly producer: NamedProducer }> {
  const any = await KafkaConversation.open(port);
  const found = await until('the transactional id has a coordinator', async () => {
    const { coordinators } = await any.request('findCoordinator', { keyType: 1, coordinatorKeys: [transactionalId] });
    return coordinators[0]?.errorCode === Errors.NONE && coordinators[0];
  }).finally(() => any.close());
  const coordinator = await KafkaConversation.open(found.port);
  const { producerId, producerEpoch } = await until('the producer has an id', async () => {
    const request = { transactionalId, transactionTimeoutMs: 60_000 };
    const response = await coordinator.request('initProducerId', request, INIT_PRODUCER_ID_VERSION);
    return response.errorCode === Errors.NONE && response;
  });
  return { coordinator, producer: { transactionalId, producerId, producerEpoch } };
}
