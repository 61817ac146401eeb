import { checkGroupId, checkTransactionalId, shardOf } from '@moldau/coordinator';
import { type ErrorCode, Errors, errorInfo, NO_LEADER } from '@moldau/core';
import type { ResponseInputOf } from '@moldau/kafka-protocol';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { TRANSACTIONS_TOPIC } from '../../coordination/transactions/transaction-coordinator.ts';
import { type ApiHandler, apiHandler, type RequestContext } from '../../requests/api-handler.ts';
import { advertisedEndpoint } from '../advertised-endpoint.ts';
import type { ApiBroker } from '../api-broker.ts';
import { createInternalTopic, type InternalTopic } from '../create-internal-topic.ts';

type Coordinator = Omit<NonNullable<ResponseInputOf<'findCoordinator'>['coordinators']>[number], 'key'>;

/** The first version that looks up several keys in one request (KIP-699). */
const BATCHED_SINCE = 4;
/** The internal topic of each key type. Type 2 is Kafka's share coordinator, whose work the group coordinator does here. */
const topicOf: Readonly<Record<number, InternalTopic>> = { 0: OFFSETS_TOPIC, 1: TRANSACTIONS_TOPIC };
const GROUP_KEY = 0;
const TYPE_MAX = 2;

/**
 * The coordinator of a key is the leader of its partition in an internal topic. The first request creates that topic.
 */
export function findCoordinator(broker: ApiBroker): ApiHandler<'findCoordinator'> {
  return apiHandler('findCoordinator', ({ key, keyType, coordinatorKeys }, context, reply) => {
    const respond = context.guard((cause?: string) => {
      const find = (wanted: string) => withCause(coordinatorOf(broker, keyType, wanted, context), cause);
      if (context.apiVersion < BATCHED_SINCE) reply({ throttleTimeMs: 0, ...withSuccessMessage(find(key)) });
      else reply({ throttleTimeMs: 0, coordinators: coordinatorKeys.map((each) => ({ key: each, ...find(each) })) });
    });
    const topic = topicOf[keyType];
    if (topic === undefined || broker.image.topicNamed(topic) !== undefined) respond();
    else createInternalTopic(broker, topic, context, respond);
  });
}

function coordinatorOf(broker: ApiBroker, keyType: number, key: string, { requester }: RequestContext): Coordinator {
  const { image } = broker;
  if (keyType > TYPE_MAX || keyType < 0) return noCoordinator(Errors.INVALID_REQUEST);
  const exceeded = keyType === GROUP_KEY ? checkGroupId(key) : checkTransactionalId(key);
  if (exceeded !== undefined) return { ...noCoordinator(exceeded.errorCode), ...exceeded };
  const partitions = image.topicNamed(topicOf[keyType] ?? '')?.partitions;
  const leader = partitions?.[shardOf(key, partitions.length)]?.leader;
  const registration = leader === undefined || leader === NO_LEADER ? undefined : image.brokers.get(leader);
  const endpoint = registration && advertisedEndpoint(registration, requester, broker);
  if (endpoint === undefined) return noCoordinator(Errors.COORDINATOR_NOT_AVAILABLE);
  // If this broker's coordinator is stalled, it may be cut off and not know that it was replaced. The error makes the
  // client try another broker.
  const { shards } = keyType === GROUP_KEY ? broker.groups : broker.transactions.coordinator;
  if (shards.isStalled(key)) return noCoordinator(Errors.COORDINATOR_NOT_AVAILABLE);
  return { errorCode: Errors.NONE, errorMessage: '', nodeId: leader!, ...endpoint };
}

/** Explains COORDINATOR_NOT_AVAILABLE with `cause`, the reason why the internal topic could not be created. */
function withCause(found: Coordinator, cause: string | undefined): Coordinator {
  const isMissing = found.errorCode === Errors.COORDINATOR_NOT_AVAILABLE;
  return isMissing && cause !== undefined ? { ...found, errorMessage: cause } : found;
}

/** Sets the error message to "NONE" on success, as Kafka does before version 4. KafkaJS's tests expect it. */
function withSuccessMessage(found: Coordinator): Coordinator {
  return found.errorCode === Errors.NONE ? { ...found, errorMessage: 'NONE' } : found;
}

function noCoordinator(errorCode: ErrorCode): Coordinator {
  return { errorCode, errorMessage: errorInfo(errorCode).meaning, nodeId: -1, host: '', port: -1 };
}
