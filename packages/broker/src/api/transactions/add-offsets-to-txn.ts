import { checkGroupId } from '@moldau/coordinator';
import { Errors, type ProducerId } from '@moldau/core';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { createInternalTopic } from '../create-internal-topic.ts';
import { downgradeProducerFenced, submitToTransaction } from './transaction-calls.ts';

const FENCED_SINCE = 2;

/** Adds the group's partition of `__consumer_offsets` to a transaction. */
export function addOffsetsToTxn(broker: ApiBroker): ApiHandler<'addOffsetsToTxn'> {
  return apiHandler('addOffsetsToTxn', ({ groupId, ...request }, context, reply) => {
    const exceeded = checkGroupId(groupId);
    if (exceeded !== undefined) return reply({ throttleTimeMs: 0, errorCode: exceeded.errorCode });
    const submit = context.guard(() => {
      const partition = broker.groups.shards.partitionOf(groupId);
      if (partition === undefined) return reply({ throttleTimeMs: 0, errorCode: Errors.COORDINATOR_NOT_AVAILABLE });
      const partitions = [{ topic: OFFSETS_TOPIC, partitionIds: [partition] }];
      const call = { ...request, producerId: request.producerId as ProducerId, partitions, version: 1 } as const;
      submitToTransaction(broker, 'addPartitions', call, context, (result) => {
        const error = typeof result === 'number' ? result : result.errorCode;
        reply({ throttleTimeMs: 0, errorCode: downgradeProducerFenced(error, context.apiVersion, FENCED_SINCE) });
      });
    });
    if (broker.image.topicNamed(OFFSETS_TOPIC) !== undefined) submit();
    else createInternalTopic(broker, OFFSETS_TOPIC, context, submit);
  });
}
