import type { ClientHistory } from '../history/client-history.ts';
import type { ClusterClient, SimulatedTopic } from './cluster-client.ts';
import { PartitionReader } from './partition-reader.ts';

/** Reads a partition for the whole run and records every read in the history. */
export class SimulatedConsumer {
  readonly #reader: PartitionReader;
  /** The high watermark of the last response. */
  #highWatermark = Number.POSITIVE_INFINITY;

  /** `consumer` is the id under which the history records this consumer's reads. */
  constructor(
    client: ClusterClient,
    history: ClientHistory,
    { consumer, topic, partition }: { consumer: number; topic: SimulatedTopic; partition: number },
  ) {
    this.#reader = new PartitionReader(client, topic, partition, ({ records, highWatermark }) => {
      this.#highWatermark = highWatermark;
      for (const { offset, number } of records)
        history.read({ consumer, partition, offset, send: history.sends[number]!, highWatermark });
    });
  }

  /** The next offset to read. */
  get position(): number {
    return this.#reader.position;
  }

  get hasCaughtUp(): boolean {
    return this.#reader.position >= this.#highWatermark;
  }
}
