import { IdMap } from '@moldau/coordinator';
import { Errors, errorInfo } from '@moldau/core';
import { type messages, methods, type Sendable } from '@moldau/rpc';
import {
  classicGroup,
  commitOffsets,
  consumerGroup,
  type DescribedGroup,
  deleteOffsets,
  fetchOffsets,
  KeyType,
  listGroups,
} from '@moldau/translation';
import type { ClientMethods, ServedMethod } from '../../grpc/client-methods.ts';
import type { GrpcClient } from '../../grpc/grpc-client.ts';
import type { ApiBroker } from '../api-broker.ts';
import { hasTooFewBrokersFor } from '../create-internal-topic.ts';

/** The gRPC service `moldau.client.v1.Groups`. Its methods translate to Kafka's group APIs. */
export function groupsService(broker: ApiBroker, clients: ClientMethods): ServedMethod[] {
  const { Groups } = methods;
  return [
    clients.unary(Groups.FindCoordinators, ({ groups, transactionalIds }, client, reply) => {
      const findOthers = (ofGroups: readonly Sendable<messages.client.Coordinator>[]) =>
        findCoordinators(broker, client, KeyType.TRANSACTION, transactionalIds, (ofTransactions) =>
          reply({ coordinators: [...ofGroups, ...ofTransactions] }),
        );
      // Skip the group lookup if only transactional ids are requested, because it would create `__consumer_offsets`.
      if (transactionalIds.length === 0)
        findCoordinators(broker, client, KeyType.GROUP, groups, (coordinators) => reply({ coordinators }));
      else if (groups.length === 0) findOthers([]);
      else findCoordinators(broker, client, KeyType.GROUP, groups, findOthers);
    }),
    clients.unary(Groups.List, (request, client, reply) => {
      const coverage = broker.groups.shards.watchCoverage();
      listGroups(request, client, (response) => reply({ ...response, ...coverage() }));
    }),
    clients.unary(Groups.Describe, ({ groups }, client, reply) => {
      describeGroups(groups, client, (described) => reply({ groups: described }));
    }),
    clients.unary(Groups.Delete, ({ groups, discardsDeadLetters }, client, reply) => {
      const request = { groupsNames: groups, discardsDeadLetters };
      client.callDirect('deleteGroups', request, ({ results }) => {
        reply({ groups: results.map(({ groupId, errorCode }) => ({ group: groupId, error: errorCode })) });
      });
    }),
    clients.unary(Groups.FetchOffsets, fetchOffsets),
    clients.unary(Groups.CommitOffsets, commitOffsets),
    clients.unary(Groups.DeleteOffsets, deleteOffsets),
  ];
}

function findCoordinators(
  broker: ApiBroker,
  client: GrpcClient,
  keyType: number,
  coordinatorKeys: readonly string[],
  done: (coordinators: readonly Sendable<messages.client.Coordinator>[]) => void,
): void {
  const topic = keyType === KeyType.GROUP ? '__consumer_offsets' : '__transaction_state';
  client.call('findCoordinator', { keyType, coordinatorKeys }, ({ coordinators }) =>
    done(
      coordinators.map(({ key, errorCode, errorMessage, nodeId, host, port }) => {
        const message = errorMessage === errorInfo(errorCode).meaning ? '' : (errorMessage ?? '');
        const tooFewBrokers = errorCode === Errors.COORDINATOR_NOT_AVAILABLE && hasTooFewBrokersFor(broker, topic);
        return { group: key, error: errorCode, broker: nodeId, host, port, message, tooFewBrokers };
      }),
    ),
  );
}

/**
 * Describes groups of all types. Kafka's DescribeGroups finds only classic groups, so the others are then requested
 * with ConsumerGroupDescribe and ShareGroupDescribe.
 */
function describeGroups(
  groups: readonly string[],
  client: GrpcClient,
  done: (described: readonly DescribedGroup[]) => void,
): void {
  client.call('describeGroups', { groups, includeAuthorizedOperations: false }, (response) => {
    const classic = response.groups.map(classicGroup);
    const others = classic.filter(({ error }) => error === Errors.GROUP_ID_NOT_FOUND).map(({ group }) => group);
    if (others.length === 0) return done(classic);
    client.call('consumerGroupDescribe', { groupIds: others, includeAuthorizedOperations: false }, (described) => {
      const consumer = new IdMap(described.groups.map((group) => [group.groupId, consumerGroup(group)]));
      describeShareGroups(
        classic.map((group) => consumer.get(group.group) ?? group),
        client,
        done,
      );
    });
  });
}

/** Replaces the groups that were not found, if they are share groups. */
function describeShareGroups(
  groups: readonly DescribedGroup[],
  client: GrpcClient,
  done: (described: readonly DescribedGroup[]) => void,
): void {
  const groupIds = groups.filter(({ error }) => error === Errors.GROUP_ID_NOT_FOUND).map(({ group }) => group);
  if (groupIds.length === 0) return done(groups);
  client.call('shareGroupDescribe', { groupIds, includeAuthorizedOperations: false }, (described) => {
    const absent: readonly number[] = [Errors.GROUP_ID_NOT_FOUND, Errors.UNSUPPORTED_VERSION];
    const found = described.groups.filter(({ errorCode }) => !absent.includes(errorCode));
    const share = new IdMap(found.map((group) => [group.groupId, consumerGroup(group, 'share')]));
    done(groups.map((group) => share.get(group.group) ?? group));
  });
}
