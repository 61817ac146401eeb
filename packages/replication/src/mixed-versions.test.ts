import { type NodeId, uuidToBytes } from '@moldau/core';
import { metadataRecord } from '@moldau/kafka-protocol';
import { messages, methods, openStream } from '@moldau/rpc';
import { describe, expect, test } from 'vitest';
import { ScenarioCluster } from './testing/scenario-cluster.ts';
import { ScenarioNode } from './testing/scenario-world.ts';

const { ReplicaFetchRequest, ReplicaPartition } = messages.peer;

/** A request from an older version, which treats the gaps of a compacted log as corruption and omits `takesGaps`. */
function fetchAsOlderVersion(cluster: ScenarioCluster, replicaId: number): void {
  const { manager, partition } = cluster.broker(replicaId);
  const { transport } = new ScenarioNode(cluster.world, 'older');
  const stream = openStream(transport, 'broker:1', methods.Replication.Fetch, 'data', { message() {}, closed() {} });
  const { leaderEpoch, log } = partition;
  const place = { key: 1, topicId: uuidToBytes(partition.topicId), leaderEpoch, lastFetchedEpoch: leaderEpoch };
  const positions = { logEndOffset: log.endOffset, writtenOffset: log.endOffset, flushedOffset: log.endOffset };
  stream.send(
    ReplicaFetchRequest.create({
      replicaId,
      brokerEpoch: manager.brokerEpoch,
      partitions: [ReplicaPartition.create({ ...place, ...positions })],
    }),
  );
}

/** Registers a broker that is not running, with or without a feature list. */
function registerAs(cluster: ScenarioCluster, id: number, features: readonly object[]): void {
  const { brokers, endOffset } = cluster.controller.image;
  const { endpoints, incarnationId } = brokers.get(id as NodeId)!;
  const endPoints = endpoints.map((endpoint) => ({ ...endpoint, securityProtocol: 0 }));
  const registration = { brokerId: id, incarnationId, brokerEpoch: endOffset, endPoints, features, rack: null };
  cluster.controller.publish(metadataRecord('RegisterBrokerRecord', { ...registration, logDirs: [] } as never));
  cluster.run(10);
}

describe('a log is compacted only while all its replicas can read the result', () => {
  test('a follower on an older version blocks compaction until it is upgraded', () => {
    const cluster = new ScenarioCluster();
    cluster.elect(1);
    cluster.one.send('a');
    cluster.run(20);
    expect(cluster.one.log.allHave).toBe(1);
    cluster.run(20); // Offsets without records linger.
    expect(cluster.broker(3).log.allHave).toBe(1);
    fetchAsOlderVersion(cluster, 2);
    cluster.run(1);
    expect(cluster.one.log.allHave).toBeUndefined();
    cluster.one.send('b');
    cluster.run(20);
    expect(cluster.one.log.allHave).toBe(2);
  });

  test('the registration decides for a broker that is down', () => {
    const cluster = new ScenarioCluster();
    cluster.broker(3).kill();
    cluster.elect(1, [1, 2]);
    cluster.one.send('a');
    cluster.run(20);
    expect(cluster.one.log.allHave).toBeUndefined();
    registerAs(cluster, 3, [{ name: 'group.version', minSupportedVersion: 0, maxSupportedVersion: 1 }]);
    cluster.one.send('b');
    cluster.run(20);
    // The log may be compacted, but tombstones stay, because that broker may still need them.
    expect(cluster.one.log.allHave).toBe(0);
  });
});
