import type { ClientHistory, Send } from '../history/client-history.ts';
import type { TimedRecord } from '../history/expected-offset.ts';
import type { ClusterClient, SimulatedTopic } from './cluster-client.ts';
import type { ListOffsetsChecker } from './list-offsets-checker.ts';
import { PartitionReader } from './partition-reader.ts';

/** Reads a whole partition into the history at the end of a run, then checks ListOffsets against those records. */
export class FinalReader {
  isDone = false;

  constructor(
    client: ClusterClient,
    history: ClientHistory,
    offsets: ListOffsetsChecker,
    { topic, partition }: { topic: SimulatedTopic; partition: number },
  ) {
    const contents: (TimedRecord & { send: Send })[] = [];
    const reader = new PartitionReader(client, topic, partition, ({ records, highWatermark, logStartOffset }) => {
      for (const { number, ...position } of records) contents.push({ ...position, send: history.sends[number]! });
      if (reader.position < highWatermark) return;
      reader.close();
      history.finalRead({ partition, logStartOffset, records: contents });
      offsets.check(topic, partition, contents, () => {
        this.isDone = true;
      });
    });
  }
}
