import { Errors, type TopicId } from '@moldau/core';
import { expect, test } from 'vitest';
import { BrokerCluster } from '../testing/broker-cluster.ts';
import type { KafkaClient } from '../testing/kafka-client.ts';
import { produceRequest } from '../testing/requests.ts';

const WEB = 'AAAAAAAAAAAAAAAAAAAACA' as TopicId;
const RECORDS = 100;

/**
 * Acts like a Kafka producer: an error or a closed connection makes it look up the leader. It resends only records that
 * got an error response.
 */
class FollowingProducer {
  readonly #cluster: BrokerCluster;
  readonly #acks: number;
  #client: KafkaClient;

  constructor(cluster: BrokerCluster, acks: number) {
    this.#cluster = cluster;
    this.#acks = acks;
    this.#client = cluster.broker(1).connect();
  }

  write(value: string): void {
    if (this.#client.connection.state !== 'open') this.#findLeader();
    const request = produceRequest(WEB, [value], { acks: this.#acks });
    if (this.#acks === 0) {
      this.#client.send('produce', request);
      return this.#cluster.run(5);
    }
    const { errorCode } = this.#client.call('produce', request).responses[0]!.partitionResponses[0]!;
    if (errorCode === Errors.NONE) return;
    expect(errorCode).toBe(Errors.NOT_LEADER_OR_FOLLOWER);
    this.#findLeader();
    this.write(value);
  }

  #findLeader(): void {
    const { topics } = this.#cluster
      .broker(1)
      .connect()
      .call('metadata', { topics: [{ topicId: WEB, name: null }] });
    this.#client = this.#cluster.broker(topics[0]!.partitions[0]!.leaderId).connect();
  }
}

test.each([
  [0, 2],
  [1, 0],
  [-1, 0],
])('with acks=%i two leader changes cost %i records', (acks, lost) => {
  const cluster = new BrokerCluster({ brokers: 2 });
  cluster.createTopic({ id: WEB, name: 'web', replicas: [1, 2] });
  const producer = new FollowingProducer(cluster, acks);
  for (let sent = 0; sent < RECORDS; sent++) {
    if (sent === 30) cluster.elect(WEB, 0, 2);
    if (sent === 60) cluster.elect(WEB, 0, 1);
    producer.write(`${sent}`);
  }
  cluster.run(50);
  expect(cluster.broker(1).log(WEB).values).toHaveLength(RECORDS - lost);
});
