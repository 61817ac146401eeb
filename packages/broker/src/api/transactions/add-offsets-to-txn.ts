import { checkGroupId } from '@moldau/coordinator';
import { Errors, type ProducerId } from '@moldau/core';
import { OFFSETS_TOPIC } from '../../coordination/groups/group-coordinator.ts';
import { type ApiHandler, apiHandler } from '../../requests/api-handler.ts';
import type { ApiBroker } from '../api-broker.ts';
import { createInternalTopic } from '../create-internal-topic.ts';
import { askTransaction, fencedOfItsTime } from './transaction-calls.ts';

const FENCED_SINCE = 2;

/** Takes the partition where a group keeps its offsets into a transaction. */
export function addOffsetsToTxn(broker: ApiBroker): ApiHandler<'addOffsetsToTxn'> {
  return apiHandler('addOffsetsToTxn', ({ groupId, ...request }, context, reply) => {
    const exceeded = checkGroupId(groupId);
    if (exceeded !== undefined) return reply({ throttleTimeMs: 0, errorCode: exceeded.errorCode });
    const ask = context.later(() => {
      const partition = broker.groups.shards.partitionOf(groupId);
      if (partition === undefined) return reply({ throttleTimeMs: 0, errorCode: Errors.COORDINATOR_NOT_AVAILABLE });
      const partitions = [{ topic: OFFSETS_TOPIC, partitionIds: [partition] }];
      const asked = { ...request, producerId: request.producerId as ProducerId, partitions, version: 1 } as const;
      askTransaction(broker, 'addPartitions', asked, context, (verdict) => {
        const error = typeof verdict === 'number' ? verdict : verdict.errorCode;
        reply({ throttleTimeMs: 0, errorCode: fencedOfItsTime(error, context.apiVersion, FENCED_SINCE) });
      });
    });
    if (broker.image.topicNamed(OFFSETS_TOPIC) !== undefined) ask();
    else createInternalTopic(broker, OFFSETS_TOPIC, context, ask);
  });
}
