import { clampToSafeInteger, Errors, NO_EPOCH, uuidFromBytes } from '@moldau/core';
import { methods } from '@moldau/rpc';
import { committedQuery } from '@moldau/translation';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';
import { MemberStream } from './member-stream.ts';

/** The gRPC service `moldau.client.v1.Membership`, which serves group members through the Kafka API handlers. */
export function membershipService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Membership } = methods;
  return [
    clients.session(Membership.Member, (client, send) => new MemberStream(broker, client, send)),
    clients.unary(Membership.Committed, (request, client, reply) => {
      const groups = [committedQuery(request)];
      // `call` would drop `hasExactEpoch`, which is no field of Kafka's response.
      client.callDirect('offsetFetch', { groupId: '', topics: [], groups, requireStable: true }, (response) => {
        const group = response.groups![0]!;
        const offsets = group.topics.flatMap(({ name: topic = '', partitions }) =>
          partitions.map((partition) => ({
            topic,
            partition: partition.partitionIndex,
            error: partition.errorCode ?? Errors.NONE,
            offset: clampToSafeInteger(partition.committedOffset),
            leaderEpoch: partition.committedLeaderEpoch ?? NO_EPOCH,
            hasExactEpoch: 'hasExactEpoch' in partition,
            metadata: partition.metadata ?? '',
          })),
        );
        reply({ error: group.errorCode ?? Errors.NONE, offsets });
      });
    }),
    clients.unary(Membership.RenewOffsets, ({ group: groupId, offsets }, client, reply) => {
      const topics = offsets.map(({ topic: name, topicId, partition: partitionIndex, offset: committedOffset }) => {
        const partition = { partitionIndex, committedOffset, committedLeaderEpoch: NO_EPOCH, committedMetadata: '' };
        return { name, topicId: uuidFromBytes(topicId), partitions: [partition] };
      });
      const noMember = { memberId: '', groupInstanceId: null, generationIdOrMemberEpoch: -1 };
      const request = { groupId, ...noMember, retentionTimeMs: -1, topics, onlyRenews: true };
      // `call` would drop `onlyRenews`, which is no field of Kafka's request.
      client.callDirect('offsetCommit', request, (response) => {
        const failed = response.topics.flatMap(({ partitions }) => partitions).find(({ errorCode }) => errorCode);
        reply({ error: failed?.errorCode ?? Errors.NONE });
      });
    }),
  ];
}
