import { uuidFromBytes } from '@moldau/core';
import { methods } from '@moldau/rpc';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { ApiBroker } from '../api-broker.ts';
import { MemberStream } from './member-stream.ts';

/** The gRPC service `moldau.client.v1.Membership`, which serves group members through the Kafka API handlers. */
export function membershipService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Membership } = methods;
  return [
    clients.session(Membership.Member, (client, send) => new MemberStream(broker, client, send)),
    clients.unary(Membership.Committed, ({ group: groupId, memberId, memberEpoch, topics }, client, reply) => {
      const member = memberId === '' ? {} : { memberId, memberEpoch };
      const requested = topics.map(({ topic: name, topicId, partitions }) => {
        return { name, topicId: uuidFromBytes(topicId), partitionIndexes: partitions };
      });
      const groups = [{ groupId, ...member, topics: requested }];
      client.call('offsetFetch', { groups, requireStable: true }, ({ groups: [group] }) => {
        const offsets = group!.topics.flatMap(({ name: topic, partitions }) =>
          partitions.map((partition) => ({
            topic,
            partition: partition.partitionIndex,
            error: partition.errorCode,
            offset: partition.committedOffset,
            leaderEpoch: partition.committedLeaderEpoch,
          })),
        );
        reply({ error: group!.errorCode, offsets });
      });
    }),
  ];
}
