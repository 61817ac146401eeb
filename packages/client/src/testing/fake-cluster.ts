import { Errors, type Services, type StreamAcceptor } from '@moldau/core';
import { batchBytes, nextOffset } from '@moldau/records';
import { messages, methods, serveStream, serveUnary } from '@moldau/rpc';
import { FakeGroupCoordinator } from './fake-group-coordinator.ts';
import { FakePartition } from './fake-partition.ts';
import type { FakeWorld } from './fake-world.ts';

const { PartitionAck, PartitionRecords, Partition, Topic, TopicResult, Broker } = messages.client;
const FETCH_WAIT_STEP_MS = 5;

interface FakeTopic {
  readonly id: Buffer;
  readonly partitions: FakePartition[];
}

/**
 * In-memory brokers without replication. They follow the protocol rules that a client relies on, and fail on demand.
 */
export class FakeCluster {
  readonly world: FakeWorld;
  readonly topics = new Map<string, FakeTopic>();
  readonly live = new Set<number>();
  /** The brokers that have served records. */
  readonly readFrom = new Set<number>();
  /** Brokers that stay connected but ignore requests, like a stopped process. */
  readonly frozen = new Set<number>();
  /** While true, Metadata responses come from a broker whose metadata is older than every topic. */
  metadataLags = false;
  /** The responses that each broker holds back until `releaseResponses`. */
  readonly #held = new Map<number, (() => void)[]>();
  /** How long a leader takes to acknowledge. */
  ackMs = 2;
  /** CreateTopics creates the topic, but responds with REQUEST_TIMED_OUT. */
  timesOut = false;
  /** The number of Metadata requests served. */
  descriptions = 0;
  /** The size of all batches in fetch responses. */
  fetchedBytes = 0;
  readonly groups: FakeGroupCoordinator;
  readonly #brokers: number;
  #lastId = 0;

  constructor(world: FakeWorld, brokers = 3) {
    this.world = world;
    this.#brokers = brokers;
    this.groups = new FakeGroupCoordinator(this);
    for (let broker = 1; broker <= brokers; broker++) this.start(broker);
  }

  get bootstrap(): string[] {
    return Array.from({ length: this.#brokers }, (_, index) => addressOf(index + 1));
  }

  start(broker: number): void {
    this.live.add(broker);
    this.world.listen(addressOf(broker), this.services(broker));
  }

  /** Stops the broker. Its partitions have no live leader until the test calls `elect`. */
  kill(broker: number): void {
    this.live.delete(broker);
    this.world.closeListener(addressOf(broker));
  }

  /** The broker keeps processing Produce and Fetch requests, but holds back its responses. */
  holdResponses(broker: number): void {
    this.#held.set(broker, []);
  }

  /** The number of responses that the broker holds back. */
  heldResponses(broker: number): number {
    return this.#held.get(broker)?.length ?? 0;
  }

  /** Sends all held responses, however late they are. */
  releaseResponses(broker: number): void {
    const responses = this.#held.get(broker) ?? [];
    this.#held.delete(broker);
    for (const send of responses) send();
  }

  #respond(broker: number, send: () => void): void {
    const held = this.#held.get(broker);
    if (held === undefined) send();
    else held.push(send);
  }

  create(name: string, partitions: number): FakePartition[] {
    const id = Buffer.alloc(16, ++this.#lastId);
    const created = Array.from({ length: partitions }, (_, index) => new FakePartition((index % this.#brokers) + 1));
    this.topics.set(name, { id, partitions: created });
    return created;
  }

  elect(partition: FakePartition, leader: number): void {
    partition.leader = leader;
    partition.leaderEpoch++;
  }

  partition(topicId: Buffer, index: number): FakePartition | undefined {
    for (const { id, partitions } of this.topics.values()) if (id.equals(topicId)) return partitions[index];
    return undefined;
  }

  /** The broker's default services. A test may override some of them. */
  services(broker: number): Services {
    return new Map<string, StreamAcceptor>([
      [
        methods.Admin.Metadata.path,
        serveUnary(methods.Admin.Metadata, ({ topics }, _peer, reply) => {
          if (!this.frozen.has(broker)) reply(this.#describe(topics));
        }),
      ],
      [
        methods.Admin.CreateTopics.path,
        serveUnary(methods.Admin.CreateTopics, ({ topics }, _peer, reply) => {
          reply({ topics: topics.map((topic) => this.#createTopic(topic)) });
        }),
      ],
      [methods.Admin.ListOffsets.path, this.#listOffsets(broker)],
      [
        methods.Data.InitProducerId.path,
        serveUnary(methods.Data.InitProducerId, (_request, _peer, reply) => {
          reply({ error: 0, message: '', producerId: ++this.#lastId, producerEpoch: 0 });
        }),
      ],
      [methods.Data.Produce.path, this.#produce(broker)],
      [methods.Data.Fetch.path, this.#fetch(broker)],
      ...this.groups.services(broker),
    ]);
  }

  #createTopic({ name, partitions }: messages.client.NewTopic): messages.client.TopicResult {
    if (this.topics.has(name)) return TopicResult.create({ name, error: Errors.TOPIC_ALREADY_EXISTS });
    this.create(name, partitions);
    if (this.timesOut) return TopicResult.create({ name, error: Errors.REQUEST_TIMED_OUT });
    return TopicResult.create({ name, partitions, id: this.topics.get(name)!.id });
  }

  #describe(names: readonly string[]): messages.client.MetadataResponse {
    this.descriptions++;
    const brokers = this.bootstrap.map((address, index) => {
      const [host = '', port] = address.split(':');
      return Broker.create({ id: index + 1, host, port: Number(port), state: 'active' });
    });
    const topics = names.map((name) => {
      const topic = this.metadataLags ? undefined : this.topics.get(name);
      if (topic === undefined)
        return Topic.create({ name, id: Buffer.alloc(16), error: Errors.UNKNOWN_TOPIC_OR_PARTITION });
      const partitions = topic.partitions.map(({ leader, leaderEpoch }, partition) =>
        Partition.create({ partition, leader, leaderEpoch }),
      );
      return Topic.create({ name, id: topic.id, partitions });
    });
    return {
      clusterId: 'fake',
      controllerId: 1,
      brokers,
      topics,
      metadataOffset: this.metadataLags ? 0 : 1,
      recoveredAt: 0,
      recoveryId: '',
      principal: '',
    };
  }

  #listOffsets(broker: number): StreamAcceptor {
    return serveUnary(methods.Admin.ListOffsets, ({ partitions }, _peer, reply) => {
      const responses = partitions.map(({ topic, partition: index, timestamp }) => {
        const partition = this.topics.get(topic)?.partitions[index];
        const topicId = this.topics.get(topic)?.id ?? Buffer.alloc(0);
        const response = { topic, topicId, partition: index, error: 0, offset: -1, timestamp: -1, leaderEpoch: 0 };
        if (partition === undefined) return { ...response, error: Errors.UNKNOWN_TOPIC_OR_PARTITION };
        if (partition.leader !== broker) return { ...response, error: Errors.NOT_LEADER_OR_FOLLOWER };
        if (timestamp === -1) return { ...response, offset: partition.endOffset };
        if (timestamp === -2) return { ...response, offset: partition.startOffset };
        const found = partition.records.find((record) => record.timestamp >= timestamp);
        return { ...response, offset: found?.offset ?? -1 };
      });
      reply({ partitions: responses });
    });
  }

  #produce(broker: number): StreamAcceptor {
    return serveStream(methods.Data.Produce, (stream) => ({
      message: ({ correlation, acks, partitions }) => {
        if (this.frozen.has(broker)) return;
        const responses = partitions.map(({ topicId, partition: index, records }) => {
          const partition = this.partition(topicId, index);
          if (partition === undefined) return PartitionAck.create({ error: Errors.UNKNOWN_TOPIC_ID, leader: -1 });
          const { leader, leaderEpoch } = partition;
          return PartitionAck.create({ ...partition.append(records, broker), logAppendTime: -1, leader, leaderEpoch });
        });
        const send = () => void stream.send({ correlation, partitions: responses });
        if (acks !== 0) this.world.after(this.ackMs, () => this.#respond(broker, send));
        else if (responses.some(({ error }) => error !== Errors.NONE)) stream.cancel();
      },
      ended: () => {
        if (!this.frozen.has(broker)) stream.end();
      },
      closed: () => {},
    }));
  }

  #fetch(broker: number): StreamAcceptor {
    return serveStream(methods.Data.Fetch, (stream) => {
      let open = true;
      const respond = (request: messages.client.FetchRequest, waitMs: number) => {
        if (!open || this.frozen.has(broker)) return;
        // A partition that is requested twice appears once in the response.
        const named = new Map(
          request.partitions.map((requested) => [
            `${requested.topicId.toString('hex')}${requested.partition}`,
            requested,
          ]),
        );
        const size = { bytes: 0, maxBytes: request.maxBytes };
        const partitions = Array.from(named.values(), (requested) => this.#read(broker, requested, request.rack, size));
        const served = partitions.some(
          ({ error, records, divergingEndOffset, preferredReadReplica }) =>
            error !== 0 || records.length > 0 || divergingEndOffset >= 0 || preferredReadReplica >= 0,
        );
        if (partitions.some(({ records }) => records.length > 0)) this.readFrom.add(broker);
        const send = () => void stream.send({ correlation: request.correlation, partitions });
        if (served || waitMs <= 0) this.#respond(broker, send);
        else this.world.after(FETCH_WAIT_STEP_MS, () => respond(request, waitMs - FETCH_WAIT_STEP_MS));
      };
      return {
        message: (request) => respond(request, request.maxWaitMs),
        ended: () => stream.end(),
        closed: () => {
          open = false;
        },
      };
    });
  }

  /** `size` is that of the whole response, whose first batch may exceed both limits (KIP-74). */
  #read(
    broker: number,
    requested: messages.client.PartitionFetch,
    rack: string,
    size: { bytes: number; readonly maxBytes: number },
  ): messages.client.PartitionRecords {
    const partition = this.partition(requested.topicId, requested.partition);
    const response = PartitionRecords.create({
      topicId: requested.topicId,
      partition: requested.partition,
      divergingEndOffset: -1,
      leader: partition?.leader ?? -1,
      leaderEpoch: partition?.leaderEpoch ?? -1,
      preferredReadReplica: -1,
    });
    if (partition === undefined) return { ...response, error: Errors.UNKNOWN_TOPIC_ID };
    const { startOffset, endOffset, preferredReadReplica } = partition;
    if (rack !== '' && preferredReadReplica !== undefined && partition.leader === broker)
      return { ...response, preferredReadReplica: preferredReadReplica };
    if (partition.leader !== broker && preferredReadReplica !== broker)
      return { ...response, error: Errors.NOT_LEADER_OR_FOLLOWER };
    if (requested.fetchOffset < startOffset) return { ...response, error: Errors.OFFSET_OUT_OF_RANGE };
    const end = partition.divergence(requested.fetchOffset, requested.lastFetchedEpoch);
    if (end !== undefined) return { ...response, divergingEpoch: end.epoch, divergingEndOffset: end.endOffset };
    if (requested.fetchOffset > endOffset) return { ...response, error: Errors.OFFSET_OUT_OF_RANGE };
    if (requested.fetchOffset === partition.corruptOffset) return { ...response, error: Errors.CORRUPT_MESSAGE };
    const taken: Buffer[] = [];
    let bytes = 0;
    for (const batch of partition.batches.filter((candidate) => nextOffset(candidate) > requested.fetchOffset)) {
      const room = Math.min(requested.maxBytes - bytes, size.maxBytes - size.bytes);
      if (size.bytes > 0 && batchBytes(batch) > room) break;
      taken.push(batch);
      bytes += batch.length;
      size.bytes += batch.length;
      this.fetchedBytes += batch.length;
    }
    const ends = { highWatermark: endOffset, lastStableOffset: endOffset, logStartOffset: startOffset };
    return { ...response, ...ends, records: Buffer.concat(taken) };
  }
}

function addressOf(broker: number): string {
  return `broker-${broker}:9092`;
}
