import { isDeepStrictEqual } from 'node:util';
import type { ClusterImage } from './cluster-image.ts';
import { ImageDelta } from './image-delta.ts';
import type { TopicImage } from './topic-image.ts';

/** Computes the delta between two images when the records between them are unknown, as after loading a snapshot. */
export function imageDifference(before: ClusterImage, after: ClusterImage): ImageDelta {
  const delta = new ImageDelta();
  for (const id of new Set([...before.brokers.keys(), ...after.brokers.keys()])) {
    delta.noteBroker(id, before.brokers.get(id), after.brokers.get(id));
  }
  for (const id of new Set([...before.topics.keys(), ...after.topics.keys()])) {
    const [previous, current] = [before.topics.get(id), after.topics.get(id)];
    if (previous === undefined || current === undefined) delta.noteTopic(id, previous, current);
    notePartitions(delta, previous, current);
  }
  for (const { resource } of [...before.configs.entries(), ...after.configs.entries()]) delta.noteConfig(resource);
  for (const user of new Set([...before.credentials.users(), ...after.credentials.users()])) {
    if (!isDeepStrictEqual(before.credentials.of(user), after.credentials.of(user))) delta.noteCredential(user);
  }
  for (const id of new Set([...before.nodeGoals.keys(), ...after.nodeGoals.keys()])) {
    if (!isDeepStrictEqual(before.nodeGoals.get(id), after.nodeGoals.get(id))) delta.noteGoals(id);
  }
  for (const name of [...before.mirrors.all.keys(), ...after.mirrors.all.keys()]) delta.noteMirror(name);
  for (const id of [...before.remote.topics.keys(), ...after.remote.topics.keys()]) delta.noteRemoteTopic(id);
  delta.noteCluster();
  return delta;
}

function notePartitions(delta: ImageDelta, before: TopicImage | undefined, after: TopicImage | undefined): void {
  const count = Math.max(before?.partitions.length ?? 0, after?.partitions.length ?? 0);
  for (let partition = 0; partition < count; partition++) {
    const [previous, current] = [before?.partitions[partition], after?.partitions[partition]];
    if (previous?.partitionEpoch !== current?.partitionEpoch) delta.notePartition(previous, current);
  }
}
