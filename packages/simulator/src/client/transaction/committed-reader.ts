import { Errors, pushAll } from '@moldau/core';
import type { ResponseOf } from '@moldau/kafka-protocol';
import { batchBytes, decodeBatch, decodeControlRecord, isControl, nextOffset, producerIdOf } from '@moldau/records';
import type { ClusterClient, SimulatedTopic } from '../cluster-client.ts';
import { KafkaCaller } from '../kafka-caller.ts';
import { decodeValue } from '../record-value.ts';
import type { Reading } from './transaction-judge.ts';

type Answer = ResponseOf<'fetch'>['responses'][number]['partitions'][number];

const WAIT_MS = 2000;
const RETRY_MS = 200;
const MAX_BYTES = 1 << 20;
const READ_COMMITTED = 1;

/** Follows a partition in Kafka's protocol, and sees of its transactions what brokers say that is committed. */
export class CommittedReader implements Reading {
  readonly #client: ClusterClient;
  readonly #topic: SimulatedTopic;
  readonly #partition: number;
  #leader: KafkaCaller | undefined;
  /** Next offset to read. */
  position = 0;
  /** Numbers of the records read, in their order. */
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
      this.#leader = new KafkaCaller(this.#client.ports, address);
      this.#fetch(this.#leader);
    });
  }

  #fetch(leader: KafkaCaller): void {
    const place = { partition: this.#partition, fetchOffset: this.position, partitionMaxBytes: MAX_BYTES };
    const topics = [{ topic: this.#topic.name, topicId: this.#topic.id, partitions: [place] }];
    const limits = { maxWaitMs: WAIT_MS, minBytes: 1, maxBytes: MAX_BYTES, isolationLevel: READ_COMMITTED };
    leader.ask('fetch', { ...limits, topics, forgottenTopicsData: [] }, (response) => {
      const answer = response?.responses[0]?.partitions[0];
      if (answer?.errorCode !== Errors.NONE) return this.#client.after(RETRY_MS, () => this.#find());
      this.#take(answer);
      this.#fetch(leader);
    });
  }

  #take({ records, abortedTransactions }: Answer): void {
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
