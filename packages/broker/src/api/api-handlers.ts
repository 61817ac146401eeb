import { apis } from '@moldau/kafka-protocol';
import type { ApiHandler } from '../requests/api-handler.ts';
import type { ApiBroker } from './api-broker.ts';
import { alterReplicaLogDirs } from './cluster/alter-replica-log-dirs.ts';
import { apiVersions } from './cluster/api-versions.ts';
import { controllerApis } from './cluster/controller-apis.ts';
import { describeCluster } from './cluster/describe-cluster.ts';
import { describeConfigs } from './cluster/describe-configs.ts';
import { describeLogDirs } from './cluster/describe-log-dirs.ts';
import { describeQuorum } from './cluster/describe-quorum.ts';
import { describeTopicPartitions } from './cluster/describe-topic-partitions.ts';
import { listConfigResources } from './cluster/list-config-resources.ts';
import { metadata } from './cluster/metadata.ts';
import { consumerGroupDescribe } from './groups/consumer-group-describe.ts';
import { consumerGroupHeartbeat } from './groups/consumer-group-heartbeat.ts';
import { deleteGroups } from './groups/delete-groups.ts';
import { describeGroups } from './groups/describe-groups.ts';
import { findCoordinator } from './groups/find-coordinator.ts';
import { heartbeat } from './groups/heartbeat.ts';
import { joinGroup } from './groups/join-group.ts';
import { leaveGroup } from './groups/leave-group.ts';
import { listGroups } from './groups/list-groups.ts';
import { offsetCommit } from './groups/offset-commit.ts';
import { offsetDelete } from './groups/offset-delete.ts';
import { offsetFetch } from './groups/offset-fetch.ts';
import { syncGroup } from './groups/sync-group.ts';
import { deleteRecords } from './records/delete-records.ts';
import { describeProducers } from './records/describe-producers.ts';
import { withErrorDowngrade } from './records/error-downgrade.ts';
import { fetch } from './records/fetch.ts';
import { listOffsets } from './records/list-offsets.ts';
import { offsetForLeaderEpoch } from './records/offset-for-leader-epoch.ts';
import { produce } from './records/produce.ts';
import { describeAcls } from './security/describe-acls.ts';
import { describeClientQuotas } from './security/describe-client-quotas.ts';
import { describeUserScramCredentials } from './security/describe-user-scram-credentials.ts';
import { securityChanges } from './security/security-changes.ts';
import { unexpectedSaslRequests } from './security/unexpected-sasl-requests.ts';
import { alterShareGroupOffsets, deleteShareGroupOffsets } from './share/change-share-group-offsets.ts';
import { describeShareGroupOffsets } from './share/describe-share-group-offsets.ts';
import { shareAcknowledge } from './share/share-acknowledge.ts';
import { shareFetch } from './share/share-fetch.ts';
import { shareGroupDescribe } from './share/share-group-describe.ts';
import { shareGroupHeartbeat } from './share/share-group-heartbeat.ts';
import { ShareSessionEpochs } from './share/share-session-epochs.ts';
import { addOffsetsToTxn } from './transactions/add-offsets-to-txn.ts';
import { addPartitionsToTxn } from './transactions/add-partitions-to-txn.ts';
import { describeTransactions, listTransactions } from './transactions/describe-transactions.ts';
import { endTxn } from './transactions/end-txn.ts';
import { initProducerId } from './transactions/init-producer-id.ts';
import { txnOffsetCommit } from './transactions/txn-offset-commit.ts';
import { writeTxnMarkers } from './transactions/write-txn-markers.ts';

/** The handlers of all APIs that this broker serves, by API key. The ApiVersions response is computed from them. */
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
    alterReplicaLogDirs(broker),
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
    ...shareHandlers(broker),
    ...unexpectedSaslRequests(),
    ...controllerApis(broker),
    ...securityChanges(broker),
  ] as unknown as ApiHandler[];
  const table = new Map(handlers.map((handler) => [apis[handler.name].key, withErrorDowngrade(handler)]));
  return table;
}

/** The handlers of share groups. Kafka's APIs 83 to 87 are missing, because they only reach its share coordinator. */
function shareHandlers(broker: ApiBroker) {
  const sessions = new ShareSessionEpochs(broker.shares);
  return [
    shareGroupHeartbeat(broker),
    shareGroupDescribe(broker),
    shareFetch(broker, sessions),
    shareAcknowledge(broker, sessions),
    describeShareGroupOffsets(broker),
    alterShareGroupOffsets(broker),
    deleteShareGroupOffsets(broker),
  ];
}
