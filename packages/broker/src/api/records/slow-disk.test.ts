import { Errors, MemoryPool, type ProducerId, type Timestamp, type TopicId } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { encodeBatch } from '@moldau/records';
import { DirectoryBacklog } from '@moldau/storage';
import { noMetrics } from '@moldau/test-kit';
import { describe, expect, test } from 'vitest';
import { BrokerCluster } from '../../testing/broker-cluster.ts';
import type { KafkaClient } from '../../testing/kafka-client.ts';
import { batchOf, produceRequest } from '../../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const POOL_BYTES = 200_000;
/** Three of these fill the share of producers. */
const LARGE = 60_000;

/** Broker 1 leads all partitions. The partitions from `secondDiskFrom` on are in another directory. */
function slowCluster({ partitions = 4, replicas = [1], secondDiskFrom = partitions } = {} as Options) {
  const cluster = new BrokerCluster({
    brokers: replicas.length,
    configuration: { 'replica.fetch.response.max.bytes': 1 },
  });
  const pools = replicas.map((id) => {
    const ports = { ...cluster.broker(id).node, metrics: noMetrics };
    const pool = (name: string) => new MemoryPool(name, POOL_BYTES, ports);
    const options = { memory: { writes: pool('writes'), replication: pool('replication') }, metrics: noMetrics };
    const home = new DirectoryBacklog(options, new Set());
    const second = new DirectoryBacklog(options, new Set(), home);
    home.isOneOfSeveral = second.isOneOfSeveral = secondDiskFrom < partitions;
    cluster.broker(id).logs.backlogOf = ({ partition }) => (partition < secondDiskFrom ? home : second);
    return options.memory;
  });
  cluster.createTopic({ id: WEB, name: 'web', replicas, partitions, configs: { 'min.insync.replicas': '1' } });
  for (let partition = 0; partition < partitions; partition++) cluster.elect(WEB, partition, 1);
  const leader = cluster.broker(1);
  const send = (client: KafkaClient, name: string, { bytes = LARGE, ...options }: Sending = {}) => {
    client.send('produce', produceRequest(WEB, [name.padEnd(bytes)], { timeoutMs: 30_000, ...options }));
    cluster.run(5);
    return client;
  };
  const names = (partition = 0, id = 1) =>
    cluster
      .broker(id)
      .log(WEB, partition)
      .values.map((value) => value.split(/[ @]/)[0]);
  /** Makes the disk of partition 0 hang with a full share. */
  const fill = () => {
    leader.log(WEB).held = true;
    while (leader.log(WEB).backlog!.directory.writes.room(3 / 4) > 0)
      send(leader.connect(), 'filler', { bytes: 50_000 });
  };
  return { cluster, leader, pools, send, names, fill };
}

type Options = { partitions?: number; replicas?: number[]; secondDiskFrom?: number };
type Sending = Parameters<typeof produceRequest>[2] & { bytes?: number };

function errorsOf(client: KafkaClient): number[] {
  return client
    .responses()
    .map(({ response }) => (response as ResponseOf<'produce'>).responses[0]!.partitionResponses[0]!.errorCode);
}

describe('a leader whose disk is behind', () => {
  test('stops reading from a connection whose waiting requests have 32 KiB', () => {
    const { cluster, leader, send, names, fill } = slowCluster();
    fill();
    const client = leader.connect();
    for (const name of ['a', 'b', 'c']) send(client, name, { partition: 1, bytes: 10_000 });
    expect(client.connection.isPaused).toBe(false);
    for (const name of ['d', 'e']) send(client, name, { partition: 1, bytes: 10_000 });
    expect(client.connection.isPaused).toBe(true);
    leader.log(WEB).release();
    cluster.run(50);
    expect([names(1), client.connection.isPaused]).toEqual([['a', 'b', 'c', 'd', 'e'], false]);
  });

  test('makes producers wait, and lets their connections take turns', () => {
    const { cluster, leader, send, names, fill } = slowCluster();
    fill();
    const [first, second] = [leader.connect(), leader.connect()];
    for (const name of ['a1', 'a2', 'a3']) send(first, name, { partition: 1, bytes: 10_000 });
    for (const name of ['b1', 'b2']) send(second, name, { partition: 1, bytes: 10_000, acks: 1 });
    cluster.run(5000);
    expect([names(1), errorsOf(first)]).toEqual([[], []]);
    leader.log(WEB).release();
    cluster.run(50);
    expect(names(1)).toEqual(['a1', 'b1', 'a2', 'b2', 'a3']);
    expect([...errorsOf(first), ...errorsOf(second)]).toEqual([0, 0, 0, 0, 0]);
  });

  test('lets a small request overtake other connections, but not its own', () => {
    const { leader, send, names, fill } = slowCluster();
    fill();
    const busy = send(leader.connect(), 'large', { partition: 1 });
    send(busy, 'behind', { partition: 1, bytes: 10 });
    expect(errorsOf(send(leader.connect(), 'small', { partition: 1, bytes: 10 }))).toEqual([Errors.NONE]);
    expect(names(1)).toEqual(['small']);
  });

  test('returns REQUEST_TIMED_OUT, and lets no later batch of that producer overtake the rejected one', () => {
    const { cluster, leader, names, fill } = slowCluster();
    fill();
    const client = leader.connect();
    const sendSequence = (baseSequence: number, timeoutMs: number) => {
      const records = [{ timestamp: 0 as Timestamp, value: Buffer.from(`s${baseSequence}`.padEnd(1000)) }];
      const batch = encodeBatch({ records, producerId: 7 as ProducerId, producerEpoch: 0, baseSequence });
      const topicData = [{ topicId: WEB, name: '', partitionData: [{ index: 1, records: batch }] }];
      client.send('produce', { acks: -1, timeoutMs, topicData });
    };
    sendSequence(0, 100);
    sendSequence(1, 30_000);
    cluster.run(200);
    leader.log(WEB).release();
    cluster.run(50);
    sendSequence(0, 100);
    cluster.run(50);
    expect(errorsOf(client)).toEqual([Errors.REQUEST_TIMED_OUT, Errors.OUT_OF_ORDER_SEQUENCE_NUMBER, Errors.NONE]);
    expect(names(1)).toEqual(['s0']);
  });

  test('drops the waiting requests of a client that disconnects, except some with acks=0', () => {
    const { cluster, leader, send, names, fill } = slowCluster();
    fill();
    send(leader.connect(), 'retried', { partition: 1 }).connection.hangUp();
    for (const name of ['unacknowledged', 'beyond-the-limit'])
      send(leader.connect(), name, { partition: 1, acks: 0 }).connection.hangUp();
    cluster.run(50);
    leader.log(WEB).release();
    cluster.run(50);
    expect(names(1)).toEqual(['unacknowledged']);
  });

  test('does not read on, and so cannot see the end of the connection, while a request with acks=0 waits', () => {
    const { cluster, leader, send, names, fill } = slowCluster();
    fill();
    const client = send(leader.connect(), 'last', { partition: 1, acks: 0, bytes: 2000 });
    expect(client.connection.isPaused).toBe(true);
    leader.log(WEB).release();
    cluster.run(50);
    expect([names(1), client.connection.isPaused]).toEqual([['last'], false]);
  });

  test('stops waiting when the partition gets another leader', () => {
    const { cluster, leader, send, fill } = slowCluster({ replicas: [1, 2] });
    fill();
    const client = send(leader.connect(), 'moved', { partition: 1 });
    cluster.elect(WEB, 1, 2);
    cluster.run(200);
    expect(errorsOf(client)).toEqual([Errors.NOT_LEADER_OR_FOLLOWER]);
  });

  test('keeps serving its other directories', () => {
    const { leader, send, fill } = slowCluster({ secondDiskFrom: 2 });
    fill();
    const [slow, healthy] = [send(leader.connect(), 'slow', { partition: 1 }), leader.connect()];
    for (let i = 0; i < 5; i++) send(healthy, 'healthy', { partition: 2 });
    expect([errorsOf(slow), errorsOf(healthy)]).toEqual([[], [0, 0, 0, 0, 0]]);
  });

  test('accepts the appends of a coordinator until the whole pool is used, and then again after a flush', () => {
    const { cluster, leader, pools, fill } = slowCluster();
    fill();
    leader.log(WEB, 1).held = true;
    const partition = leader.broker.replicas.partition(WEB, 1)!;
    const append = () =>
      partition.appendFromCoordinator(batchOf(['commit'.padEnd(10_000)]), partition.leaderEpoch, 0 as Timestamp);
    expect(Array.from({ length: 6 }, append)).toEqual([0, 0, 0, 0, 0, Errors.NOT_ENOUGH_REPLICAS]);
    expect(pools[0]!.writes.usedBytes).toBeLessThan(POOL_BYTES + 11_000);
    leader.log(WEB, 1).release();
    cluster.run(5);
    expect(append()).toBe(Errors.NONE);
  });
});

describe('a follower whose disk is behind', () => {
  test('pauses the partition, and resumes when its batches are flushed', () => {
    const { cluster, leader, pools, send, names } = slowCluster({ replicas: [1, 2] });
    cluster.broker(2).log(WEB).held = true;
    const client = leader.connect();
    for (let i = 0; i < 20; i++) send(client, `r${i}`, { bytes: 20_000 });
    cluster.run(1000);
    expect(names(0, 2)).toEqual(['r0', 'r1', 'r2']);
    cluster.broker(2).log(WEB).release();
    cluster.run(200);
    expect([errorsOf(client), pools[1]!.replication.usedBytes]).toEqual([Array(20).fill(Errors.NONE), 0]);
  });

  test('stays within its pool however many partitions are behind, and keeps a part for small writes', () => {
    const { cluster, leader, pools, send } = slowCluster({ replicas: [1, 2], partitions: 41 });
    const behind = Array.from({ length: 40 }, (_, partition) => cluster.broker(2).log(WEB, partition));
    for (const log of behind) log.held = true;
    const clients = behind.map(({ partition }) => send(leader.connect(), 'bulk', { partition, bytes: 10_000 }));
    const small = send(leader.connect(), 'small', { partition: 40, bytes: 10 });
    cluster.run(20);
    expect(errorsOf(small)).toEqual([Errors.NONE]);
    expect(pools[1]!.replication.usedBytes).toBeLessThan(POOL_BYTES);
    for (const log of behind) log.release();
    cluster.run(500);
    expect(clients.flatMap(errorsOf)).toEqual(Array(40).fill(Errors.NONE));
  });

  test('leaves most of the pool to in-sync replicas while others catch up', () => {
    const { cluster, leader, pools, send, names } = slowCluster({ replicas: [1, 2], partitions: 11 });
    const behind = Array.from({ length: 10 }, (_, partition) => cluster.broker(2).log(WEB, partition));
    const appendTo = (partition: number) => {
      const replica = leader.broker.replicas.partition(WEB, partition)!;
      replica.append(batchOf(['old'.padEnd(10_000)]), 0, 0 as Timestamp);
      replica.log.setHighWatermark(replica.log.endOffset);
    };
    for (const log of behind) log.held = true;
    for (let i = 0; i < 100; i++) appendTo(i % 10);
    cluster.run(1000);
    expect(pools[1]!.replication.usedBytes).toBeLessThan(POOL_BYTES / 2);
    const inSync = send(leader.connect(), 'new', { partition: 10, bytes: 40_000 });
    cluster.run(20);
    expect(errorsOf(inSync)).toEqual([Errors.NONE]);
    for (const log of behind) log.release();
    cluster.run(1000);
    expect(behind.map(({ partition }) => names(partition, 2).length)).toEqual(Array(10).fill(10));
  });
});
