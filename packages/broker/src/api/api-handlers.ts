import { apis } from '@moldau/kafka-protocol';
import type { ApiHandler } from '../requests/api-handler.ts';
import { addOffsetsToTxn } from './add-offsets-to-txn.ts';
import { addPartitionsToTxn } from './add-partitions-to-txn.ts';
import type { ApiBroker } from './api-broker.ts';
import { apiVersions } from './api-versions.ts';
import { consumerGroupDescribe } from './consumer-group-describe.ts';
import { consumerGroupHeartbeat } from './consumer-group-heartbeat.ts';
import { controllerApis } from './controller-apis.ts';
import { deleteGroups } from './delete-groups.ts';
import { deleteRecords } from './delete-records.ts';
import { describeAcls } from './describe-acls.ts';
import { describeClientQuotas } from './describe-client-quotas.ts';
import { describeCluster } from './describe-cluster.ts';
import { describeConfigs } from './describe-configs.ts';
import { describeGroups } from './describe-groups.ts';
import { describeLogDirs } from './describe-log-dirs.ts';
import { describeProducers } from './describe-producers.ts';
import { describeQuorum } from './describe-quorum.ts';
import { describeTopicPartitions } from './describe-topic-partitions.ts';
import { describeTransactions, listTransactions } from './describe-transactions.ts';
import { describeUserScramCredentials } from './describe-user-scram-credentials.ts';
import { endTxn } from './end-txn.ts';
import { fetch } from './fetch.ts';
import { findCoordinator } from './find-coordinator.ts';
import { heartbeat } from './heartbeat.ts';
import { initProducerId } from './init-producer-id.ts';
import { joinGroup } from './join-group.ts';
import { withErrorsOfItsTime } from './later-errors.ts';
import { leaveGroup } from './leave-group.ts';
import { listConfigResources } from './list-config-resources.ts';
import { listGroups } from './list-groups.ts';
import { listOffsets } from './list-offsets.ts';
import { metadata } from './metadata.ts';
import { offsetCommit } from './offset-commit.ts';
import { offsetDelete } from './offset-delete.ts';
import { offsetFetch } from './offset-fetch.ts';
import { offsetForLeaderEpoch } from './offset-for-leader-epoch.ts';
import { produce } from './produce.ts';
import { saslOutOfTurn } from './sasl-out-of-turn.ts';
import { securityChanges } from './security-changes.ts';
import { syncGroup } from './sync-group.ts';
import { txnOffsetCommit } from './txn-offset-commit.ts';
import { writeTxnMarkers } from './write-txn-markers.ts';

/** Everything this broker answers, by API key. ApiVersions is computed from it. */
export function apiHandlers(broker: ApiBroker): ReadonlyMap<number, ApiHandler> {
  const handlers = [
    produce(broker),
    fetch(broker),
    listOffsets(broker),
    metadata(broker),
    apiVersions(broker, () => [...table.values()]),
    initProducerId(broker),
    describeConfigs(broker),
    describeCluster(broker),
    describeTopicPartitions(broker),
    offsetForLeaderEpoch(broker),
    deleteRecords(broker),
    describeLogDirs(broker),
    describeProducers(broker),
    listConfigResources(broker),
    findCoordinator(broker),
    consumerGroupDescribe(broker),
    consumerGroupHeartbeat(broker),
    deleteGroups(broker),
    describeGroups(broker),
    heartbeat(broker),
    joinGroup(broker),
    leaveGroup(broker),
    listGroups(broker),
    offsetCommit(broker),
    offsetDelete(broker),
    offsetFetch(broker),
    syncGroup(broker),
    addOffsetsToTxn(broker),
    addPartitionsToTxn(broker),
    describeTransactions(broker),
    endTxn(broker),
    listTransactions(broker),
    txnOffsetCommit(broker),
    writeTxnMarkers(broker),
    describeQuorum(broker),
    describeAcls(broker),
    describeClientQuotas(broker),
    describeUserScramCredentials(broker),
    ...saslOutOfTurn(),
    ...controllerApis(broker),
    ...securityChanges(broker),
  ] as unknown as ApiHandler[];
  const table = new Map(handlers.map((handler) => [apis[handler.name].key, withErrorsOfItsTime(handler)]));
  return table;
}
