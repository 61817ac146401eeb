import { isDeepStrictEqual } from 'node:util';
import type { ClusterImage } from './cluster-image.ts';
import { ImageDelta } from './image-delta.ts';
import type { TopicImage } from './topic-image.ts';

/** What leads from one image to another where the records between them are not known: a snapshot was installed. */
export function imageDifference(before: ClusterImage, after: ClusterImage): ImageDelta {
  const delta = new ImageDelta();
  for (const id of new Set([...before.brokers.keys(), ...after.brokers.keys()])) {
    delta.noteBroker(id, before.brokers.get(id), after.brokers.get(id));
  }
  for (const id of new Set([...before.topics.keys(), ...after.topics.keys()])) {
    const [former, present] = [before.topics.get(id), after.topics.get(id)];
    if (former === undefined || present === undefined) delta.noteTopic(id, former, present);
    notePartitions(delta, former, present);
  }
  for (const { resource } of [...before.configs.entries(), ...after.configs.entries()]) delta.noteConfig(resource);
  for (const user of new Set([...before.credentials.users(), ...after.credentials.users()])) {
    if (!isDeepStrictEqual(before.credentials.of(user), after.credentials.of(user))) delta.noteCredential(user);
  }
  delta.noteCluster();
  return delta;
}

function notePartitions(delta: ImageDelta, before: TopicImage | undefined, after: TopicImage | undefined): void {
  const count = Math.max(before?.partitions.length ?? 0, after?.partitions.length ?? 0);
  for (let partition = 0; partition < count; partition++) {
    const [former, present] = [before?.partitions[partition], after?.partitions[partition]];
    if (former?.partitionEpoch !== present?.partitionEpoch) delta.notePartition(former, present);
  }
}
