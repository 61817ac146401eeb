import { randomBytes } from 'node:crypto';
import { Errors, type Offset, type Timestamp, type TopicId } from '@moldau/core';
import { encodeBatch, HEADER_BYTES } from '@moldau/records';
import { until } from '../../chaos/kit/until.ts';
import { Peer } from '../../differential/peer.ts';

const TIMEOUT_MS = 30_000;

export interface Batch {
  readonly records: number;
  readonly bytes: Buffer;
}

export function batchOf(records: number, valueBytes: number): Batch {
  const timestamp = Date.now() as Timestamp;
  const values = Array.from({ length: records }, () => ({ timestamp, value: randomBytes(valueBytes) }));
  return { records, bytes: encodeBatch({ records: values }) };
}

/** Clients of Kafka's protocol that do next to nothing themselves. Each has a partition, and one request on its way. */
export class Crowd implements Disposable {
  readonly #topicId: TopicId;
  readonly #peers: readonly Peer[];

  private constructor(topicId: TopicId, peers: readonly Peer[]) {
    this.#topicId = topicId;
    this.#peers = peers;
  }

  /** With a new topic that has a replica on each node. */
  static async gather(bootstrap: string, name: string, clients: number): Promise<Crowd> {
    const addresses = bootstrap.split(',');
    const peers = Array.from({ length: clients }, (_, index) => new Peer(name, addresses[index % addresses.length]!));
    const assignments = peers.map((_, partitionIndex) => ({
      partitionIndex,
      brokerIds: addresses.map((_, index) => ((partitionIndex + index) % addresses.length) + 1),
    }));
    const topic = { name, numPartitions: -1, replicationFactor: -1, assignments, configs: [] };
    await peers[0]!.ask('createTopics', { topics: [topic], timeoutMs: TIMEOUT_MS });
    const ids = await Promise.all(peers.map((peer) => until(`all nodes know ${name}`, () => peer.topicId(name))));
    return new Crowd(ids[0]!, peers);
  }

  /** Each sends the batch so many times, with acks=all. */
  produce({ bytes: records }: Batch, times: number): Promise<void> {
    return this.#each(0, times, async (peer, index) => {
      const topicData = [{ topicId: this.#topicId, partitionData: [{ index, records }] }];
      const { responses } = await peer.ask('produce', { acks: -1, timeoutMs: TIMEOUT_MS, topicData });
      const { errorCode } = responses[0]!.partitionResponses[0]!;
      if (errorCode !== Errors.NONE) throw new Error(`a batch was refused with error ${errorCode}`);
    });
  }

  /** Each reads these batches back, one with a request, and compares their records. */
  fetch({ records, bytes }: Batch, first: number, end: number): Promise<void> {
    return this.#each(first, end, async (peer, partition, number) => {
      const partitions = [{ partition, fetchOffset: (number * records) as Offset, partitionMaxBytes: bytes.length }];
      const topics = [{ topicId: this.#topicId, partitions }];
      const { responses } = await peer.ask('fetch', { maxWaitMs: 0, minBytes: 1, topics, forgottenTopicsData: [] });
      const got = responses[0]!.partitions[0]!.records;
      if (got?.subarray(HEADER_BYTES).equals(bytes.subarray(HEADER_BYTES)) !== true)
        throw new Error(`batch ${number} of partition ${partition} did not come back as it was sent`);
    });
  }

  /** Each connects so many times, and asks what every client asks first. */
  reconnect(times: number): Promise<void> {
    return this.#each(0, times, (peer) => {
      peer.close();
      return greet(peer);
    });
  }

  [Symbol.dispose](): void {
    for (const peer of this.#peers) peer.close();
  }

  async #each(first: number, end: number, ask: (peer: Peer, index: number, number: number) => Promise<unknown>) {
    const client = async (peer: Peer, index: number) => {
      for (let number = first; number < end; number++) await ask(peer, index, number);
    };
    await Promise.all(this.#peers.map(client));
  }
}

export function greet(peer: Peer): Promise<unknown> {
  return peer.ask('apiVersions', { clientSoftwareName: 'sizing', clientSoftwareVersion: '1' });
}
