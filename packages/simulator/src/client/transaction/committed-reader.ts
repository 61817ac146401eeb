import { Errors, pushAll } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { batchBytes, decodeBatch, decodeControlRecord, isControl, nextOffset, producerIdOf } from '@moldau/records';
import type { ClusterClient, SimulatedTopic } from '../cluster-client.ts';
import { KafkaConnection } from '../kafka-connection.ts';
import { decodeValue } from '../record-value.ts';
import type { Reading } from './transaction-checker.ts';

type PartitionData = ResponseOf<'fetch'>['responses'][number]['partitions'][number];

const WAIT_MS = 2000;
const RETRY_MS = 200;
const MAX_BYTES = 1 << 20;
const READ_COMMITTED = 1;

/** Reads a partition over the Kafka protocol with read_committed isolation. */
export class CommittedReader implements Reading {
  readonly #client: ClusterClient;
  readonly #topic: SimulatedTopic;
  readonly #partition: number;
  #leader: KafkaConnection | undefined;
  /** The next offset to read. */
  position = 0;
  /** The identifying numbers in the values of the records read, in order. */
  readonly numbers: number[] = [];

  constructor(client: ClusterClient, topic: SimulatedTopic, partition: number) {
    this.#client = client;
    this.#topic = topic;
    this.#partition = partition;
    this.#find();
  }

  #find(): void {
    this.#leader?.close();
    this.#client.findLeader(this.#topic, this.#partition, (address) => {
      this.#leader = new KafkaConnection(this.#client.ports, address);
      this.#fetch(this.#leader);
    });
  }

  #fetch(leader: KafkaConnection): void {
    const position = { partition: this.#partition, fetchOffset: this.position, partitionMaxBytes: MAX_BYTES };
    const topics = [{ topic: this.#topic.name, topicId: this.#topic.id, partitions: [position] }];
    const limits = { maxWaitMs: WAIT_MS, minBytes: 1, maxBytes: MAX_BYTES, isolationLevel: READ_COMMITTED };
    leader.send('fetch', { ...limits, topics, forgottenTopicsData: [] }, (response) => {
      const data = response?.responses[0]?.partitions[0];
      if (data?.errorCode !== Errors.NONE) return this.#client.after(RETRY_MS, () => this.#find());
      this.#take(data);
      this.#fetch(leader);
    });
  }

  #take({ records, abortedTransactions }: PartitionData): void {
    const batches = records ?? Buffer.alloc(0);
    const aborted = new Set<number>();
    const begins = [...(abortedTransactions ?? [])].sort((a, b) => a.firstOffset - b.firstOffset);
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      const producer = producerIdOf(batches, at);
      const next = nextOffset(batches, at);
      while (begins.length > 0 && begins[0]!.firstOffset < next) aborted.add(begins.shift()!.producerId);
      if (isControl(batches, at)) {
        if (decodeControlRecord(batches, at)?.type === 'abort') aborted.delete(producer);
      } else if (!aborted.has(producer))
        pushAll(
          this.numbers,
          decodeBatch(batches, at).map(({ value }) => decodeValue(value)),
        );
      this.position = next;
    }
  }
}
