import { Errors } from '@moldau/core';
import { type Method, type messages, methods, type Sendable } from '@moldau/rpc';
import * as translation from '@moldau/translation';
import type { BrokerCalls } from './broker-calls.ts';
import { hasExactEpoch, unmarked } from './epoch-marks.ts';
import type { Members } from './group/members.ts';
import { omitted } from './known-topics.ts';
import { StreamFailure } from './local-stream.ts';
import { atBroker, createPartitions, createTopics, deleteTopics, describeMetadata } from './topic-methods.ts';

export type Serve<Request, Response> = (request: Request, broker: BrokerCalls) => Promise<Sendable<Response>>;

const { Admin, Data, Groups, Membership, Transactions } = methods;

const NO_COORDINATOR =
  'if this lasts, check that the cluster has as many brokers as offsets.topic.replication.factor and transaction.state.log.replication.factor require';

const coordinatorErrors: readonly number[] = [
  Errors.NOT_COORDINATOR,
  Errors.COORDINATOR_LOAD_IN_PROGRESS,
  Errors.COORDINATOR_NOT_AVAILABLE,
];

/** The unary methods of the SDK that work on Kafka, by their paths. */
export function unaryMethods(members: Members): ReadonlyMap<string, Serve<never, unknown>> {
  return new Map([
    served(Admin.Metadata, describeMetadata),
    served(Admin.CreateTopics, createTopics),
    served(Admin.DeleteTopics, deleteTopics),
    served(Admin.CreatePartitions, createPartitions),
    served(Admin.ListOffsets, (request, broker) => {
      const idOf = (topic: string) => broker.parts.topics.idOf(topic);
      return broker.translate((kafka, reply) => translation.listOffsets(request, kafka, idOf, reply));
    }),
    served(Admin.DeleteRecords, translated(translation.deleteRecords)),
    served(Admin.DescribeConfigs, translated(translation.describeConfigs)),
    served(Admin.AlterConfigs, alterConfigs),
    served(Admin.DescribeFeatures, translated(translation.describeFeatures)),
    served(Data.InitProducerId, initProducerId),
    served(Groups.FindCoordinators, findCoordinators),
    served(Groups.List, translated(translation.listGroups)),
    served(Groups.Describe, describeGroups),
    served(Groups.FetchOffsets, async (request, broker) => {
      const { groups } = await fetchOffsets(request, broker);
      return { groups: groups.map((group) => ({ ...group, offsets: group.offsets.map(unmarked) })) };
    }),
    served(Groups.CommitOffsets, commitOffsets),
    served(Groups.DeleteOffsets, translated(translation.deleteOffsets)),
    served(Groups.Delete, async ({ groups }, broker) => {
      const { results } = await broker.request('deleteGroups', { groupsNames: groups });
      return { groups: results.map(({ groupId, errorCode }) => ({ group: groupId, error: errorCode })) };
    }),
    served(Membership.Committed, (request, broker) => committedOffsets(request, broker, members)),
    served(Transactions.CommitOffsets, translated(translation.commitTransactionOffsets)),
    served(Transactions.End, endTransaction),
    served(Transactions.List, translated(translation.listTransactions)),
    served(Transactions.Describe, translated(translation.describeTransactions)),
    served(Transactions.Open, translated(translation.openTransactions)),
    served(Transactions.AbortHanging, translated(translation.abortHanging)),
  ]);
}

function served<Request, Response>(
  { path }: Method<Request, Response>,
  serve: NoInfer<Serve<Request, Response>>,
): [string, Serve<never, unknown>] {
  return [path, serve];
}

function translated<Request, Response>(
  translate: (request: Request, kafka: translation.KafkaCalls, reply: (response: Response) => void) => void,
): (request: Request, broker: BrokerCalls) => Promise<Response> {
  return (request, broker) => broker.translate((kafka, reply) => translate(request, kafka, reply));
}

/** A broker validates its own settings, so only that broker accepts a change of them. */
const alterConfigs: Serve<messages.client.AlterConfigsRequest, messages.client.AlterConfigsResponse> = (
  request,
  broker,
) => {
  const alter = (target: BrokerCalls) => translated(translation.alterConfigs)(request, target);
  const { type, name } = request.resource ?? {};
  return type === 'broker' && /^\d+$/.test(name ?? '') ? atBroker(broker, Number(name), alter) : alter(broker);
};

/** The SDK's abort relies on the epoch bump at the end of each transaction (KIP-890). */
async function initProducerId(request: messages.client.InitProducerIdRequest, broker: BrokerCalls) {
  if (request.transactionalId !== '' && !request.fencesOnly) {
    const { features } = await translated(translation.describeFeatures)({}, broker);
    const level = features.find(({ name }) => name === 'transaction.version')?.level ?? 0;
    const isRecent = (broker.connection.versionOf('endTxn') ?? 0) >= 5;
    // Every cluster with that version has some finalized feature.
    if (isRecent && features.length === 0)
      throw new StreamFailure({
        kind: 'unreachable',
        message: `${broker.connection.address} has not loaded its cluster's features`,
      });
    if (level < 2 || !isRecent)
      throw new StreamFailure({
        kind: 'unimplemented',
        message: `transactions need the feature transaction.version=2, which the cluster of ${broker.connection.address} lacks`,
        hint: 'on Apache Kafka 4.0 or later, run kafka-features.sh upgrade --feature transaction.version=2; on an older cluster, send without a transactionalId and make the handlers idempotent',
      });
  }
  return await translated(translation.initProducerId)(request, broker);
}

/**
 * Kafka rejects the commit of a transaction that has timed out with INVALID_TXN_STATE, and then accepts an abort. For an
 * abort the same error means that the transaction is committed.
 */
async function endTransaction(request: messages.client.EndTransactionRequest, broker: BrokerCalls) {
  const response = await translated(translation.endTransaction)(request, broker);
  const isTooLate = request.commit && response.error === Errors.INVALID_TXN_STATE;
  return isTooLate ? { ...response, error: Errors.TRANSACTION_ABORTABLE } : response;
}

/** Kafka reports the error of a coordinator only for the partitions that exist. The SDK retries that of a whole group. */
async function commitOffsets(request: messages.client.CommitOffsetsRequest, broker: BrokerCalls) {
  const response = await translated(translation.commitOffsets)(request, broker);
  const failed = response.partitions.find(({ error }) => coordinatorErrors.includes(error));
  return failed === undefined ? response : { ...response, error: failed.error };
}

/**
 * Kafka serves a plain OffsetFetch from its state at the high watermark, which on a new coordinator can be behind an
 * acknowledged commit. A request for stable offsets waits until it has caught up, but omits those of open transactions.
 */
async function fetchOffsets(request: messages.client.FetchOffsetsRequest, broker: BrokerCalls) {
  const query = translated(translation.fetchOffsets);
  const stable = await query({ ...request, requireStable: true }, broker);
  const unstable = stable.groups
    .filter(({ offsets }) => offsets.some(({ error }) => error === Errors.UNSTABLE_OFFSET_COMMIT))
    .map(({ group }) => group);
  if (request.requireStable || unstable.length === 0) return stable;
  const { groups } = await query({ ...request, groups: unstable }, broker);
  const complete = new Map(groups.map((each) => [each.group, each]));
  return { groups: stable.groups.map((each) => complete.get(each.group) ?? each) };
}

async function committedOffsets(request: messages.client.CommittedRequest, broker: BrokerCalls, members: Members) {
  const memberId = members.get(request.group, request.memberId)?.idForOffsetFetch ?? '';
  const groups = [translation.committedQuery({ ...request, memberId })];
  const response = await broker.request('offsetFetch', { groups, requireStable: true });
  const { error, offsets } = translation.groupOffsets(response.groups[0]!);
  return { error, offsets: offsets.map((stored) => ({ ...unmarked(stored), hasExactEpoch: hasExactEpoch(stored) })) };
}

async function findCoordinators(request: messages.client.FindCoordinatorsRequest, broker: BrokerCalls) {
  const find = async (keyType: number, coordinatorKeys: readonly string[]) => {
    if (coordinatorKeys.length === 0) return [];
    const { coordinators } = await broker.request('findCoordinator', { keyType, coordinatorKeys });
    return coordinators.map(({ key, errorCode, nodeId, host, port }) => {
      const message = errorCode === Errors.COORDINATOR_NOT_AVAILABLE ? NO_COORDINATOR : '';
      return { group: key, error: errorCode, broker: nodeId, host, port, message, tooFewBrokers: false };
    });
  };
  const { GROUP, TRANSACTION } = translation.KeyType;
  const found = await Promise.all([find(GROUP, request.groups), find(TRANSACTION, request.transactionalIds)]);
  return { coordinators: found.flat() };
}

/** DescribeGroups finds only classic groups. Before version 6 it reports any other as dead. */
async function describeGroups({ groups }: messages.client.DescribeGroupsRequest, broker: BrokerCalls) {
  const { connection } = broker;
  const described = new Map<string, translation.DescribedGroup>();
  for (const group of (await broker.request('describeGroups', { groups: [...new Set(groups)] })).groups) {
    const isMissing = group.errorCode === Errors.NONE && group.groupState === 'Dead';
    const errorCode = isMissing ? Errors.GROUP_ID_NOT_FOUND : group.errorCode;
    described.set(group.groupId, translation.classicGroup({ ...group, errorCode }));
  }
  const absent: readonly number[] = [Errors.GROUP_ID_NOT_FOUND, Errors.UNSUPPORTED_VERSION];
  for (const type of ['consumer', 'share'] as const) {
    const groupIds = [...described.keys()].filter((id) => described.get(id)!.error === Errors.GROUP_ID_NOT_FOUND);
    if (groupIds.length === 0 || connection.versionOf(`${type}GroupDescribe`) === undefined) continue;
    const response = await broker.request(`${type}GroupDescribe`, { groupIds, includeAuthorizedOperations: false });
    for (const group of response.groups)
      if (!absent.includes(group.errorCode)) described.set(group.groupId, translation.consumerGroup(group, type));
  }
  return { groups: groups.map((group) => described.get(group) ?? omitted(connection, `group ${group}`)) };
}
