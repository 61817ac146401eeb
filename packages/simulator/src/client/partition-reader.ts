import { Errors, uuidToBytes } from '@moldau/core';
import { batchBytes, decodeBatch, isControl, nextOffset } from '@moldau/records';
import { methods } from '@moldau/rpc';
import type { TimedRecord } from '../history/expected-offset.ts';
import type { ClusterClient, SimulatedTopic } from './cluster-client.ts';
import { LeaderStream } from './leader-stream.ts';
import { decodeValue } from './record-value.ts';

/** The contents of one fetch response. A record's `number` is the id that the workload encoded in its value. */
export interface PartitionPart {
  readonly records: readonly (TimedRecord & { readonly key: Buffer | null; readonly number: number })[];
  readonly highWatermark: number;
  readonly logStartOffset: number;
}

const WAIT_MS = 500;
const RESPONSE_TIMEOUT_MS = 3000;
const RETRY_MS = 50;

/** Reads one partition from offset 0 until it is closed, following leader changes. */
export class PartitionReader {
  readonly #client: ClusterClient;
  readonly #topic: SimulatedTopic;
  readonly #partition: number;
  readonly #take: (part: PartitionPart) => void;
  readonly #stream;
  #closed = false;
  /** The next offset to read. */
  position = 0;

  constructor(client: ClusterClient, topic: SimulatedTopic, partition: number, take: (part: PartitionPart) => void) {
    this.#client = client;
    this.#topic = topic;
    this.#partition = partition;
    this.#take = take;
    this.#stream = new LeaderStream(client, methods.Data.Fetch, topic, partition);
    this.#fetch();
  }

  close(): void {
    this.#closed = true;
  }

  #fetch(): void {
    if (this.#closed) return this.#stream.leave();
    const position = { topicId: uuidToBytes(this.#topic.id), partition: this.#partition, fetchOffset: this.position };
    const partition = { ...position, leaderEpoch: -1, lastFetchedEpoch: -1, maxBytes: 1 << 18 };
    const limits = { maxWaitMs: WAIT_MS, minBytes: 1, maxBytes: 1 << 20 };
    const request = { correlation: 0, readCommitted: false, rack: '', ...limits, partitions: [partition] };
    this.#stream.send(request, RESPONSE_TIMEOUT_MS, (response) => {
      const part = response?.partitions[0];
      if (part === undefined || part.error !== Errors.NONE) {
        this.#stream.leave();
        return this.#client.after(RETRY_MS, () => this.#fetch());
      }
      this.#take({ ...part, records: this.#decode(part.records) });
      this.#fetch();
    });
  }

  #decode(batches: Buffer): PartitionPart['records'] {
    const records: PartitionPart['records'][number][] = [];
    for (let at = 0; at < batches.length; at += batchBytes(batches, at)) {
      for (const { offset, timestamp, key, value } of isControl(batches, at) ? [] : decodeBatch(batches, at)) {
        // The first batch may start below the fetch offset.
        if (offset < this.position) continue;
        records.push({ offset, timestamp, key, number: decodeValue(value) });
      }
      // Compaction may have removed the last records of a batch, or all of them.
      this.position = nextOffset(batches, at);
    }
    return records;
  }
}
